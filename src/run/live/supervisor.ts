// Restarts services that exit by themselves, as Docker does under a restart policy. The services of
// an application are restarted without a policy too, so that its rules can still be checked.

import { sleep } from '../../base/clock.ts';
import { NodeError } from '../../base/errors.ts';
import type { NodeId } from '../../node/types.ts';
import { restartPolicyOf } from '../../registry/node-kind.ts';
import type { Crash } from '../../results/run.ts';
import type { RestartPolicy } from '../../runtime/implementation.ts';
import { restartDelayMs, shouldRestart } from '../../runtime/lifecycle/restart-policy.ts';
import type { Cluster, NodeExit } from '../../runtime/types.ts';
import type { System } from '../../system/system.ts';

/** As in Docker, the delay begins anew after a service has run for ten seconds. */
const STREAK_ENDS_NS = 10e9;
/**
 * A restarted service counts as up only after this long, because one that cannot start usually
 * exits at once.
 */
const STABLE_NS = 1e9;

/** Exits in quick succession. Times are nanoseconds since the start of the run. */
export interface Streak {
  readonly exit: NodeExit;
  readonly exits: number;
  readonly since: number;
  readonly lastAt: number;
  /** False if the service seems to exit by design, like a periodic task. */
  readonly isCrash: boolean;
  restartedAt: number;
  stableAt: number;
}

export class Supervisor {
  /** Set once there is a fault controller, because a fault may hold the node down. */
  restart: ((node: NodeId) => Promise<void>) | null = null;
  /** Selects nodes that are restarted even without a policy. An application's always are. */
  keepsUp: ((node: NodeId) => boolean) | null = null;
  /** Whether a crash without a restart policy is a violation, after which the node restarts anyway. */
  forcesRestarts: boolean;
  firstFaultAt = Number.POSITIVE_INFINITY;
  /** The services that exited before any fault. */
  readonly #exitingAnyway = new Set<NodeId>();
  readonly #cluster: Cluster;
  readonly #system: System;
  readonly #signal: AbortSignal;
  readonly #onError: (error: unknown) => void;
  readonly #streaks = new Map<NodeId, Streak>();
  readonly #restarts = new Map<NodeId, number>();

  constructor(
    cluster: Cluster,
    system: System,
    signal: AbortSignal,
    onError: (error: unknown) => void,
  ) {
    this.#cluster = cluster;
    this.#system = system;
    this.forcesRestarts = system.recovery?.isApplication === true;
    this.#signal = signal;
    this.#onError = onError;
  }

  /** A service that has crashed, and has not stayed up since. */
  get unstable(): Streak | null {
    const now = this.#cluster.clock.now();
    const streaks = [...this.#streaks.values()];
    return streaks.find(({ isCrash, stableAt }) => isCrash && now < stableAt) ?? null;
  }

  /** As in Docker, a manual restart renews the attempts of `on-failure:N`. */
  noteFault(stopped: readonly NodeId[]): void {
    this.firstFaultAt = Math.min(this.firstFaultAt, this.#cluster.clock.now());
    for (const node of stopped) this.#restarts.delete(node);
  }

  /** Schedules the restart, if there is to be one. `hasServed`: the system has started. */
  handle(exit: NodeExit, hasServed: boolean): Crash['restart'] {
    const { node } = exit;
    const isForced = hasServed && !this.#signal.aborted && this.forcesRestarts;
    // A helper that exits with 0 has finished its job.
    const isNeeded = exit.code !== 0 || this.#cluster.nodes.includes(node);
    const restart = this.#isCovered(exit) ? 'policy' : isForced && isNeeded ? 'forced' : 'none';
    if (restart === 'none') this.#streaks.delete(node);
    else void this.#restartLater(exit).catch(this.#onError);
    return restart;
  }

  #isCovered(exit: NodeExit): boolean {
    if (exit.isRestarted) return true;
    if (!this.#system.recovery?.isApplication && this.keepsUp?.(exit.node)) return true;
    return shouldRestart(this.#policyOf(exit.node), exit, this.#restarts.get(exit.node) ?? 0);
  }

  #policyOf(node: NodeId): RestartPolicy | undefined {
    const own = restartPolicyOf(this.#system, node);
    const when = this.#cluster.nodes.includes(node)
      ? this.#system.recovery?.restartPolicy
      : undefined;
    return own ?? (when && { when });
  }

  async #restartLater(exit: NodeExit): Promise<void> {
    const { clock } = this.#cluster;
    const { node } = exit;
    const now = clock.now();
    const last = this.#streaks.get(node);
    const previous = last !== undefined && now - last.lastAt < STREAK_ENDS_NS ? last : null;
    const exits = (previous?.exits ?? 0) + 1;
    const since = previous?.since ?? now;
    if (now < this.firstFaultAt) this.#exitingAnyway.add(node);
    const wasBrief = previous !== null && now - previous.restartedAt < STABLE_NS;
    const isCrash = exit.code !== 0 || (wasBrief && !this.#exitingAnyway.has(node));
    const streak = {
      exit,
      exits,
      since,
      isCrash,
      lastAt: now,
      restartedAt: Number.POSITIVE_INFINITY,
      stableAt: Number.POSITIVE_INFINITY,
    };
    this.#streaks.set(node, streak);
    this.#restarts.set(node, (this.#restarts.get(node) ?? 0) + 1);
    await sleep(clock, restartDelayMs(exits - 1), this.#signal);
    if (this.#signal.aborted) return;
    try {
      await (this.restart?.(node) ?? this.#cluster.processes?.restart(node));
    } catch (error) {
      if (this.#signal.aborted) return;
      if (!(error instanceof NodeError)) throw error;
      if (this.#streaks.get(node) === streak) return this.#restartLater(exit);
    }
    streak.restartedAt = clock.now();
    // It must outlast its previous incarnation.
    streak.stableAt = clock.now() + STABLE_NS + (now - (previous?.lastAt ?? now));
  }
}
