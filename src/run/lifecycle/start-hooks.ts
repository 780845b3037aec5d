// Runs `afterStart` for each incarnation of a node. It watches the nodes' states, so it covers every
// cause of a start in every runtime.

import { OVER, sleep, within } from '../../base/clock.ts';
import { HarnessError, HookError, messageOf } from '../../base/errors.ts';
import type { Roster } from '../../faults/roster.ts';
import type { NodeId } from '../../node/types.ts';
import type { Cluster } from '../../runtime/types.ts';
import type { StartHook } from '../../system/lifecycle.ts';
import type { System } from '../../system/system.ts';
import type { Monitor } from '../live/monitor.ts';
import { describeError, type EndableRun } from './hook-failure.ts';

/** Short compared with the start of a server, so that it adds little to a recovery. */
const POLL_MS = 100;
/** A command in a container is costly, so attempts are as frequent as status requests. */
const RETRY_MS = 500;
/** A node that has listened for this long, and still refuses the hook, probably needs `setup`. */
const NEEDS_SETUP_NS = 3e9;
/** The probe is repeated, so this only has to outlast a busy host. */
const PROBE_MS = 1_000;

interface HookedRun extends EndableRun {
  readonly cluster: Cluster;
  readonly roster: Roster;
  readonly monitor: Monitor;
}

interface Incarnation {
  readonly life: string | null;
  readonly end: AbortController;
  isDone: boolean;
  error: string;
}

export class StartHooks {
  readonly #hook: StartHook;
  readonly #live: HookedRun;
  readonly #attemptMs: () => number;
  readonly #current = new Map<NodeId, Incarnation>();

  constructor(hook: StartHook, live: HookedRun, attemptMs: () => number) {
    this.#hook = hook;
    this.#live = live;
    this.#attemptMs = attemptMs;
    void this.#watch().catch((error) => {
      if (!live.signals.watch.aborted) live.failures.fail(error);
    });
  }

  /** Begins the hook if the incarnation is new. Returns why it has not succeeded, or else null. */
  observe(node: NodeId, life: string | null): string | null {
    if (this.#hook.nodes?.includes(node) === false) return null;
    const known = this.#current.get(node);
    if (known?.life !== life) {
      known?.end.abort(OVER);
      const end = new AbortController();
      const incarnation = { life, end, isDone: life === null, error: 'it has not returned' };
      this.#current.set(node, incarnation);
      void this.#repeat(node, incarnation);
    }
    return this.problem([node]);
  }

  /** Names the first of these nodes that runs, but has not accepted the hook. */
  problem(nodes: readonly NodeId[] = this.#live.roster.members): string | null {
    const node = nodes.find((each) => this.#current.get(each)?.isDone === false);
    if (node === undefined) return null;
    return `afterStart (${this.#hook.place}) did not succeed on ${node}: ${this.#current.get(node)?.error}`;
  }

  /** Like `Monitor.setUp`, but the hook may need the results of `setup`, and `status` the hook. */
  async setUp({ setup }: System, limitMs: number, signal: AbortSignal): Promise<boolean> {
    const { monitor, roster } = this.#live;
    if (setup === undefined) return true;
    if (!(await this.#awaitNodes(limitMs, signal))) return false;
    await setup(monitor.accessTo(roster.active[0] as NodeId), signal).catch((cause) => {
      const problem = this.problem();
      if (problem === null || cause instanceof HarnessError) throw cause;
      const hint = 'correct afterStart, or let setup wait until the nodes have accepted it';
      throw new HookError({ message: `${messageOf(cause)}; ${problem}`, hint, cause });
    });
    return true;
  }

  async #awaitNodes(limitMs: number, signal: AbortSignal): Promise<boolean> {
    const { monitor, cluster } = this.#live;
    const { clock } = cluster;
    const start = clock.now();
    let closedAt = start;
    while (!signal.aborted && clock.now() < start + limitMs * 1e6) {
      const silent = [...(await monitor.poll())].filter(([, status]) => status === null);
      if (silent.length === 0) return true;
      const areListening = await Promise.all(
        silent.map(([node]) => this.#hook.isListening(monitor.accessTo(node), PROBE_MS)),
      );
      if (areListening.includes(false)) closedAt = clock.now();
      if (this.problem() !== null && clock.now() >= closedAt + NEEDS_SETUP_NS) return true;
      await sleep(clock, POLL_MS, signal);
    }
    return false;
  }

  async #watch(): Promise<void> {
    const { cluster, signals } = this.#live;
    while (!signals.watch.aborted) {
      for (const node of cluster.nodes)
        this.observe(node, (await cluster.nodeState(node, true)).life);
      await sleep(cluster.clock, POLL_MS, signals.watch);
    }
  }

  async #repeat(node: NodeId, incarnation: Incarnation): Promise<void> {
    const { cluster, monitor, signals } = this.#live;
    const signal = AbortSignal.any([signals.watch, incarnation.end.signal]);
    const attempt = (limit: AbortSignal): Promise<void> =>
      this.#hook.run(monitor.accessTo(node), limit);
    while (!incarnation.isDone && !signal.aborted) {
      // A kept connection may lead to the previous incarnation.
      monitor.drop(node);
      try {
        await within(cluster.clock, this.#attemptMs(), attempt, signal);
        incarnation.isDone = true;
      } catch (error) {
        incarnation.error = describeError(error);
        await sleep(cluster.clock, RETRY_MS, signal);
      }
    }
  }
}
