// Tries a workload's actions and observations before the first fault.

import { startError } from '../../runtime/abilities/refusals.ts';
import type { LiveRun } from '../live-run.ts';
import type { PreparedRun } from './prepare.ts';
import { defaultLimitMs } from './recover.ts';

/** Returns whether the run can continue. */
export async function rehearse(run: PreparedRun, live: LiveRun): Promise<boolean> {
  const { spec, work, phases, dependencies } = run;
  if (work.probes === undefined || spec.rate === 0) return true;
  phases.enter('start', 'rehearsing each action and observation');
  // A short `recoverWithin` says nothing about the first request.
  const { withinMs = 0 } = dependencies.system.recovery ?? {};
  const rehearsal = work.probes.rehearse(Math.max(withinMs, defaultLimitMs(live)));
  await live.clients.interpret(rehearsal.generator, rehearsal.limitMs);
  if (live.signals.run.aborted) return false;
  const problems = rehearsal.problems();
  if (problems.length > 0 && live.refusals.some(({ isOptional }) => !isOptional))
    throw startError(dependencies.system.name, live.refusals);
  for (const text of problems) run.doubts.push({ code: 'rehearsal-failed', text });
  return problems.length === 0;
}
