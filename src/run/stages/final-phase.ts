// The final reads of a run, after all faults are healed.

import { ATTEMPTS_MAX, finalProgress } from '../../../workloads/final-reads.ts';
import { isBuiltIn } from '../../../workloads/index.ts';
import { NOT_OFFERED, type Workload } from '../../../workloads/workload.ts';
import { sleep } from '../../base/clock.ts';
import { formatDuration } from '../../base/duration.ts';
import { count } from '../../base/text.ts';
import type { Generator } from '../../generator/generator.ts';
import { script } from '../../generator/script.ts';
import { eventsBetween } from '../../history/recorded-history.ts';
import type { History, Op } from '../../history/types.ts';
import type { Doubt } from '../../results/run.ts';
import { type Excuse, excuseOf } from '../../verdict/excuse.ts';
import type { Interpreted } from '../clients/interpreter.ts';
import { stallExcuse } from '../judging/tunnel-stalls.ts';
import type { LiveRun } from '../live/live-run.ts';
import { Starvation } from '../recovery/starvation.ts';
import { lastErrorIn, serviceWait } from '../waits/service-waits.ts';
import type { PreparedRun } from './prepare.ts';
import { reportUnreadableData } from './unreadable-data.ts';

/**
 * Bounds the final reads if a node never responds. It is ten default operation timeouts, which
 * leaves time for retries.
 */
export const FINAL_TIMEOUT_MS = 20_000;
/** A slow but correct system may need longer for more reads than this, so its limit is renewed. */
const MANY_READS = 100;
/** A renewal requires this many new successes, so that a system that barely responds gets none. */
const SUCCESSES_MIN = 10;

export async function finalPhase(run: PreparedRun, live: LiveRun): Promise<void> {
  const { spec, work, phases, doubts, dependencies } = run;
  const { cluster, clients, signals, recording, lateEffects } = live;
  if (work.final === null) return;
  const { clock } = cluster;
  if (spec.recoveryMs !== undefined && !signals.work.aborted) {
    phases.enter('heal', `waiting ${formatDuration(spec.recoveryMs)} for recovery`);
    await sleep(clock, spec.recoveryMs, signals.work);
  }
  const generator =
    spec.script === null
      ? (work.probes?.observeFinally(lateEffects) ?? work.final())
      : script(spec.script.final);
  clients.isFinal = true;
  phases.enter('final', 'final reads', clock);
  const start = recording.recorder.history.length;
  const { finalTimeoutMs = FINAL_TIMEOUT_MS } = work;
  const lastError = lastErrorIn(recording.recorder.history);
  const { ended, rest, limitMs, excuse } = await run.waits.during(
    serviceWait(run, live, { awaited: 'the final reads' }, lastError, false),
    () => readUntilRecovered(run, live, generator, finalTimeoutMs),
  );
  if (signals.work.aborted) return;
  const { history } = recording.recorder;
  const abandoned =
    finalProgress(rest)?.abandoned ??
    countAbandoned(eventsBetween(history, start), dependencies.workload);
  if (!ended || abandoned > 0) {
    const text = ended
      ? `${count(abandoned, 'final read')} did not succeed in ${ATTEMPTS_MAX} attempts`
      : `the final reads did not finish within ${limitMs / 1000} s`;
    const reason = excuse ? { ...excuse, text: `${text}, but ${excuse.text}` } : { text };
    doubts.push({ code: 'final-reads-failed', ...reason });
  } else if (spec.likeMaelstrom === true) {
    doubts.push(...doubtFailedReads(history.slice(start)));
  }
}

/** Old data may return later than the service of new writes, so the reads get all of `recoverWithin`. */
async function readUntilRecovered(
  run: PreparedRun,
  live: LiveRun,
  generator: Generator,
  timeoutMs: number,
): Promise<Interpreted & { readonly limitMs: number; readonly excuse?: Excuse | null }> {
  const { system, workload } = run.dependencies;
  const { cluster, clients, signals, recording } = live;
  const isPatient = isBuiltIn(workload) && run.spec.script === null && !live.recovery?.failure;
  const withinMs = isPatient ? (system.recovery?.withinMs ?? 0) : 0;
  const [start, from] = [recording.recorder.history.length, cluster.clock.now()];
  const starvation = new Starvation(withinMs, cluster.remote?.processorShare);
  const reading = new AbortController();
  if (withinMs > 0 && run.spec.runtime !== 'sim')
    void starvation.watch(cluster.clock, reading.signal);
  try {
    for (let remaining = generator; ;) {
      const round = await readWhileProgressing(clients, remaining, timeoutMs);
      const isComplete = round.ended && !finalProgress(round.rest)?.abandoned;
      if (isComplete || withinMs === 0 || signals.work.aborted) return round;
      remaining = round.ended ? generator : round.rest;
      const to = cluster.clock.now();
      if (to - from < withinMs * 1e6) continue;
      const stall = stallExcuse(cluster.remote?.stalls() ?? [], { from, to });
      const excuse = excuseOf(starvation.evidence, stall ?? null);
      if (excuse === null && finalProgress(generator) !== null)
        reportUnreadableData(run, live, start, withinMs);
      return { ...round, limitMs: Math.max(round.limitMs, withinMs), excuse };
    }
  } finally {
    reading.abort();
  }
}

/** A long run leaves more keys than any fixed time suffices for. `limitMs` is the total allowed. */
async function readWhileProgressing(
  clients: LiveRun['clients'],
  generator: Generator,
  timeoutMs: number,
): Promise<Interpreted & { readonly limitMs: number }> {
  let remaining = generator;
  for (let limitMs = timeoutMs; ; limitMs += timeoutMs) {
    const before = finalProgress(remaining)?.succeeded ?? 0;
    const { ended, rest } = await clients.interpret(remaining, timeoutMs);
    const { total = 0, succeeded = 0 } = finalProgress(rest) ?? {};
    const isProgressing = total > MANY_READS && succeeded - before >= SUCCESSES_MIN;
    if (ended || !isProgressing) return { ended, rest, limitMs };
    remaining = rest;
  }
}

/** Finds abandoned reads in the history, for a generator that wraps the final reads. */
function countAbandoned(events: Iterable<Op>, { operations }: Workload): number {
  const requests = new Map<Op['process'], string>();
  const failures = new Map<string, number>();
  for (const { type, process, f, key, value, error } of events) {
    if (type === 'invoke') requests.set(process, JSON.stringify([f, key, value]));
    const request = requests.get(process);
    if (type === 'invoke' || request === undefined) continue;
    const mayBeRefused = operations[f]?.refused !== undefined || error?.code === NOT_OFFERED;
    if (type === 'ok' || (type === 'fail' && mayBeRefused)) failures.delete(request);
    else failures.set(request, (failures.get(request) ?? 0) + 1);
  }
  return [...failures.values()].filter((attempts) => attempts >= ATTEMPTS_MAX).length;
}

/** Maelstrom's final reads end without success too, and then a client's node was not checked. */
function doubtFailedReads(events: History): readonly Doubt[] {
  const lasts = new Map<Op['process'], Op>();
  for (const op of events) if (op.process !== 'nemesis') lasts.set(op.process, op);
  const failed = [...lasts.values()].find(({ type }) => type !== 'ok');
  if (failed === undefined) return [];
  const { f, process, error, type } = failed;
  const text = `the final ${f} of client ${process} failed: ${error?.text ?? type}`;
  return [{ code: 'final-reads-failed', text }];
}
