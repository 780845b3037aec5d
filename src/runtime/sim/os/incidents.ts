// Records the refusals of a simulation, and describes a process that cannot continue.

import { StuckNodeError } from '../../../base/errors.ts';
import { clip } from '../../../base/text.ts';
import type { NodeId } from '../../../node/types.ts';
import type { Refusals, RefusedCall } from '../../abilities/refusals.ts';
import { remedyFor } from './remedies.ts';
import type { Refusal } from './types.ts';

/** Optional and other refusals are limited separately, so that one kind cannot hide the other. */
const REFUSALS_MAX = 10;
const WHAT_LENGTH_MAX = 300;

type NodesByFeature = Map<
  string,
  { readonly nodes: Set<NodeId>; readonly requesters: Set<string> }
>;

export class RefusalLog {
  readonly #required: NodesByFeature = new Map();
  readonly #optional: NodesByFeature = new Map();
  readonly ability: Refusals = {
    list: () => [...describe(this.#required, false), ...describe(this.#optional, true)],
  };

  add(node: NodeId, { what, isOptional, requester }: Refusal): void {
    const refused = isOptional ? this.#optional : this.#required;
    if (!refused.has(what) && refused.size < REFUSALS_MAX)
      refused.set(what, { nodes: new Set(), requesters: new Set() });
    refused.get(what)?.nodes.add(node);
    if (requester !== undefined) refused.get(what)?.requesters.add(requester);
  }
}

function describe(refused: NodesByFeature, isOptional: boolean): RefusedCall[] {
  return [...refused].map(([what, { nodes, requesters }]) => {
    const by = requesters.size === 0 ? '' : `, used by ${[...requesters].sort().join(' and ')}`;
    const feature = clip(`${what}${by}`, WHAT_LENGTH_MAX);
    return {
      text: `${[...nodes].sort().join(', ')}: the simulator refused ${feature}; ${remedyFor(what)}`,
      isOptional,
    };
  });
}

/** For `Cluster.onFailure`. */
export function stuckError(node: NodeId, reason: string): StuckNodeError {
  return new StuckNodeError({ message: `${node} is stuck: ${reason}` });
}
