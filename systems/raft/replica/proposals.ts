// Commands that this node put into the log as leader and whose clients wait for what comes of them.

import type { Json } from '../../../src/base/json.ts';
import type { ProposalDone } from '../../replicated/log.ts';
import type { Raft } from '../core/raft.ts';
import type { Entry } from '../core/types.ts';

export class Proposals {
  readonly #raft: Raft;
  readonly #max: number;
  /** By index. All of one term: whoever loses the lead drops them. */
  readonly #waiting = new Map<number, { readonly term: number; readonly done: ProposalDone }>();

  /** `max`: how many may wait; more are refused. */
  constructor(raft: Raft, max: number) {
    this.#raft = raft;
    this.#max = max;
  }

  propose(command: Json, done: ProposalDone): void {
    if (this.#waiting.size >= this.#max) {
      done({ kind: 'refused', reason: 'busy' });
      return;
    }
    const index = this.#raft.propose(command);
    if (index === null) done({ kind: 'refused', reason: 'not-leader' });
    else this.#waiting.set(index, { term: this.#raft.term, done });
  }

  /** The entry at `index` was applied, with this result. */
  applied(index: number, entry: Entry, result: Json): void {
    if (this.#waiting.size === 0) return;
    const waiting = this.#waiting.get(index);
    if (waiting === undefined) return;
    this.#waiting.delete(index);
    waiting.done(waiting.term === entry.term ? { kind: 'applied', result } : { kind: 'lost' });
  }

  /**
   * Tells those of a leadership that is over: another leader may still commit them, so nobody
   * knows.
   */
  dropLost(): void {
    if (this.#waiting.size === 0) return;
    for (const [index, { term, done }] of this.#waiting) {
      if (this.#raft.role === 'leader' && this.#raft.term === term) return;
      this.#waiting.delete(index);
      done({ kind: 'lost' });
    }
  }
}
