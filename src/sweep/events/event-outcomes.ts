// Settles scenarios and faults at events by the results of their runs. If a run with several fails,
// each is tried alone.

import { type ScenarioRecord, splitEvent } from '../../faults/vocabulary/scenario.ts';
import { keyOf } from '../../run/points/selection.ts';
import type { RunResults } from '../../run/types.ts';
import { sweepGap } from '../../verdict/assess/gaps.ts';
import type { SweepState } from '../state.ts';
import { type FinishedRun, wasOverloaded } from '../sweep-runs.ts';
import { whyInconclusive } from '../unanswered.ts';
import { faultsOf } from '../violations.ts';
import { type EventFault, type EventTask, runScenarios } from './event-runs.ts';
import { hasOnlyTestedLess, noteOutages } from './outages.ts';
import { faultsOfScenario, needsOwnCluster } from './scenario-points.ts';
import { mainViolationOf } from './symptoms.ts';

/** Each scenario runs on this many clusters, or without roles once for each node. */
const TURNS = 2;
/** A violation's faults are repeated until they have had this many fresh clusters. */
const CLUSTERS = 3;
/** A fault is given up after this many runs that missed its event, or were inconclusive. */
const FAILURES_MAX = 2;
const NO_LEADER =
  'no single node reported that it leads, so the faults had arbitrary targets; check `status`';
const SUSPECT_MISSED = 'a run with this fault did not pass, and its event did not recur';
/** A moment may depend on chance, and one that is not reached makes the sweep `unknown`. */
const MOMENT_MISSES_MAX = 8;

interface Progress {
  misses: number;
  doubts: number;
  /** Set once it was part of a run that was not valid. */
  isSuspect: boolean;
  /** The violation that began while it was in progress. */
  signature?: string;
  /** The runs that it has passed alone since then. */
  acquittals: number;
}

export class EventOutcomes {
  readonly #state: SweepState;
  readonly #progress = new Map<string, Progress>();

  constructor(state: SweepState) {
    this.#state = state;
  }

  #progressOf(fault: EventFault): Progress {
    const progress = this.#progress.get(keyOf(fault)) ?? {
      misses: 0,
      doubts: 0,
      isSuspect: false,
      acquittals: 0,
    };
    this.#progress.set(keyOf(fault), progress);
    return progress;
  }

  taskFor({ point, effect }: EventFault): EventTask {
    const hasMissed = this.#progressOf({ point, effect }).misses % 2 === 1;
    const scenario = (hasMissed ? point.fallback : undefined) ?? point.scenario;
    const turn = point.turn ?? this.#state.cluster?.turns[scenario] ?? 0;
    return { point: { ...point, scenario }, effect, turn };
  }

  isSuspect(task: EventTask): boolean {
    return this.#progressOf(task).isSuspect;
  }

  /** The likely causes of violations come first, and repetitions last. */
  rankOf(task: EventTask): number {
    const { signature, misses } = this.#progressOf(task);
    if (signature !== undefined) return -1;
    return task.point.phase === 'scenario' ? task.turn : misses;
  }

  async assess(run: FinishedRun, tasks: readonly EventTask[]): Promise<void> {
    const { verdict, scenarios: records = [] } = run.results;
    const [first] = tasks as [EventTask];
    // Neither a missed event nor the end of an optional level may clear these faults.
    if (verdict === 'unknown' && !hasOnlyTestedLess(run) && !wasOverloaded(run.results))
      for (const fault of faultsOf(run)) this.#state.ledger.suspect(keyOf(fault));
    if (verdict === 'valid' && records.length > 0) {
      for (const [index, record] of records.entries())
        this.#record(tasks[index] as EventTask, record, run);
    } else if (records.length > 1) this.#suspectAll(run, tasks.slice(0, records.length));
    else if (verdict === 'invalid' && tasks.length > 1) this.#suspectAll(run, [first]);
    else if (verdict === 'invalid' && records.length > 0) await this.#confirm(run, first);
    else if (verdict === 'invalid')
      this.#doubt(first, run, `a check failed before the scenario began (${run.name})`);
    else if (records[0] && records[0].outcome !== 'performed' && hasOnlyTestedLess(run))
      this.#record(first, records[0], run);
    else this.#doubt(first, run);
  }

  #record(task: EventTask, record: ScenarioRecord, run: FinishedRun): void {
    if (!record.hasLeader && this.#state.cluster?.hasLeader)
      this.#doubt(task, run, `${NO_LEADER} (${run.name})`);
    else if (record.outcome === 'performed') this.#pass(task, record);
    else if (record.outcome === 'missed') this.#miss(task);
    else if (record.outcome === 'impossible') this.skip(task, record.reason ?? '');
    else this.#doubt(task, run);
  }

  #pass(task: EventTask, { events, lacksFailover, hasMoreEvents }: ScenarioRecord): void {
    const state = this.#state;
    const { cluster, notes, violations, sweep } = state;
    const { scenario, phase } = task.point;
    const progress = this.#progressOf(task);
    const isOpen = progress.signature !== undefined && !violations.explains(progress.signature);
    if (isOpen && ++progress.acquittals < CLUSTERS) return;
    progress.isSuspect = false;
    if (lacksFailover) notes.add(`no new leader served during the scenario ${scenario}`);
    if (hasMoreEvents)
      notes.add(
        'the nodes have too many different log lines or file names, so some events were ignored',
      );
    if (phase === 'scenario' && cluster !== undefined) {
      const { sightings, turns, hasLeader } = cluster;
      state.cluster = {
        ...cluster,
        isLearned: false,
        turns: { ...turns, [scenario]: task.turn + 1 },
        sightings: sightings && {
          ...sightings,
          [scenario]: [...(sightings[scenario] ?? []), events],
        },
      };
      if (task.turn + 1 < Math.max(TURNS, hasLeader ? 0 : sweep.planned.spec.nodes)) return;
    }
    state.ledger.settle(keyOf(task), 'passed');
  }

  #miss(task: EventTask): void {
    const isMoment = splitEvent(task.point.event ?? '')[0] === 'moment';
    if (++this.#progressOf(task).misses < (isMoment ? MOMENT_MISSES_MAX : FAILURES_MAX)) return;
    const state = this.#state;
    if (state.ledger.suspects.has(keyOf(task)))
      state.noteInconclusive(keyOf(task), [sweepGap(SUSPECT_MISSED)]);
    else state.ledger.settle(keyOf(task), 'not-reached');
  }

  /** A fault that the user has requested must not be left out. */
  skip(task: EventTask, reason: string): void {
    const state = this.#state;
    const { point } = task;
    if (state.sweep.chosen.request.nemesis !== undefined) {
      state.noteInconclusive(keyOf(task), [sweepGap(reason)]);
      return;
    }
    const isOfPower =
      point.phase === 'scenario' &&
      !needsOwnCluster(point) &&
      faultsOfScenario(point).includes('power');
    if (isOfPower && state.cluster) state.cluster = { ...state.cluster, storesNothing: true };
    state.notes.add(`not tested: ${state.ledger.labels.faults(task)}: ${reason}`);
    state.ledger.settle(keyOf(task), 'skipped');
  }

  #doubt(task: EventTask, run: FinishedRun, why?: string): void {
    const progress = this.#progressOf(task);
    progress.isSuspect = true;
    if (++progress.doubts < FAILURES_MAX) noteOutages(this.#state, run);
    else this.#state.noteInconclusive(keyOf(task), why ? [sweepGap(why)] : whyInconclusive(run));
  }

  #suspectAll(run: FinishedRun, tasks: readonly EventTask[]): void {
    const state = this.#state;
    for (const task of tasks) this.#progressOf(task).isSuspect = true;
    noteOutages(state, run);
    const violation = mainViolationOf(run.results);
    const likeliest = tasks.at(scenarioOfViolation(run.results));
    if (violation === undefined || likeliest === undefined) return;
    this.#progressOf(likeliest).signature = violation.signature;
    if (!state.violations.explains(violation.signature))
      state.announceSuspect(violation.signature, keyOf(likeliest));
  }

  async #confirm(run: FinishedRun, task: EventTask): Promise<void> {
    const state = this.#state;
    // Without its event, the scenario alone is the cause.
    const [cause = task] = faultsOf(run) as readonly EventFault[];
    if (keyOf(cause) !== keyOf(task)) this.#miss(task);
    state.ledger.settle(keyOf(cause), 'violated');
    const [violation] = state.violations.confirm(run, [cause]);
    if (violation === undefined) return;
    const recurrence = { failed: 1, clusters: 1 + this.#progressOf(cause).acquittals };
    const repetitions = Array.from({ length: CLUSTERS - recurrence.clusters }, () =>
      runScenarios(state, 'confirm', [{ ...cause, turn: task.turn }]),
    );
    for (const again of await Promise.all(repetitions)) {
      if (again !== null) recurrence.clusters++;
      if (again?.results.verdict === 'invalid') recurrence.failed++;
    }
    state.announce(state.violations.noteRecurrence(violation, recurrence));
  }
}

/** The position of the scenario in which the first anomaly ended; -1 for the last one. */
function scenarioOfViolation({ checkers, scenarios = [] }: RunResults): number {
  const anomalies = Object.values(checkers).flatMap((result) =>
    result.verdict === 'invalid' ? result.anomalies : [],
  );
  const end = scenarios.at(-1)?.until ?? 0;
  // A loss that only a final read shows is nearer to its write.
  const first = Math.min(
    ...anomalies.flatMap(({ ops }) => ops.findLast((index) => index < end) ?? []),
  );
  return scenarios.findIndex(({ until }) => first < until);
}
