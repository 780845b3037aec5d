// The labels on everything we make in an engine: they say that it is ours, of which run, and of
// which process.

import { type OwnerState, ownerName, stateOfOwner } from '../../../base/host/owner.ts';

/** On everything but images. */
export const TOOL_LABEL = 'dev.ordeal';
/**
 * The run that something belongs to. Nothing is ours to remove without it: a container that a user
 * starts from an image of ours inherits all labels of the image, and those of older versions say
 * whose the image was.
 */
export const RUN_LABEL = 'dev.ordeal.run';
/** In the place of a run, on containers that serve to build an image. */
export const BUILDING = 'building-an-image';
/** On images, which have no other label of ours with a value. */
export const IMAGE_LABEL = 'dev.ordeal.image';
const CELL_LABEL = 'dev.ordeal.cell';
const PID_LABEL = 'dev.ordeal.pid';
/** See `ownerName`: a pid alone may belong to somebody else by now. */
export const OWNER_LABEL = 'dev.ordeal.owner';
export const NODE_LABEL = 'dev.ordeal.node';
/** `sandbox`, `node`, `clock`, `copy`, `disk` or `tunnel`. */
export const PART_LABEL = 'dev.ordeal.part';

export type Labels = Readonly<Record<string, string>>;

/** Labels of what belongs to a run. */
export function runLabels(runId: string, cell: string): Labels {
  return { ...toolLabels(), [RUN_LABEL]: runId, [CELL_LABEL]: cell };
}

/**
 * What makes an image of a labelled container: the image gets a label of its own, and passes on
 * none of the container's.
 */
export function imageChanges(): readonly string[] {
  const inherited = [TOOL_LABEL, RUN_LABEL, PID_LABEL, OWNER_LABEL];
  return [`LABEL ${IMAGE_LABEL}=1`, ...inherited.map((label) => `LABEL ${label}=`)];
}

/** Labels of what belongs to no run. */
export function toolLabels(): Labels {
  return {
    [TOOL_LABEL]: '1',
    [PID_LABEL]: String(process.pid),
    [OWNER_LABEL]: ownerName(),
  };
}

/**
 * Whether the process that made something with these labels still runs; `unknown` where that was
 * another machine.
 */
export function ownerState(labels: Labels): OwnerState {
  return stateOfOwner(labels[OWNER_LABEL] ?? '');
}
