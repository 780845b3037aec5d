// Tries the faults of one group, run after run. If a run fails and no single fault explains it, the
// following runs get half as many faults.

import { createRealClock, sleep } from '../base/clock.ts';
import type { PointFault } from '../faults/vocabulary/point.ts';
import { keyOf } from '../run/points/selection.ts';
import {
  type Explored,
  type FaultGroup,
  faultGroups,
  type Suspicion,
} from '../run/points/types.ts';
import { violationsOf } from '../run/signature.ts';
import type { Doubt, RunObserver, RunResults, RunSpec } from '../run/types.ts';
import { gapOfRun, sweepGap } from '../verdict/assess/gaps.ts';
import type { Confirmer } from './confirmer.ts';
import type { Lane } from './lanes.ts';
import type { Trial } from './ledger.ts';
import type { SweepState } from './state.ts';
import { directSuspicions, guessedSuspicions } from './suspicions.ts';
import { type FinishedRun, wasOverloaded } from './sweep-runs.ts';
import { whyInconclusive } from './unanswered.ts';
import { faultsOf } from './violations.ts';

const FAULTS_MAX = 400;
/** Runs end now and then, so that their faults are checked and the other groups get a turn. */
const RUN_MS = { minimum: 90_000, starts: 8, inParallel: 240_000 };
/** The group is given up after this many runs in a row that settle nothing. */
const FRUITLESS_MAX = 12;
/** If a run has not been assessed this long after its last fault, the next one starts beside it. */
const OVERLAP_MS = 3_000;
const SUSPECT_MISSED = 'a check did not pass after it, but a fresh cluster did not reach its point';

export class GroupSweep {
  /** Whether one of its runs may still inject faults. */
  isDriving = false;
  readonly #state: SweepState;
  readonly #confirmer: Confirmer;
  readonly #group: FaultGroup;
  /** Set if it has only a part of its group. */
  readonly #lane: Lane | undefined;
  /** The faults that had no effect in a run without any other. */
  readonly #withdrawn = new Set<string>();
  #faultsMax = FAULTS_MAX;
  #fruitless = 0;
  /** Grows if a run was too short to reach or give up any point. */
  #stretch = 1;

  constructor(state: SweepState, confirmer: Confirmer, group: FaultGroup, lane?: Lane) {
    this.#lane = lane;
    this.#state = state;
    this.#confirmer = confirmer;
    this.#group = group;
  }

  get #mayRun(): boolean {
    return !this.#state.isLate && !this.#state.signal.aborted && this.#fruitless < FRUITLESS_MAX;
  }

  get hasWork(): boolean {
    return this.#mayRun && this.#pending.length > 0 && this.#allowedMs > 0;
  }

  get #pending(): readonly Trial[] {
    const { ledger } = this.#state;
    const keys = new Set(ledger.pending(this.#group));
    return ledger.trials.filter(({ key, seen }) => keys.has(key) && (this.#lane?.(seen) ?? true));
  }

  /** The last test of all actions is slow, and optional faults must not push it beyond the limit. */
  get #allowedMs(): number {
    const { sweep, levels, ledger, spareMs } = this.#state;
    const isOptional = ({ key, level }: Trial): boolean =>
      !levels.required.includes(level) && !ledger.suspects.has(key);
    const endsEarly =
      sweep.hasFootprints && sweep.runtime.name !== 'sim' && this.#pending.every(isOptional);
    return endsEarly ? spareMs : Number.POSITIVE_INFINITY;
  }

  /** Includes the lane's own points, where they could stand in for a fault of another lane. */
  get #withheld(): readonly string[] {
    if (this.#lane === undefined) return [];
    const own = new Set(this.#pending.map(({ key }) => key));
    return this.#state.ledger.points
      .flatMap(({ point, effects }) => effects.map((effect) => keyOf({ point, effect })))
      .filter((key) => !own.has(key));
  }

  /** Starts a run. The promises resolve when the next one may start, and when it has been assessed. */
  start(): readonly Promise<unknown>[] {
    const { claimed } = this.#state.ledger;
    const assessed = new AbortController();
    let own: readonly string[] = [];
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => {
      release = resolve;
    }).then(() => {
      this.isDriving = false;
    });
    const onEnd = ({ tried }: Explored): void => {
      if (this.#state.jobs === 1 || own.length > 0) return;
      own = Object.values(tried);
      for (const key of own) claimed.add(key);
      if (own.length > 0) void sleep(createRealClock(), OVERLAP_MS, assessed.signal).then(release);
    };
    this.isDriving = true;
    const running = this.#run(onEnd).finally(() => {
      for (const key of own) claimed.delete(key);
      assessed.abort();
      release();
    });
    return [released, running];
  }

  async #run(onEnd: (explored: Explored) => void): Promise<void> {
    const state = this.#state;
    const positions = new Map<string, number>();
    const observer = this.#observer(positions, onEnd);
    const run = await state.runs.run('explore', () => this.#spec(), { observer });
    const explored = run?.results.explored;
    this.#fruitless++;
    if (run === null || explored === undefined) return;
    await this.#assess(run, explored, positions);
    const keys = [...Object.values(explored.tried), ...explored.missed];
    if (keys.some((key) => state.ledger.statusOf(key) !== undefined)) this.#fruitless = 0;
    state.save();
  }

  #spec(): Partial<RunSpec> | null {
    if (!this.hasWork) return null;
    const state = this.#state;
    const group = this.#group;
    // With enough clusters, no group or confirmation waits for the end of this run.
    const busy = faultGroups.filter((each) => state.ledger.pending(each).length > 0);
    const isParallel = state.jobs > busy.length && state.sweep.isApplication;
    const runMs = Math.max(
      isParallel ? RUN_MS.inParallel : RUN_MS.minimum,
      RUN_MS.starts * (state.learned?.startMs ?? 0),
    );
    const kinds = [group === 'files' || group === 'first-files' ? 'files' : 'calls'] as const;
    const isRestored = state.mayRestore(state.ledger.pending(group));
    return state.exploringSpec(
      { group, kinds, isRestored, faultsMax: this.#faultsMax },
      Math.min(runMs * this.#stretch, this.#allowedMs),
      this.#withheld,
    );
  }

  #observer(positions: Map<string, number>, onEnd: (explored: Explored) => void): RunObserver {
    const state = this.#state;
    let events = 0;
    let remaining: readonly Suspicion[] = [];
    return {
      op: ({ index }) => {
        events = index;
      },
      faultInjected: ({ id }, resolved) => {
        positions.set(id, events);
        state.noteInjected(resolved as unknown as PointFault);
      },
      explored: (explored) => {
        state.ledger.add(explored);
        this.#confirmer.anticipate(explored.suspicions);
        if (!explored.hasEnded) return;
        remaining = explored.suspicions;
        onEnd(explored);
      },
      isHurried: () =>
        remaining.length > 0 && remaining.every((each) => this.#confirmer.isConfirmed(each)),
    };
  }

  async #assess(
    run: FinishedRun,
    explored: Explored,
    positions: ReadonlyMap<string, number>,
  ): Promise<void> {
    const { results } = run;
    const tried = Object.values(explored.tried);
    if (tried.length === 0) return this.#assessEmpty(run, explored);
    const direct = await this.#confirmer.investigate(directSuspicions(results, explored), true);
    const likeliest = direct.open.flatMap(({ faults }) => faults.slice(0, 1));
    for (const key of await this.#uncleared(likeliest)) this.#state.ledger.suspect(key);
    const signatures = violationsOf(results).map(({ signature }) => signature);
    const isExplained = signatures.every((signature) => direct.explained.has(signature));
    const isCutShort = results.doubts.some(wasCutShort);
    if (isCutShort && (direct.open.length > 0 || direct.explained.size === 0)) {
      if (isExplained && wasFullyChecked(results)) this.#passBefore(direct.open, explored);
      // Otherwise an optional level would be dropped together with its failure.
      if (results.doubts.some(isOutage) && !wasOverloaded(results))
        this.#state.ledger.suspect(tried.at(-1) as string);
      return;
    }
    if (isExplained && wasFullyChecked(results)) {
      const retried = await this.#uncleared(direct.open.flatMap(({ faults }) => faults));
      if (tried.length === 1) this.#giveUpSuspect(run, retried);
      const passed = tried.filter((key) => ![...explored.hidden, ...retried].includes(key));
      for (const key of passed) this.#state.ledger.settle(key, 'passed');
      return this.#resize(passed.length > 0 ? 2 * this.#faultsMax : tried.length / 2);
    }
    // The stock also ran out without faults, so no fault is a suspect.
    if (this.#state.learned?.scarce !== undefined && wasSoldOut(results))
      return this.#narrow(run, tried);
    if (!(isExplained && signatures.length > 0) && !this.#confirmer.settleUnanswered(run)) {
      const guesses = guessedSuspicions(results, explored, positions);
      const unexplained = guesses.filter(({ signature }) => !direct.explained.has(signature));
      await this.#confirmer.investigate(unexplained, false);
    }
    // The other faults of this run are tried again, because one failure may hide another.
    if (!tried.some((key) => this.#state.ledger.statusOf(key))) return this.#narrow(run, tried);
    this.#passCleared(explored);
  }

  /** The run did not wait for some effects, so only the faults before all suspects have passed. */
  #passBefore(open: readonly Suspicion[], { tried, hidden }: Explored): void {
    const keys = Object.values(tried);
    const first = keys.findIndex((key) => open.some(({ faults }) => faults.includes(key)));
    for (const key of keys.slice(0, Math.max(0, first)))
      if (!hidden.includes(key)) this.#state.ledger.settle(key, 'passed');
  }

  /** Only if a later fault explains the run's failure. */
  #passCleared({ tried, cleared = [] }: Explored): void {
    const { ledger } = this.#state;
    if (!Object.values(tried).some((key) => !cleared.includes(key) && ledger.statusOf(key))) return;
    for (const key of cleared) ledger.settle(key, 'passed');
  }

  /** A smaller run is not possible. A sweep that has ended leaves the fault to its resumption. */
  #giveUpSuspect({ name }: FinishedRun, [key]: readonly string[]): void {
    if (key === undefined || !this.#mayRun || this.#state.ledger.statusOf(key)) return;
    this.#state.noteInconclusive(key, [sweepGap(`${SUSPECT_MISSED} (${name})`)]);
  }

  async #uncleared(keys: readonly string[]): Promise<readonly string[]> {
    const cleared = await Promise.all(keys.map((key) => this.#confirmer.isCleared(key)));
    return keys.filter((_, index) => !cleared[index]);
  }

  /** Other faults may use up what a point needs, so only a run without any gives it up. */
  #assessEmpty({ name, results }: FinishedRun, { missed, isComplete }: Explored): void {
    const state = this.#state;
    if (results.doubts.some(wasCutShort)) return;
    if (results.phasesNs.main === undefined) {
      state.gaps.add(...whyInconclusive({ name, results }));
      this.#fruitless = FRUITLESS_MAX;
      return;
    }
    this.#noteUnexplained({ name, results });
    if (wasOverloaded(results)) return;
    const unreached = [...missed, ...this.#withdrawnAgain({ name, results })];
    for (const key of unreached.filter((each) => !state.ledger.statusOf(each))) {
      if (state.ledger.suspects.has(key))
        state.noteInconclusive(key, [sweepGap(`${SUSPECT_MISSED} (${name})`)]);
      else state.ledger.settle(key, 'not-reached');
      this.#fruitless = 0;
    }
    if (!isComplete) this.#stretch *= 2;
  }

  /** Takes a run that tried nothing. A fault that twice had no effect is impossible at its point. */
  #withdrawnAgain(run: FinishedRun): readonly string[] {
    if (!this.#mayRun || run.results.verdict !== 'valid') return [];
    const pending = this.#state.ledger.pending(this.#group);
    const keys = faultsOf(run)
      .map(keyOf)
      .filter((key) => pending.includes(key));
    const repeated = keys.filter((key) => this.#withdrawn.has(key));
    for (const key of keys) this.#withdrawn.add(key);
    return repeated;
  }

  #narrow(run: FinishedRun, tried: readonly string[]): void {
    const { verdict } = run.results;
    const [only, ...others] = tried;
    this.#resize(tried.length / 2);
    if (only === undefined || others.length > 0 || wasOverloaded(run.results))
      this.#noteUnexplained(run);
    else if (verdict === 'invalid') this.#state.ledger.settle(only, 'violated');
    else this.#state.noteInconclusive(only, whyInconclusive(run));
  }

  /** Smaller runs cure a lack of stock or of processor time, but they do not explain an outage. */
  #noteUnexplained({ name, results }: FinishedRun): void {
    for (const { code, text, causes = [] } of results.verdict === 'unknown' ? results.doubts : []) {
      const isOfSize =
        (code === 'checker-undecided' && !causes.includes('observation-failed')) ||
        causes.includes('all-refused') ||
        wasOverloaded(results);
      if (isOfSize && !causes.includes('untraced'))
        this.#state.notes.add(`${name} was inconclusive, so it does not count: ${text}`);
      else {
        this.#state.gaps.add(gapOfRun(name, { code, text, causes }));
        this.#state.checkers.noteUnexplained({ name, results });
      }
    }
  }

  #resize(faults: number): void {
    this.#faultsMax = Math.min(FAULTS_MAX, Math.ceil(faults));
  }
}

function wasSoldOut({ verdict, doubts }: RunResults): boolean {
  return verdict === 'unknown' && doubts.every(({ causes }) => causes?.includes('all-refused'));
}

function wasCutShort({ causes }: Doubt): boolean {
  return causes?.includes('cut-short') === true;
}

function isOutage(doubt: Doubt): boolean {
  const { code, causes = [] } = doubt;
  if (causes.includes('observation-failed')) return true;
  return code === 'no-recovery' && !wasCutShort(doubt) && !causes.includes('all-refused');
}

function wasFullyChecked({ doubts, faults }: RunResults): boolean {
  return (
    doubts.every((each) => wasCutShort(each) || each.causes?.includes('unconfirmed')) &&
    faults.every(({ recovery }) => recovery?.outcome !== 'not-recovered')
  );
}
