// A sweep: one run finds the points without faults, further runs try each fault at each point, and
// every suspected fault is tried alone.

import { readdirSync, rmdirSync } from 'node:fs';
import { messageOf } from '../base/errors.ts';
import { count, formatNumber } from '../base/text.ts';
import type { FaultGroup } from '../run/points/types.ts';
import type { RunObserver } from '../run/types.ts';
import { Confirmer } from './confirmer.ts';
import { GroupSweep } from './group-sweep.ts';
import { planSweep, type SweepRequest } from './plan-sweep.ts';
import { SweepState } from './state.ts';
import type { SweepObserver, SweepOutcome } from './types.ts';

/** Cheapest first. */
const GROUPS: readonly FaultGroup[] = ['calls', 'restarts', 'first-start', 'files', 'first-files'];
const DISCOVERY_MS = 3_600_000;

/** Resolves also after an interruption. An error does not hide the violations before it. */
export async function runSweep(
  request: SweepRequest,
  observer: SweepObserver = {},
): Promise<SweepOutcome> {
  const sweep = await planSweep(request);
  const { directory } = sweep;
  const state = new SweepState(sweep, observer);
  await performRuns(state);
  if (state.failure !== null) {
    const { error } = state.failure;
    if (request.directory === undefined && readdirSync(directory).length === 0)
      rmdirSync(directory);
    if (state.violations.all.length === 0) throw error;
    state.obstacles = [messageOf(error)];
  }
  return { results: state.save(true), directory };
}

/** Leaves an error in `state.failure`. */
export async function performRuns(state: SweepState): Promise<void> {
  if (state.learned === undefined) await discover(state).catch((error) => state.fail(error));
  if (state.learned !== undefined) await tryFaults(state);
  await state.runs.idle();
}

/** This run is also the control: if it fails, no later failure can be blamed on a fault. */
async function discover(state: SweepState): Promise<void> {
  state.report('finding the points: starting the cluster');
  const run = await state.runs.run(
    'control',
    () => state.exploringSpec(null, 0, DISCOVERY_MS),
    discoveryProgress(state),
  );
  if (run === null) return;
  const { verdict, doubts, explored } = run.results;
  if (verdict === 'invalid')
    state.obstacles = ['the checks fail without faults, so none was tried'];
  else if (verdict === 'unknown') state.obstacles = doubts.map(({ text }) => text);
  else if (explored?.isComplete) state.learned = explored.learned;
  state.save();
}

/** The run may still rename its points, so the ledger gets them only at its end. */
function discoveryProgress(state: SweepState): RunObserver {
  let found = 0;
  let operations = 0;
  return {
    explored: ({ points }) => {
      found = points.length;
    },
    op: ({ type, process }) => {
      if (type === 'invoke' || process === 'nemesis') return;
      operations++;
      state.report(
        `finding the points: ${formatNumber(found)} after ${count(operations, 'operation')}`,
      );
    },
  };
}

/** One group may find points of another that has already finished. */
async function tryFaults(state: SweepState): Promise<void> {
  const confirmer = new Confirmer(state);
  const groups = GROUPS.map((group) => new GroupSweep(state, confirmer, group));
  while (groups.some(({ hasWork }) => hasWork))
    await Promise.all(groups.map((group) => group.run().catch((error) => state.fail(error))));
}
