// Learns the event that marks an election, because a log line comes sooner than a status or a write.
// A wrong guess only changes the timing of faults.

import { splitEvent } from '../../../faults/vocabulary/scenario.ts';
import type { NodeId } from '../../../node/types.ts';

/** One election may include a rare line, for which the later rounds would wait in vain. */
const ELECTIONS_MIN = 2;
/** Bounds the memory for a verbose log. */
const EVENTS_MAX = 500;
/** A winner's earlier lines belong to its campaign, and its later ones may follow its first commit. */
const VICTORY = /\b(won|elected|leader|leading)\b/i;

export class ElectionWatch {
  /** The node on which the learned event has last occurred since `begin`. */
  winner: NodeId | null = null;
  /** Since `begin`, in order: the only node of each event, or null if there were several. */
  #seen = new Map<string, NodeId | null>();
  /** The events that only the winner has shown in each of the last elections. */
  #candidates: readonly string[] = [];
  #elections = 0;

  get event(): string | undefined {
    if (this.#elections < ELECTIONS_MIN) return undefined;
    return this.#candidates.find((each) => VICTORY.test(each)) ?? this.#candidates.at(-1);
  }

  /** Call it just before the leader leaves. */
  begin(): void {
    this.winner = null;
    this.#seen = new Map();
  }

  observe(node: NodeId, event: string): void {
    if (!['logs', 'moment'].includes(splitEvent(event)[0])) return;
    if (event === this.event) this.winner = node;
    const known = this.#seen.get(event);
    if (known !== undefined || this.#seen.size < EVENTS_MAX)
      this.#seen.set(event, known === undefined || known === node ? node : null);
  }

  /** Call it when a status or a write has shown the winner first. */
  confirm(winner: NodeId): void {
    const own = [...this.#seen].flatMap(([event, node]) => (node === winner ? event : []));
    const common = own.filter((event) => this.#candidates.includes(event));
    this.#candidates = common.length > 0 ? common : own;
    this.#elections = common.length > 0 ? this.#elections + 1 : 1;
  }
}
