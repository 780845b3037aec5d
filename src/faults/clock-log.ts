// The measured clock of every node over time (`clocks.jsonl`): looked at every so often, and
// whenever a fault is.

import { sleep } from '../base/clock.ts';
import type { Json } from '../base/json.ts';
import type { NodeId } from '../node/types.ts';
import type { ClockOffset } from '../runtime/abilities/clocks.ts';
import { measureClock } from '../runtime/clocks/measure-clock.ts';
import type { Cluster } from '../runtime/types.ts';
import type { Roster } from './roster.ts';

/** One line of `clocks.jsonl`. */
interface ClockLine {
  /** Nanoseconds since the start of the run, as in the history. */
  readonly time: number;
  readonly node: NodeId;
  /**
   * The node's wall clock minus the harness's, and how far from the truth that may be;
   * milliseconds.
   */
  readonly offsetMs: number;
  readonly uncertaintyMs: number;
  /** How far off the faults that were on should have put it. */
  readonly plannedMs: number;
}

/** Milliseconds since the epoch, by the clock of a node; rejects where it does not answer. */
type AskTime = (node: NodeId) => Promise<number>;

export class ClockLog {
  readonly #cluster: Cluster;
  readonly #store: (line: Json) => void;
  readonly #ask: AskTime | undefined;
  /** Questions are load for a server: it is asked only where faults want to know. */
  #isWanted: boolean;
  /** How far off faults should have put a node's clock at a time of the run; milliseconds. */
  plannedMs: (node: NodeId, time: number) => number = () => 0;

  /** Without `ask` the runtime measures. */
  constructor(cluster: Cluster, store: (line: Json) => void, ask?: AskTime) {
    this.#ask = ask;
    this.#isWanted = ask === undefined;
    this.#cluster = cluster;
    this.#store = store;
  }

  get hasHook(): boolean {
    return this.#ask !== undefined;
  }

  /** Null while the node cannot answer. */
  async measure(node: NodeId): Promise<ClockOffset | null> {
    this.#isWanted = true;
    const ask = this.#ask;
    const measured = await (ask === undefined
      ? (this.#cluster.clocks?.clockOffset?.(node) ?? null)
      : measureClock(
          this.#cluster.clock,
          () => ask(node).catch(() => null),
          this.#cluster.remote?.wallMs,
        ));
    if (measured === null) return null;
    const { time, offsetMs, uncertaintyMs } = measured;
    const plannedMs = this.plannedMs(node, time);
    this.#store({ time, node, offsetMs, uncertaintyMs, plannedMs } satisfies ClockLine);
    return measured;
  }

  /** Measures the clocks of active nodes every `intervalMs`, until the signal. */
  async watch(intervalMs: number, signal: AbortSignal, roster: Roster): Promise<void> {
    while (!signal.aborted) {
      if (this.#isWanted) await Promise.all(roster.active.map((node) => this.measure(node)));
      await sleep(this.#cluster.clock, intervalMs, signal);
    }
  }
}
