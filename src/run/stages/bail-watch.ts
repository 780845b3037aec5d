// Reports the violations that a run of scenarios shows while it is in progress, and shortens the run if
// its sweep requests that. The run's final check still decides, so nothing is concluded here.

import type { CheckResult } from '../../../checkers/checker.ts';
import { isCrashLoop } from '../../../checkers/crash-loop.ts';
import { PANIC } from '../../../checkers/panic.ts';
import { REPLICAS } from '../../../checkers/replicas.ts';
import { OVER, sleep } from '../../base/clock.ts';
import { hook } from '../../base/hook.ts';
import type { FaultController } from '../../faults/controller.ts';
import { isInMemory } from '../../history/recorded-history.ts';
import type { NodeId } from '../../node/types.ts';
import type { EarlyStop } from '../../results/run.ts';
import { namesTransientCause } from '../../runtime/lifecycle/repeated-exits.ts';
import { INSIDE } from '../../system/invariant.ts';
import type { Finding } from '../../verdict/outcome.ts';
import { findingsOfRun } from '../findings/findings.ts';
import { ownName } from '../judging/judge.ts';
import type { Bail } from '../live/bail.ts';
import type { LiveRun } from '../live/live-run.ts';
import { diagnoseRun } from '../node-findings/diagnose-run.ts';
import type { PreparedRun } from './prepare.ts';
import { hasVanishedElement, SET_CHECKERS } from './vanished-elements.ts';

/** Searching a set's history takes a few milliseconds of the thread that all clusters' clients share. */
const POLL_MS = 1_000;
/**
 * How long a run continues after a proof. The runtime may still report a failure of its own that
 * explains a crash. A cluster with a conflicting copy serves, so its final reads can show a worse harm.
 */
const GRACE_MS = { crash: 2_000, copies: 10_000 };

export class BailWatch implements Bail {
  stop: EarlyStop | null = null;
  readonly #run: PreparedRun;
  readonly #live: LiveRun;
  readonly #faults: FaultController;
  readonly #ending = new AbortController();

  constructor(run: PreparedRun, live: LiveRun, faults: FaultController) {
    this.#run = run;
    this.#live = live;
    this.#faults = faults;
    hook(live.crashLoops, 'isSettled', (node, since) => this.#keepsPanicking(node, since));
  }

  get ending(): AbortSignal {
    return this.#ending.signal;
  }

  async watch(): Promise<void> {
    const { cluster, signals, recording } = this.#live;
    const { observer } = this.#run.dependencies;
    let provenAt: number | undefined;
    for (;;) {
      await sleep(cluster.clock, POLL_MS, signals.work);
      if (signals.work.aborted) return;
      const proofs = this.#proofs();
      const findings = [...findingsOfRun({ checkers: proofs }), ...this.#losses()];
      if (findings.length === 0 || !observer.violationSeen?.(findings)) continue;
      this.#ending.abort(OVER);
      // Only the final reads can prove a loss.
      const [checker] = Object.keys(proofs);
      if (checker === undefined) continue;
      const time = cluster.clock.now();
      provenAt ??= time;
      const graceMs = checker === REPLICAS ? GRACE_MS.copies : GRACE_MS.crash;
      if (time < provenAt + graceMs * 1e6 || this.#isCrashLoopUndecided) continue;
      const index = recording.recorder.history.length - 1;
      this.stop = { checker: ownName(this.#run.work, checker), index, time };
      signals.endWork();
    }
  }

  /** A node that fails at every start is another finding than one that crashes once. */
  get #isCrashLoopUndecided(): boolean {
    const { supervisor, recovery } = this.#live;
    return supervisor.unstable !== null && recovery?.failure === null;
  }

  /** The panic already fails the run, so only its title depends on further attempts. */
  #keepsPanicking(node: NodeId, since: number): boolean {
    const ends = (this.#run.panics?.ends.get(node) ?? []).filter(({ time }) => time >= since);
    const panics = ends.filter(
      ({ error }) => error?.isPanic && !namesTransientCause({ node, reason: error.cause }),
    );
    // The first of these exits may belong to a start before the healing.
    return this.ending.aborted && panics.length === ends.length && isCrashLoop(ends.length - 1);
  }

  #proofs(): Readonly<Record<string, CheckResult>> {
    const [run, live] = [this.#run, this.#live];
    const results = Object.entries({
      [PANIC]: diagnoseRun(run, live, this.#faults.records).panic,
      [INSIDE]: run.assertions.addTo(run.invariants.result),
      [REPLICAS]: live.replicas?.result,
    });
    return Object.fromEntries(
      results.flatMap(([name, result]) => (result?.verdict === 'invalid' ? [[name, result]] : [])),
    );
  }

  #losses(): readonly Finding[] {
    const { recording, topology } = this.#live;
    const { history } = recording.recorder;
    const checker = this.#run.work.checkers.find(({ name }) => SET_CHECKERS.includes(name));
    if (checker === undefined || !isInMemory(history) || this.ending.aborted) return [];
    // Without a leader, the only copy of an element may be on a node that a fault has cut off.
    const isComplete = topology.found?.kind === 'leader' || !this.#live.recovery?.hasActiveFault;
    if (!isComplete || hasVanishedElement(history) !== 'yes') return [];
    const text = 'the latest read of a set on each node lacks an acknowledged element';
    return [
      { kind: 'violation', id: 'lost-write', signature: `${checker.name}/lost-element`, text },
    ];
  }
}
