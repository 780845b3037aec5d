// The first scenario of a sweep, and the run without faults. A real cluster saves that run: it serves
// without faults before its first scenario, and continues with the others if all is well.

import { findingsOfRun } from '../../run/findings/findings.ts';
import type { ScenariosSoFar } from '../../run/types.ts';
import { wasShownByScenarios } from '../../verdict/assess/attribution.ts';
import { wasOverloaded } from '../../verdict/assess/causes.ts';
import { lacksFailover } from '../../verdict/audit/failover.ts';
import type { SweepState } from '../state.ts';
import type { FinishedRun } from '../sweep-runs.ts';
import type { SweepRun } from '../types.ts';
import { type EventTask, needsFileSystem, runScenarios } from './event-runs.ts';
import type { PlannedEvents } from './plan-events.ts';
import { needsOwnCluster, scenarioPoint } from './scenario-points.ts';
import { SharedRun } from './shared-run.ts';

/**
 * The workload runs without faults for this many operations, within these limits. It must show that it
 * passes, but the rest of the sweep waits for it.
 */
const CONTROL = { operations: 200, minimumMs: 5_000, maximumMs: 15_000 };

/** A cluster that has passed its first scenario, and waits for `resume`. */
export interface FirstCluster {
  readonly run: SharedRun;
  readonly soFar: ScenariosSoFar;
  resume(next: EventTask | undefined): void;
}

/** Null if the sweep has ended, or the run without faults has failed. */
export async function runFirstScenario(
  state: SweepState,
  task: EventTask,
  events: PlannedEvents,
): Promise<FirstCluster | FinishedRun | null> {
  if (state.sweep.runtime.name === 'sim')
    return (await passesWithoutFaults(state)) ? runScenarios(state, 'explore', [task]) : null;
  state.report('starting the first cluster');
  const reserve = events.scenarios
    .map(({ name }) => ({ ...task, point: scenarioPoint(name, true) }))
    .filter((each) => !needsOwnCluster(each.point))
    .filter((each) => needsFileSystem(task, state) || !needsFileSystem(each, state));
  const run = new SharedRun(state, { tasks: [task], reserve }, controlMs(events));
  const passed = new Promise<FirstCluster>((resolve) => {
    run.next = (soFar) => new Promise((resume) => resolve({ run, soFar, resume }));
  });
  const first = await Promise.race([passed, run.finished]);
  if (first === null || 'resume' in first || state.acceptance.endsSweep(first)) return first;
  return (await passesWithoutFaults(state)) ? first : null;
}

export async function passesWithoutFaults(state: SweepState): Promise<boolean> {
  return state.acceptControl(await runControl(state));
}

/** Runs the workload without faults after all, if a run fails before any has passed its final check. */
export class LateControl {
  readonly #state: SweepState;
  /** By workload. */
  readonly #controls = new Map<string | undefined, Promise<FinishedRun | null>>();

  constructor(state: SweepState) {
    this.#state = state;
  }

  /**
   * Ends the sweep if this run failed for a reason that needs no fault. After a mistake in the final
   * reads, for example, each scenario would be repeated, and blamed.
   */
  async explains({ results, workload }: FinishedRun): Promise<boolean> {
    const state = this.#state;
    // A sweep that continues a gate with `core` has one workload, but keeps the runs of all.
    const passed = state.runs.finished.filter(({ verdict }) => verdict === 'valid');
    if (passed.some((each) => workload === undefined || each.workload === workload)) return false;
    // An accepted violation is not confirmed, so only this run shows whether it needs a fault.
    const needsFaults =
      results.verdict === 'invalid'
        ? state.sweep.stored === null &&
          wasShownByScenarios(results) &&
          !state.acceptance.accepts(findingsOfRun(results))
        : lacksFailover(results) || wasOverloaded(results);
    if (needsFaults) return false;
    if (!this.#controls.has(workload))
      this.#controls.set(workload, runControl(state, 'confirm', workload));
    const control = (await this.#controls.get(workload)) ?? null;
    if (control === null) return false;
    const { verdict, doubts } = control.results;
    const codes = results.doubts.map(({ code }) => code);
    // Any other reason may come from the load of the other clusters.
    const isSame = verdict === 'invalid' || doubts.some(({ code }) => codes.includes(code));
    return isSame && !state.acceptControl(control);
  }
}

function runControl(
  state: SweepState,
  purpose: SweepRun['purpose'] = 'control',
  workload?: string,
): Promise<FinishedRun | null> {
  const events = state.sweep.events as PlannedEvents;
  const spec = { timeLimitMs: controlMs(events), rate: events.rate, options: events.options };
  state.report('running the workload without faults');
  return state.runs.run(purpose, () => spec, { hasPlainStart: true, workload });
}

function controlMs({ rate }: PlannedEvents): number {
  const neededMs = Math.ceil(CONTROL.operations / (rate ?? CONTROL.operations)) * 1_000;
  return Math.min(CONTROL.maximumMs, Math.max(CONTROL.minimumMs, neededMs));
}
