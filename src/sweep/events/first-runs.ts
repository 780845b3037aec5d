// Performs the run without faults and the first scenario, side by side if the sweep has several jobs.

import { InputError } from '../../base/errors.ts';
import type { SweepState } from '../state.ts';
import type { FinishedRun } from '../sweep-runs.ts';
import { type EventTask, runScenarios } from './event-runs.ts';
import type { PlannedEvents } from './plan-events.ts';

/**
 * The run without faults lasts for this many operations, within these limits. It must show that the
 * workload passes, but the rest of the sweep waits for it.
 */
const CONTROL = { operations: 200, minimumMs: 5_000, maximumMs: 15_000 };

/** Resolves to the scenario's run, or to null unless the run without faults has passed. */
export async function runFirstScenario(
  state: SweepState,
  task: EventTask,
  events: PlannedEvents,
): Promise<FinishedRun | null> {
  const control = runControl(state, events);
  if (state.jobs === 1) return (await control) ? runScenarios(state, 'explore', [task]) : null;
  const discard = new AbortController();
  const scenario = runScenarios(state, 'explore', [task], { discard: discard.signal });
  // Any other error can wait, because the run without faults may explain it better.
  scenario.catch((error: unknown) => {
    if (error instanceof InputError) state.fail(error);
  });
  if (await control) return scenario;
  discard.abort();
  return null;
}

async function runControl(state: SweepState, { rate, options }: PlannedEvents): Promise<boolean> {
  const neededMs = Math.ceil(CONTROL.operations / (rate ?? CONTROL.operations)) * 1_000;
  const timeLimitMs = Math.min(CONTROL.maximumMs, Math.max(CONTROL.minimumMs, neededMs));
  state.report('running the workload without faults');
  const run = await state.runs.run('control', () => ({ timeLimitMs, rate, options }), {
    hasPlainStart: true,
  });
  return state.acceptControl(run);
}
