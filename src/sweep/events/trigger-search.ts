// Finds the simplest trigger of each new violation of a cluster, and measures how often it recurs.

import { LONE_FAULTS } from '../../../nemeses/scenario/catalog.ts';
import { hasTarget, splitName } from '../../../nemeses/scenario/targets.ts';
import { type StepFault, triggerFaults } from '../../faults/vocabulary/scenario.ts';
import { findingsOfRun, idsOfRun } from '../../run/findings/findings.ts';
import { keyOf } from '../../run/points/selection.ts';
import { EVENT_POLICY } from '../../verdict/assess/policy.ts';
import { keepGaps } from '../../verdict/assess/replacement.ts';
import { idOf } from '../../verdict/outcome.ts';
import { raceOf } from '../races/race-points.ts';
import { RaceSearch } from '../races/race-search.ts';
import { recordAttempts } from '../record-attempts.ts';
import { maySaveFaults, preventsRestart } from '../repeated-faults.ts';
import type { SweepState } from '../state.ts';
import type { FinishedRun } from '../sweep-runs.ts';
import type { SweepViolation } from '../types.ts';
import { faultsOf, isListedAs, type TriggerFacts } from '../violations.ts';
import { hasLeaderIn } from './cluster-groups.ts';
import { type Attempt, type EventFault, type EventTask, runScenarios } from './event-runs.ts';
import { plannedScenario } from './plan-events.ts';
import { faultsOfScenario, scenarioPoint } from './scenario-points.ts';
import { compareTriggers, simplerScenarios } from './simpler-triggers.ts';
import { mainFindingsOf } from './symptoms.ts';

export class TriggerSearch {
  /** By id, the searches in progress, and the attempts that began them. */
  readonly active: Map<string, Attempt> = new Map();
  readonly #state: SweepState;
  /** By plan. Several ids share these runs. */
  readonly #runs = new Map<string, Promise<FinishedRun | null>[]>();
  readonly #failed: Attempt[] = [];
  /** The failed attempts whose ids have yet to be examined. */
  readonly #queue: Attempt[] = [];
  /** The names of the runs whose rates are stored. */
  readonly #measured = new Set<string>();
  readonly #races: RaceSearch;

  constructor(state: SweepState) {
    this.#state = state;
    this.#races = new RaceSearch(state, {
      failed: this.#failed,
      active: this.active,
      attempt: (task, id) => this.#attempt(task, id),
      confirm: (known, attempt) => this.#confirm(known, attempt),
    });
  }

  /** For an invalid run with one scenario. A known id needs no further run. */
  async examine(run: FinishedRun, turn: number): Promise<void> {
    const state = this.#state;
    this.#noteFailure(run, turn);
    for (let attempt = this.#queue.shift(); attempt; attempt = this.#queue.shift()) {
      for (const id of idsOfRun(attempt.run.results)) {
        const known = state.violations.ofCluster(id);
        if (known === undefined || this.active.has(id)) continue;
        if (!known.isSimplest && !this.isNeeded(id, attempt.run)) continue;
        if (attempt.task.point.race) await this.#races.examine(id);
        else if (known.isSimplest) this.#adoptIfSimpler(known, attempt);
        else await this.#search(known, attempt).finally(() => this.active.delete(id));
      }
    }
  }

  /** An accepted id needs its trigger only if an entry depends on it, or to skip further faults. */
  isNeeded(id: string, run: FinishedRun): boolean {
    const state = this.#state;
    const main = mainFindingsOf(run.results).map(idOf);
    // The other findings have no search of their own.
    const findings = findingsOfRun(run.results).filter(
      (each) => idOf(each) === id || !main.includes(idOf(each)),
    );
    if (!state.acceptance.waives(findings)) return true;
    const kinds = (faultsOf(run) as EventFault[]).flatMap(({ point }) => faultsOfScenario(point));
    return (
      !state.violations.ofCluster(id)?.isSimplest && maySaveFaults(state, id, run.results, kinds)
    );
  }

  /** `planned` is the task of a run that this search has started. Its event may not have occurred. */
  #noteFailure(run: FinishedRun, turn: number, planned?: EventTask): void {
    const [cause] = faultsOf(run) as EventFault[];
    if (cause === undefined) return;
    const task = { ...cause, turn, workload: run.workload };
    if (!planned || keyOf(planned) !== keyOf(cause)) this.#runsOf(task).push(Promise.resolve(run));
    this.#state.ledger.settle(keyOf(cause), 'violated');
    this.#state.violations.confirm(run, [cause]);
    this.#failed.push({ task, run });
    this.#queue.push({ task, run });
  }

  #adoptIfSimpler(known: SweepViolation, { task, run }: Attempt): void {
    const [{ point }] = known.faults as [EventFault];
    const isReliable = !this.#hasPassed(task.point.scenario) && this.#missesOf(task) === 0;
    if (isReliable && compareTriggers(task.point, point) < 0)
      this.#state.violations.setTrigger(idOf(known), run, { isSimplest: true });
  }

  async #search(known: SweepViolation, first: Attempt): Promise<void> {
    const id = idOf(known);
    if (known.recurrence && this.#state.hasEnded) return;
    this.active.set(id, first);
    const simplest = await this.#simplest(id, first);
    // Before a resume, an interrupted search may have come further.
    if (compareTriggers((known.faults[0] as EventFault).point, simplest.task.point) < 0) return;
    const facts = await this.#confirm(known, simplest);
    this.#state.announce([this.#state.violations.setTrigger(id, simplest.run, facts)]);
  }

  async #attempt(task: EventTask, id: string): Promise<Attempt | null> {
    const run = (await this.#repeat(task, 1, id)).find((each) =>
      idsOfRun(each.results).includes(id),
    );
    return run ? { task, run } : null;
  }

  /** Repeats the attempt on fresh clusters. */
  async #confirm(known: SweepViolation, { task, run }: Attempt): Promise<TriggerFacts> {
    const state = this.#state;
    const id = idOf(known);
    const runs = await this.#repeat(task, EVENT_POLICY.confirmations - this.#missesOf(task), id);
    const failed = runs.filter(({ results }) =>
      findingsOfRun(results).some((each) => isListedAs(known, each)),
    );
    const recurrence = { failed: failed.length, clusters: runs.length + this.#missesOf(task) };
    const anyFault = await this.#anyFault(known, task, runs);
    // The run for which the plan was chosen would overstate its rate.
    const repeats = runs.filter((each) => each !== run);
    if (!this.#measured.has(run.name))
      recordAttempts(state.sweep.directory, run, repeats, this.#missesOf(task));
    this.#measured.add(run.name);
    return { recurrence, ...(anyFault && { anyFault }), isSimplest: !this.#state.hasEnded };
  }

  async #simplest(id: string, first: Attempt): Promise<Attempt> {
    const { sweep, ledger, runs } = this.#state;
    const best = (): Attempt =>
      this.#failed
        .filter(({ run }) => idsOfRun(run.results).includes(id))
        .reduce((a, b) => (compareTriggers(b.task.point, a.task.point) < 0 ? b : a), first);
    const applicable = ledger.points.flatMap(({ point }) =>
      point.phase === 'scenario' ? (plannedScenario(sweep.events, point.scenario) ?? []) : [],
    );
    let left = simplerScenarios(first.task, applicable, (name) => this.#hasPassed(name));
    while (left.length > 0) {
      // The usual answer is the first fault alone, on a follower or on the leader.
      const next = left.slice(0, Math.min(2, runs.jobs));
      await Promise.all(next.map((name) => this.#repeat(this.#taskOf(name, first.task), 1, id)));
      left = left
        .slice(next.length)
        .filter((scenario) => compareTriggers({ scenario }, best().task.point) < 0);
    }
    return best();
  }

  /** Set if one fault alone gave this id in every attempt, on the followers and on the leader. */
  async #anyFault(
    known: SweepViolation,
    task: EventTask,
    runs: readonly FinishedRun[],
  ): Promise<SweepViolation['anyFault']> {
    const { point } = task;
    const id = idOf(known);
    const kind = triggerFaults.find((name) => LONE_FAULTS[name].follower === point.scenario);
    const isCertain =
      runs.length >= EVENT_POLICY.confirmations &&
      runs.every((run) => idsOfRun(run.results).includes(id));
    if (kind === undefined || !isCertain || this.#hasPassedWith(kind)) return undefined;
    const onLeader = await this.#repeat(this.#taskOf(LONE_FAULTS[kind].leader, task), 1, id);
    if (onLeader.length === 0 || !onLeader.every((run) => idsOfRun(run.results).includes(id)))
      return undefined;
    return {
      kind,
      preventsRestart: [...runs, ...onLeader].every(({ results }) => preventsRestart(id, results)),
    };
  }

  /** All runs of the task. It has at least `times`, unless the sweep has ended. */
  async #repeat(task: EventTask, times: number, id: string): Promise<readonly FinishedRun[]> {
    const runs = this.#runsOf(task);
    const takesTurns = Object.values(LONE_FAULTS).some(
      ({ follower }) => follower === splitName(task.point.scenario).base,
    );
    while (runs.length < times)
      runs.push(this.#run(takesTurns ? { ...task, turn: runs.length } : task, id));
    return (await Promise.all(runs)).flatMap((run) => run ?? []);
  }

  async #run(task: EventTask, id: string): Promise<FinishedRun | null> {
    const run = await runScenarios(this.#state, 'confirm', [task]);
    if (run === null) return null;
    const isInvalid = run.results.verdict === 'invalid';
    const isFinal = isInvalid && this.#state.ledger.statusOf(keyOf(task)) !== 'violated';
    const signatures = isInvalid ? run.signatures : [id];
    this.#state.decisions.apply(keepGaps({ ...run, signatures }, EVENT_POLICY, isFinal), run);
    if (isInvalid) this.#noteFailure(run, task.turn, task);
    return run;
  }

  #runsOf(task: EventTask): Promise<FinishedRun | null>[] {
    const key = `${keyOf(task)} ${task.point.scenario} ${task.workload} ${JSON.stringify(task.point.race)}`;
    const runs = this.#runs.get(key) ?? [];
    this.#runs.set(key, runs);
    return runs;
  }

  /** It keeps the workload of the task that failed. */
  #taskOf(scenario: string, { workload }: EventTask): EventTask {
    const point = scenarioPoint(scenario, hasLeaderIn(this.#state.cluster, scenario));
    return { point, effect: 'scenario', turn: 0, workload };
  }

  #missesOf(task: EventTask): number {
    // A narrowed race has the key of the planned one, but its own runs.
    const { race } = task.point;
    if (race && race !== raceOf(this.#state.ledger.chainOf(keyOf(task))[0]?.point ?? task.point))
      return 0;
    return this.#state.decisions.earlier(keyOf(task)).retries('not-reproduced');
  }

  #hasPassed(scenario: string): boolean {
    return (this.#state.cluster?.turns[scenario] ?? 0) > 0;
  }

  #hasPassedWith(kind: StepFault): boolean {
    return Object.keys(this.#state.cluster?.turns ?? {}).some(
      (scenario) =>
        !hasTarget(scenario) &&
        this.#hasPassed(scenario) &&
        faultsOfScenario({ scenario }).includes(kind),
    );
  }
}
