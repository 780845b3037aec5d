// Faults that lie in wait: for a vote, a sync, an answer, whatever the system declares.

import { OVER } from '../base/clock.ts';
import type { NodeId } from '../node/types.ts';
import { isFunctionNamed } from '../runtime/abilities/function-names.ts';
import type { PlannedFault, ResolvedFault } from '../runtime/faults.ts';
import type { Cluster } from '../runtime/types.ts';
import type { Moment } from '../system/system.ts';
import type { Action } from './timeline.ts';
import { enteredFunction, eventNamed } from './vocabulary/node-event.ts';

export class Moments {
  readonly #cluster: Cluster;
  readonly #moments: readonly Moment[];
  /** Ends the wait of each fault whose moment may still come. */
  readonly #inWait = new Map<string, AbortController>();

  constructor(cluster: Cluster, moments: readonly Moment[]) {
    this.#cluster = cluster;
    this.#moments = moments;
  }

  /**
   * Where the fault of an action is to strike, as soon as it is; null in place of a node where its
   * end comes first. Null in place of a promise: there is nothing to wait for.
   */
  before({ type, fault }: Action, signal: AbortSignal): Promise<NodeId | null> | null {
    if (type === 'heal') {
      this.#inWait.get(fault.id)?.abort(OVER);
      this.#inWait.delete(fault.id);
      return null;
    }
    const declared = this.#moments.find(({ name }) => name === fault.moment);
    const event = declared?.event ?? eventNamed(fault.moment);
    const entered = enteredFunction(fault.moment);
    if (event === undefined && entered === undefined) return null;
    const end = new AbortController();
    this.#inWait.set(fault.id, end);
    const armed = AbortSignal.any([signal, end.signal]);
    if (event === undefined) return this.#nextHold(entered ?? '', armed);
    const { observation, nodes } = this.#cluster;
    const among = fault.targets?.select === 'there' ? nodes : undefined;
    return observation?.next(event, armed, among) ?? null;
  }

  /** The node on which the next hold in this function begins; null if the signal comes first. */
  #nextHold(name: string, signal: AbortSignal): Promise<NodeId | null> {
    return new Promise((resolve) => {
      if (signal.aborted) return resolve(null);
      signal.addEventListener('abort', () => resolve(null), { once: true });
      // Shrinking may have removed the delay, and with it the ability.
      this.#cluster.functions?.watchHits((node, hit) => {
        if (hit.heldMs > 0 && isFunctionNamed(hit.name, name)) resolve(node);
      }, signal);
    });
  }
}

/** Adds the node of the fault's trigger to the `note` of its nemesis. */
export function noteAt(
  { moment }: PlannedFault,
  there: NodeId | null,
  note: string | undefined,
): Pick<ResolvedFault, 'note' | 'isSubstitute'> {
  const notes = [...(there === null ? [] : [`at ${moment} of ${there}`]), ...(note ? [note] : [])];
  if (notes.length === 0) return {};
  return { note: notes.join('; '), ...(moment !== undefined && note && { isSubstitute: true }) };
}
