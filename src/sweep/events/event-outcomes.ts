// Applies the decisions about a run of scenarios: which faults run alone, which turn is next, and
// which violations are examined.

import { stepFaultRecords } from '../../../nemeses/scenario/step-faults.ts';
import { hasTarget } from '../../../nemeses/scenario/targets.ts';
import { type PointFault, triggerOf } from '../../faults/vocabulary/point.ts';
import type { ScenarioRecord, StepFault } from '../../faults/vocabulary/scenario.ts';
import { keyOf } from '../../run/points/selection.ts';
import { afterImpossible } from '../../verdict/assess/attempts.ts';
import { EVENT_POLICY } from '../../verdict/assess/policy.ts';
import type { Decision, FaultHistory, ScenarioRun } from '../../verdict/assess/types.ts';
import { assess } from '../../verdict/assess.ts';
import type { Finding } from '../../verdict/outcome.ts';
import { idOf } from '../../verdict/outcome.ts';
import { ignoredEvents } from '../../verdict/untested/points.ts';
import { unreachedWarning } from '../../verdict/untested/scenarios.ts';
import { PARTS } from '../races/narrow-race.ts';
import { recordAttempts } from '../record-attempts.ts';
import { needsRestartAfter, preventsRestart } from '../repeated-faults.ts';
import { includesCore } from '../required-levels.ts';
import type { SweepState } from '../state.ts';
import type { FinishedRun } from '../sweep-runs.ts';
import { faultsOf } from '../violations.ts';
import { hasLeaderIn } from './cluster-groups.ts';
import type { EventFault, EventTask } from './event-runs.ts';
import { isMoment } from './gate-moments.ts';
import { repeatEachTurn } from './hidden-leader.ts';
import { isAheadOfEvents } from './plan-churn.ts';
import { Repetitions } from './repetitions.ts';
import { faultsOfScenario, needsOwnCluster } from './scenario-points.ts';
import { workloadOfTurn } from './share-scenarios.ts';
import { mainFindingsOf, symptomOf } from './symptoms.ts';
import { TriggerSearch } from './trigger-search.ts';
import { Turns, turnKeyOf } from './turns.ts';

/** Greater than any number of turns or misses. */
const RACE_RANK = 1_000;

export class EventOutcomes {
  readonly repetitions: Repetitions;
  readonly turns: Turns;
  readonly #state: SweepState;
  readonly #triggers: TriggerSearch;
  /**
   * The turns whose last run did not pass. If another fault was its likely cause, the value is the
   * run's main findings: once those are confirmed, this fault may share one more run.
   */
  readonly #alone = new Map<string, readonly Finding[]>();
  /** By turn, the shared run whose violation it is suspected of. */
  readonly #suspectedIn = new Map<string, FinishedRun>();
  /** The scenarios that continue with further turns after an accepted violation. */
  readonly #violatedTurns = new Set<string>();

  constructor(state: SweepState) {
    this.#state = state;
    this.#triggers = new TriggerSearch(state);
    this.repetitions = new Repetitions(state);
    this.turns = new Turns(state);
  }

  get #isRequested(): boolean {
    return this.#state.sweep.chosen.request.nemesis !== undefined;
  }

  /** The jobs that the searches in progress need, besides their own. */
  get reservedJobs(): number {
    const searches = [...this.#triggers.active.values()];
    return searches.filter(({ task }) => task.point.race).length * (PARTS - 1);
  }

  #missesOf(fault: EventFault): number {
    return this.#state.decisions.earlier(keyOf(fault)).retries('missed');
  }

  /** One for each turn of this fault that may begin now. */
  tasksFor({ point, effect }: EventFault): readonly EventTask[] {
    const hasMissed = this.#missesOf({ point, effect }) % 2 === 1;
    const scenario = (hasMissed ? point.fallback : undefined) ?? point.scenario;
    const fault = { point: { ...point, scenario }, effect };
    const tasks = this.turns.open(fault).map((turn) => {
      // The fallback of a moment keeps its workload.
      const workload = workloadOfTurn(this.#state.cluster?.workloads, point.scenario, turn);
      return { ...fault, turn, workload };
    });
    // If a turn has failed, the others would probably fail too, and delay its confirmation.
    const failed = this.turns
      .unfinished(fault)
      .filter((turn) => this.#hasFailed({ ...fault, turn }));
    return failed.length === 0 ? tasks : tasks.filter(({ turn }) => failed.includes(turn));
  }

  #hasFailed(task: EventTask): boolean {
    return this.#alone.has(turnKeyOf(task));
  }

  /** Whether an earlier result requires this task to be the only one of its run. */
  runsAlone(task: EventTask): boolean {
    const findings = this.#alone.get(turnKeyOf(task)) ?? [];
    const isExplained =
      findings.length > 0 && findings.every((each) => this.#state.violations.explains(each));
    const isApart = this.#hasFailed(task) && !isExplained;
    return isApart || this.#state.overloads.needsHost(task) || this.#willFail(task);
  }

  /** The other tasks of its run would have to be repeated. */
  #willFail(task: EventTask): boolean {
    return this.#state.violations.all.some(
      ({ anyFault }) => anyFault && kindsOf(task).includes(anyFault.kind),
    );
  }

  /** Whether the runs in progress may make this task needless. */
  isPremature(task: EventTask): boolean {
    const kinds = [...this.#triggers.active].flatMap(([id, first]) =>
      !first.task.point.race && preventsRestart(id, first.run.results) ? kindsOf(first.task) : [],
    );
    return (
      this.repetitions.isPremature(task) ||
      kinds.some((kind) => stepFaultRecords[kind].stops && needsRestartAfter(kind, task))
    );
  }

  /** The likely causes of violations come first, and repetitions last. Races come after `core`. */
  rankOf(task: EventTask): number {
    if (this.#state.decisions.likelyCauses.has(keyOf(task)) && !this.#repeatsRace(task)) return -1;
    // The other races wait for the surveys. One that has shared a failed run rarely finds another bug.
    if (this.#state.ledger.isSurvey(task.point.id)) return RACE_RANK - 1;
    if (task.point.phase === 'race')
      return RACE_RANK + this.#missesOf(task) + Number(this.#hasFailed(task));
    if (task.point.phase !== 'scenario') return this.#missesOf(task);
    if (isAheadOfEvents(task.point.scenario, this.#state)) return RACE_RANK - 2;
    return this.turns.areParallel(task) ? 0 : task.turn;
  }

  /** Whether this race was the likely cause only of findings that are known, or are being confirmed. */
  #repeatsRace(task: EventTask): boolean {
    if (task.point.phase !== 'race') return false;
    const { decisions, ledger, violations } = this.#state;
    const findingsOf = (key: string): readonly Finding[] => decisions.likelyCauses.get(key) ?? [];
    const running = [...ledger.claimed].flatMap(findingsOf).map(idOf);
    return findingsOf(keyOf(task)).every(
      (each) => violations.explains(each) || running.includes(idOf(each)),
    );
  }

  async settle(run: FinishedRun, tasks: readonly EventTask[]): Promise<void> {
    const state = this.#state;
    this.#noteAttempt(run, tasks);
    await repeatEachTurn(state, run, tasks);
    const described = this.#describe(run, tasks);
    const assessed = assess(described, this.#historyOf(run, tasks), EVENT_POLICY);
    const decisions = assessed
      .map((each) => (state.acceptance.endsSweep(run) ? each : withFurtherTurns(each, described)))
      .map((each) => this.#withLateSkip(each, tasks));
    state.decisions.apply(decisions, run);
    for (const [index, task] of tasks.entries())
      for (const decision of decisions)
        if ('fault' in decision && decision.fault === keyOf(task))
          this.#schedule(decision, task, run, index);
    for (const each of decisions)
      if (each.kind === 'pass' && this.#violatedTurns.has(each.fault))
        state.ledger.settle(each.fault, 'violated');
    const violated = assessed.flatMap((each) => (each.kind === 'violated' ? each.fault : []));
    const cause = faultsOf(run).find((fault) => violated.includes(keyOf(fault)));
    if (cause === undefined) return;
    this.#keepLimit(cause, described);
    const goesOn = state.ledger.statusOf(keyOf(cause)) !== 'violated';
    if (goesOn) this.#violatedTurns.add(keyOf(cause));
    if (goesOn || tasks.length > 1 || state.acceptance.endsSweep(run))
      state.violations.attribute(run, cause);
    else await this.#triggers.examine(run, (tasks[0] as EventTask).turn);
  }

  /** Only a scenario's last turn skips it, because another turn may have failed, and need a repetition. */
  #withLateSkip(decision: Decision, tasks: readonly EventTask[]): Decision {
    if (decision.kind !== 'skip' && decision.kind !== 'pass' && decision.kind !== 'unmet')
      return decision;
    const { fault } = decision;
    const task = tasks.find((each) => keyOf(each) === fault);
    if (task === undefined || !this.turns.areParallel(task)) return decision;
    if (decision.kind === 'skip' && this.#hasMoreTurns(task)) {
      this.turns.skip(task, decision.text);
      return { kind: 'retry', fault, cause: 'next-turn' };
    }
    const text = this.turns.whySkipped(task);
    return text === undefined ? decision : { kind: 'skip', fault, text };
  }

  #hasMoreTurns(task: EventTask): boolean {
    return this.turns.unfinished(task).some((turn) => turn !== task.turn);
  }

  /**
   * Parallel turns must not use up each other's attempts: neither those to reproduce a suspected
   * turn, nor the repetition of one that failed on an overloaded host.
   */
  #historyOf(run: FinishedRun, tasks: readonly EventTask[]): FaultHistory {
    return (fault) => {
      const earlier = this.#state.decisions.earlier(fault);
      const task = tasks.find((each) => keyOf(each) === fault);
      if (task === undefined || !this.turns.areParallel(task)) return earlier;
      const isDue = this.#state.overloads.failedFirstIn(run, task);
      return {
        ...earlier,
        isLikelyCause: earlier.isLikelyCause && this.#suspectedIn.has(turnKeyOf(task)),
        retries: (cause) => (isDue && cause === 'inconclusive' ? 0 : earlier.retries(cause)),
      };
    };
  }

  /** If the likely cause passes alone, the sweep reports the shared run, which then needs this rate. */
  #noteAttempt(run: FinishedRun, [task, ...others]: readonly EventTask[]): void {
    const shared = task && others.length === 0 && this.#suspectedIn.get(turnKeyOf(task));
    if (shared) recordAttempts(this.#state.sweep.directory, shared, [run]);
  }

  /** A violated scenario is still not reached, if it lacked a premise or a target. */
  #keepLimit(cause: PointFault, { planned, results }: ScenarioRun): void {
    const index = planned.findIndex(({ fault }) => fault === keyOf(cause));
    const record = results.scenarios?.[index];
    const why = record?.outcome === 'impossible' ? record.reason : planned[index]?.unreached;
    if (why !== undefined && cause.point.phase === 'scenario')
      this.#state.warnings.add(unreachedWarning(cause.point.scenario, why));
  }

  /** For a fault whose cluster could not be started. */
  skip(task: EventTask, reason: string): void {
    this.#state.decisions.apply([afterImpossible(keyOf(task), reason, this.#isRequested)]);
  }

  #describe(run: FinishedRun, tasks: readonly EventTask[]): ScenarioRun {
    const state = this.#state;
    const { cluster } = state;
    return {
      ...run,
      kind: 'scenarios',
      skipsConfirmation: this.#skipsConfirmation(run),
      learnsEvents: includesCore(state.sweep.selection),
      planned: tasks.map((task, index) => ({
        fault: keyOf(task),
        isPlain: task.point.phase === 'scenario',
        isAtMoment: isMoment(task.point),
        unreached: this.turns.whyUnreached(task, run.results.scenarios?.[index]),
        hasMoreTurns: this.#hasMoreTurns(task),
        expectsLeader: hasLeaderIn(cluster, task.point.scenario),
      })),
      injected: faultsOf(run).map(keyOf),
      topology: cluster?.topology,
      isRequested: this.#isRequested,
    };
  }

  #skipsConfirmation(run: FinishedRun): boolean {
    const ids = mainFindingsOf(run.results).map(idOf);
    const isWaived = ids.length > 0 && ids.every((id) => !this.#triggers.isNeeded(id, run));
    return isWaived || this.#state.acceptance.endsSweep(run);
  }

  #schedule(decision: Decision, task: EventTask, run: FinishedRun, index: number): void {
    const step = decision.kind === 'retry' ? decision.cause : decision.kind;
    if (step === 'pass' || step === 'next-turn' || step === 'unmet')
      this.#finishTurn(task, run.results.scenarios?.[index] as ScenarioRecord, run.name);
    if (step === 'next-turn') this.repetitions.propose(task);
    if (step === 'try-alone' || step === 'inconclusive') this.#setApart(decision, task, run);
    if (step === 'skip') this.#learnFromSkip(task);
    if (decision.kind === 'try-alone' && decision.isLikelyCause) this.#noteLikelyCause(task, run);
  }

  #setApart(decision: Decision, task: EventTask, { results }: FinishedRun): void {
    const key = turnKeyOf(task);
    const isBystander =
      decision.kind === 'try-alone' && !decision.isLikelyCause && !this.#alone.has(key);
    this.#alone.set(key, isBystander ? mainFindingsOf(results) : []);
  }

  #finishTurn(task: EventTask, record: ScenarioRecord, run: string): void {
    this.#alone.delete(turnKeyOf(task));
    for (const warning of ignoredEvents(record)) this.#state.warnings.note(warning);
    if (task.point.phase === 'scenario') this.turns.finish(task, record, run);
  }

  #learnFromSkip({ point }: EventTask): void {
    const state = this.#state;
    const isOfPower =
      point.phase === 'scenario' &&
      !hasTarget(point.scenario) &&
      !needsOwnCluster(point) &&
      faultsOfScenario(point).includes('power') &&
      // A stall misses a server that writes, but does not sync in time.
      !faultsOfScenario(point).includes('stall-disk');
    if (isOfPower && state.cluster) state.cluster = { ...state.cluster, storesNothing: true };
  }

  #noteLikelyCause(task: EventTask, run: FinishedRun): void {
    const state = this.#state;
    const { results } = run;
    const findings = mainFindingsOf(results);
    state.decisions.likelyCauses.set(keyOf(task), findings);
    this.#suspectedIn.set(turnKeyOf(task), run);
    const fresh = findings.find((each) => !state.violations.explains(each));
    if (fresh && !this.#skipsConfirmation(run) && !state.violations.precedesFaults(fresh, run))
      state.announceSuspect(
        `${symptomOf(fresh, results)} in ${run.name}; to try alone:`,
        keyOf(task),
      );
  }
}

/** Each turn of the gate targets another node, so an accepted violation in one does not end them. */
function withFurtherTurns(decision: Decision, run: ScenarioRun): Decision {
  if (decision.kind !== 'violated' || !run.skipsConfirmation || run.learnsEvents) return decision;
  const { fault } = decision;
  const goesOn = run.planned.some((each) => each.fault === fault && each.hasMoreTurns);
  return goesOn ? { kind: 'retry', fault, cause: 'next-turn' } : decision;
}

function kindsOf({ point, effect }: EventFault): readonly StepFault[] {
  return faultsOfScenario(point).concat(triggerOf(effect)?.inject ?? []);
}
