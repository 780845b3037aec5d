// A sweep: one run finds the points without faults, further runs try each fault at each point, and
// every suspected fault is tried alone.

import { readdirSync, rmdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { messageOf } from '../base/errors.ts';
import { ownerName } from '../base/host/owner.ts';
import { faultGroups } from '../run/points/types.ts';
import { startReaper } from '../runtime/lifecycle/reaper.ts';
import { sweepGap } from '../verdict/assess/gaps.ts';
import { Confirmer } from './confirmer.ts';
import { discover, discoverRest } from './discovery.ts';
import { EventSweep } from './events/event-sweep.ts';
import type { FirstCluster } from './events/first-runs.ts';
import { learnFromScenarios } from './events/learning.ts';
import { type GateBoard, watchGate } from './gate/board.ts';
import { mustWait } from './group-order.ts';
import { GroupSweep } from './group-sweep.ts';
import { lanesOf } from './lanes.ts';
import { planSweep } from './plan-sweep.ts';
import { regressionsOfSweep, runRegressions } from './regressions.ts';
import { skipRepeatedFaults } from './repeated-faults.ts';
import type { SweepRequest } from './request.ts';
import { SweepState } from './state.ts';
import type { SweepObserver, SweepOutcome } from './types.ts';

/** Resolves also after an interruption. An error does not hide the violations before it. */
export async function runSweep(
  request: SweepRequest,
  observer: SweepObserver = {},
): Promise<SweepOutcome> {
  const regressions = regressionsOfSweep(request);
  const sweep = await planSweep(request, observer);
  const { directory } = sweep;
  const state = new SweepState(sweep, observer);
  const board = watchGate(state, observer);
  const job = { owner: ownerName(), runtime: sweep.runtime.name };
  // A sweep keeps clusters and snapshots for reuse, which must not outlive a SIGKILL.
  const dismissReaper = ['docker', 'kubernetes'].includes(job.runtime)
    ? startReaper(job, (text) => state.notes.add(text))
    : undefined;
  try {
    await runRegressions(state, regressions).catch((error) => state.fail(error));
    await performRuns(state, board);
  } finally {
    dismissReaper?.();
  }
  if (state.failure !== null) {
    const { error } = state.failure;
    if (request.directory === undefined && readdirSync(directory).length === 0)
      rmdirSync(directory);
    if (state.violations.all.length === 0) throw error;
    state.obstacles = [sweepGap(messageOf(error))];
  }
  return { results: state.save(true), directory };
}

/** Leaves an error in `state.failure`. */
export async function performRuns(state: SweepState, board?: GateBoard): Promise<void> {
  try {
    const firstCluster = await discover(state);
    if (state.hasPoints) await tryFaults(state, firstCluster, board);
  } catch (error) {
    state.fail(error);
  }
  await state.runs.close();
  state.races?.noteRefusals();
}

/** Starts each group's next run as soon as it may. One group can find work for another. */
async function tryFaults(
  state: SweepState,
  firstCluster: FirstCluster | undefined,
  board: GateBoard | undefined,
): Promise<void> {
  const confirmer = new Confirmer(state);
  const [first, ...others] = state.sweep.hasFootprints
    ? lanesOf(state.ledger.points, state.jobs, availableParallelism(), state.hasSlowActions)
    : [];
  const groups = faultGroups.map((group) =>
    group === 'events'
      ? new EventSweep(state, firstCluster, board)
      : new GroupSweep(state, confirmer, group, group === 'calls' ? first : undefined),
  );
  groups.push(...others.map((lane) => new GroupSweep(state, confirmer, 'calls', lane)));
  const tasks = new Set<Promise<unknown>>();
  const start = (work: Promise<unknown>): void => {
    const task = work.catch((error) => state.fail(error)).finally(() => tasks.delete(task));
    tasks.add(task);
  };
  const steps = groups.filter((group) => group instanceof GroupSweep);
  const mayStart = (group: GroupSweep | EventSweep): boolean =>
    !group.isDriving && group.hasWork && !mustWait(group, groups, state.jobs);
  let wake = (): void => undefined;
  // A fault of `core` that one run finds for an idle group does not wait for the end of that run.
  for (const group of state.jobs > 1 ? steps : [])
    group.onPoints = (): void => {
      if (steps.some((each) => each.priority === 'core' && mayStart(each))) wake();
    };
  let isExtended = false;
  if (state.cluster) state.races?.begin(state.cluster.hasLeader);
  skipRepeatedFaults(state);
  // A sweep may have been killed just after its last scenario.
  learnFromScenarios(state);
  skipRepeatedFaults(state);
  state.beginFaults();
  while (true) {
    // A run that is still being checked may return its faults, which must not wait for optional ones.
    const isSettled = state.ledger.counts.pending === 0 || tasks.size === 0;
    const isFirstPause =
      !isExtended && isSettled && groups.every(({ hasWork, isDriving }) => !hasWork && !isDriving);
    if (isFirstPause) {
      isExtended = true;
      if (state.ledger.counts.pending === 0) state.ledger.beginOptional();
    }
    if (isExtended) state.extendLevels();
    skipRepeatedFaults(state);
    const urgent = steps.filter(({ priority }) => priority === 'core');
    for (const group of new Set([...urgent, ...groups]))
      if (mayStart(group)) group.start().forEach(start);
    if (isFirstPause && state.levels.wantsSearch) start(discoverRest(state));
    if (tasks.size === 0) return;
    const woken = new Promise<void>((resolve) => {
      wake = resolve;
    });
    await Promise.race([...tasks, woken]);
  }
}
