// Tries a workload's actions and observations before the first fault, and reports those that the rest
// of the run did not test.

import { formatDuration } from '../../base/duration.ts';
import { startError } from '../../runtime/abilities/refusals.ts';
import { untestedActions } from '../../verdict/untested/rules.ts';
import { derivedLoad } from '../clients/derived-load.ts';
import { warn } from '../judging/warnings.ts';
import type { LiveRun } from '../live/live-run.ts';
import { lastErrorIn, serviceWait } from '../waits/service-waits.ts';
import type { PreparedRun } from './prepare.ts';
import { defaultLimitMs } from './recover.ts';
import { storeResolvedPlan } from './store.ts';

/** Returns whether the run can continue. */
export async function rehearse(run: PreparedRun, live: LiveRun): Promise<boolean> {
  const { spec, work, phases, dependencies } = run;
  if (work.probes === undefined || spec.rate === 0) return true;
  phases.enter('start', 'rehearsing each action and observation');
  // A short `recoverWithin` says nothing about the first request.
  const { withinMs = 0 } = dependencies.system.recovery ?? {};
  // A run with points attributes each call to the only action in progress.
  const concurrency = run.points === null ? spec.concurrency : 1;
  const rehearsal = work.probes.rehearse(Math.max(withinMs, defaultLimitMs(live)), concurrency);
  const { clients } = live;
  clients.timeoutMs = spec.rehearsalTimeoutMs ?? spec.operationTimeoutMs;
  // Each action may need a first request and a repetition.
  const requestsMs = 2 * work.required.length * clients.timeoutMs;
  const lastError = lastErrorIn(live.recording.recorder.history);
  const awaited = 'each action and observation to succeed';
  await run.waits.during(serviceWait(run, live, { awaited }, lastError), () =>
    clients.interpret(rehearsal.generator, rehearsal.limitMs + requestsMs),
  );
  if (live.signals.run.aborted) return false;
  const problems = rehearsal.problems();
  if (problems.length > 0 && live.refusals.some(({ isOptional }) => !isOptional))
    throw startError(dependencies.system.name, live.refusals);
  for (const text of problems) run.doubts.push({ code: 'rehearsal-failed', text });
  if (problems.length > 0) return false;
  deriveSettings(run, live, concurrency);
  clients.timeoutMs = run.spec.operationTimeoutMs;
  return true;
}

/** Replays and shrinking then treat the derived values like user-supplied ones. */
function deriveSettings(run: PreparedRun, live: LiveRun, concurrency: number): void {
  const { toDerive, ...spec } = run.spec;
  if (toDerive === undefined) return;
  const { workload } = run.dependencies;
  const isSequential = run.points !== null;
  const derived = derivedLoad({
    history: live.recording.recorder.history,
    actions: run.work.required,
    operations: workload.operations,
    concurrency,
    sharesProcessors: isSequential && spec.runtime !== 'sim',
  });
  // A sweep of scenarios has a lower default than a run.
  const isLower = (derived.rate ?? Infinity) < (spec.rate ?? Infinity);
  const { rate } = toDerive.includes('rate') && !isSequential && isLower ? derived : spec;
  const { operationTimeoutMs } = toDerive.includes('operationTimeoutMs') ? derived : spec;
  run.spec = { ...spec, rate, operationTimeoutMs };
  storeResolvedPlan(run);
  if (rate === spec.rate && operationTimeoutMs === spec.operationTimeoutMs) return;
  const timeout = `--op-timeout ${formatDuration(operationTimeoutMs)}`;
  // A sweep would repeat a warning for each of its clusters.
  if (isSequential) run.phases.enter('start', `using ${timeout}`);
  else {
    warn(run, {
      code: 'load-adjusted',
      text: `${spec.system} responded slowly in the rehearsal, so this run uses --rate ${rate ?? 'unlimited'} ${timeout}; to choose other defaults, set load in the config`,
    });
  }
}

/** `from` is the index of the first event after the rehearsal. */
export function reportGaps(run: PreparedRun, live: LiveRun, from: number): void {
  const { spec, work, points } = run;
  // A script, or a fault at a point, is meant to test only some actions.
  const isPartial = spec.script !== null || (points !== null && spec.exploration?.group !== null);
  if (work.probes === undefined || spec.rate === 0 || isPartial || live.recovery?.failure) return;
  const { probes } = work;
  const { warnings: idleRules, ...actions } = probes.gaps(from, points !== null);
  const names = live.faults.length > 0 ? (live.recovery?.spent ?? []) : [];
  const spent = names.map((name) => ({ name, remedy: probes.remedyFor(name) }));
  const { doubts, warnings } = untestedActions({ ...actions, spent, idleRules });
  run.doubts.push(...doubts);
  run.warnings.push(...warnings);
  for (const text of idleRules) points?.session.notes.add(text);
}
