// Records the refusals of a simulation, and describes a process that cannot continue.

import { StuckNodeError } from '../../../base/errors.ts';
import { clip } from '../../../base/text.ts';
import type { NodeId } from '../../../node/types.ts';
import type { Refusals, RefusedCall } from '../../abilities/refusals.ts';
import type { Refusal } from './types.ts';

/** Optional and other refusals are limited separately, so that one kind cannot hide the other. */
const REFUSALS_MAX = 10;
const WHAT_LENGTH_MAX = 300;

type NodesByFeature = Map<string, Set<NodeId>>;

export class RefusalLog {
  readonly #required: NodesByFeature = new Map();
  readonly #optional: NodesByFeature = new Map();
  readonly ability: Refusals = {
    list: () => [...describe(this.#required, false), ...describe(this.#optional, true)],
  };

  add(node: NodeId, { what, isOptional }: Refusal): void {
    const refused = isOptional ? this.#optional : this.#required;
    if (!refused.has(what) && refused.size < REFUSALS_MAX) refused.set(what, new Set());
    refused.get(what)?.add(node);
  }
}

function describe(refused: NodesByFeature, isOptional: boolean): RefusedCall[] {
  return [...refused].map(([what, nodes]) => ({
    text: `${[...nodes].sort().join(', ')}: the simulator refused ${clip(what, WHAT_LENGTH_MAX)}; use --runtime process or docker if the program needs it`,
    isOptional,
  }));
}

/** For `Cluster.onFailure`. */
export function stuckError(node: NodeId, reason: string): StuckNodeError {
  return new StuckNodeError({ message: `${node} is stuck: ${reason}` });
}
