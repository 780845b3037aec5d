// Tries the faults of one group, run after run. If a run fails and no single fault explains it, the
// following runs get half as many faults.

import { sleep } from '../base/clock.ts';
import type { PointFault } from '../faults/vocabulary/point.ts';
import type { Explored, Suspicion } from '../results/explored.ts';
import { classOf } from '../run/points/levels.ts';
import { keyOf } from '../run/points/selection.ts';
import { type FaultGroup, faultGroups } from '../run/points/types.ts';
import type { RunObserver, RunSpec } from '../run/types.ts';
import { STEP_POLICY } from '../verdict/assess/policy.ts';
import type { Decision, ExploringRun } from '../verdict/assess/types.ts';
import { assess } from '../verdict/assess.ts';
import type { Confirmer } from './confirmer.ts';
import type { GroupTurn } from './group-order.ts';
import type { Lane } from './lanes.ts';
import type { Trial } from './ledger.ts';
import { recordAttempts } from './record-attempts.ts';
import type { SweepState } from './state.ts';
import { directSuspicions, guessedSuspicions } from './suspicions.ts';
import type { FinishedRun } from './sweep-runs.ts';
import { faultsOf } from './violations.ts';

/** Bounds how many faults become suspects, or must be repeated, if one run fails. */
const FAULTS_MAX = 400;
/** Runs end now and then, so that their faults are checked and the other groups get a turn. */
const RUN_MS = { minimum: 90_000, starts: 8, inParallel: 240_000 };
/**
 * The group is given up after this many runs in a row that settle nothing. That allows for the nine
 * halvings that reduce `FAULTS_MAX` to a single fault.
 */
const FRUITLESS_MAX = 12;
/**
 * If a run has not been assessed this long after its last fault, the next one starts beside it. A
 * quick result is worth awaiting, because it can change the next run's faults.
 */
const OVERLAP_MS = 3_000;

export class GroupSweep implements GroupTurn {
  /** Whether one of its runs may still inject faults. */
  isDriving = false;
  /** Called when a run has reported its points, which may be work for another group. */
  onPoints: (() => void) | undefined;
  readonly #state: SweepState;
  readonly #confirmer: Confirmer;
  readonly #group: FaultGroup;
  /** Set if it has only a part of its group. */
  readonly #lane: Lane | undefined;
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

  get isSlow(): boolean {
    return this.#group === 'waits' || this.#group === 'delays';
  }

  get priority(): NonNullable<GroupTurn['priority']> {
    const { levels, ledger } = this.#state;
    const pending = this.#pending;
    if (pending.some((trial) => ledger.goesFirst(trial))) return 'core';
    const isNeeded = ({ key, level }: Trial): boolean =>
      levels.required.includes(level) || ledger.suspects.has(key);
    return pending.some(isNeeded) ? 'required' : 'optional';
  }

  get hasCoreLeft(): boolean {
    const { ledger } = this.#state;
    const isBeingChecked = (trial: Trial): boolean =>
      ledger.claimed.has(trial.key) && ledger.goesFirst(trial) && this.#owns(trial);
    return this.#mayRun && (this.priority === 'core' || ledger.trials.some(isBeingChecked));
  }

  #owns({ group, seen }: Trial): boolean {
    return group === this.#group && (this.#lane?.(seen) ?? true);
  }

  get #pending(): readonly Trial[] {
    const { ledger } = this.#state;
    const keys = new Set(ledger.pending(this.#group));
    return ledger.trials.filter((trial) => keys.has(trial.key) && this.#owns(trial));
  }

  /** The last test of all actions is slow, and optional faults must not push it beyond the limit. */
  get #allowedMs(): number {
    const { sweep, spareMs } = this.#state;
    const endsEarly =
      sweep.hasFootprints && sweep.runtime.name !== 'sim' && this.priority === 'optional';
    return endsEarly ? spareMs : Number.POSITIVE_INFINITY;
  }

  /** Includes the lane's own points, where they could stand in for a fault of another lane. */
  get #withheld(): readonly string[] {
    if (this.#lane === undefined) return [];
    const pending = this.#pending;
    const own = new Set(pending.map(({ key }) => key));
    const classes = new Set(
      pending.map(({ seen, effect, level }) => (level === 'core' && classOf(seen, effect)) || ''),
    );
    return this.#state.ledger.points.flatMap((seen) =>
      seen.effects.flatMap((effect) => {
        const key = keyOf({ point: seen.point, effect });
        const name = classOf(seen, effect);
        const mayStandIn = name !== null && classes.has(name) && this.#lane?.(seen);
        return own.has(key) || mayStandIn ? [] : key;
      }),
    );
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
      if (own.length > 0) void sleep(this.#state.clock, OVERLAP_MS, assessed.signal).then(release);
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
    state.provisional.withdraw(explored);
    await this.#settle(run, explored, positions);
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
      // A further run would have to learn the footprints again.
      isParallel && state.sweep.hasFootprints ? state.leftMs : 0,
      isParallel ? RUN_MS.inParallel : RUN_MS.minimum,
      RUN_MS.starts * (state.learned?.startMs ?? 0),
    );
    const kinds = [group === 'files' || group === 'first-files' ? 'files' : 'calls'] as const;
    const isRestored = state.mayRestore(state.ledger.pending(group));
    const spec = state.exploringSpec(
      { group, kinds, isRestored, faultsMax: this.#faultsMax },
      Math.min(runMs * this.#stretch, this.#allowedMs),
      this.#withheld,
    );
    if (this.priority !== 'core' || spec.exploration === undefined) return spec;
    // Otherwise the run would also try the second faults that it finds.
    const scope = { ...state.ledger.scope, levels: ['core'] as const };
    return { ...spec, exploration: { ...spec.exploration, scope } };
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
        state.provisional.update(explored);
        this.#confirmer.anticipate(explored.suspicions);
        this.onPoints?.();
        if (!explored.hasEnded) return;
        remaining = explored.suspicions;
        onEnd(explored);
      },
      isHurried: () =>
        remaining.length > 0 && remaining.every((each) => this.#confirmer.isConfirmed(each)),
    };
  }

  /** Tries the run's suspects alone, and then applies the decisions about it. */
  async #settle(
    run: FinishedRun,
    explored: Explored,
    positions: ReadonlyMap<string, number>,
  ): Promise<void> {
    const { ledger, learned } = this.#state;
    const confirmer = this.#confirmer;
    const hasFaults = Object.keys(explored.tried).length > 0;
    const symptoms = await confirmer.investigate(
      hasFaults ? directSuspicions(run.results, explored) : [],
      true,
    );
    const pending = new Set(ledger.pending(this.#group));
    const assessed: ExploringRun = {
      ...run,
      kind: 'exploration',
      explored,
      symptoms,
      begun: faultsOf(run)
        .map(keyOf)
        .filter((key) => pending.has(key)),
      hasScarceStock: learned?.scarce !== undefined,
      isLast: !this.#mayRun,
    };
    if (!this.#decide(assessed).some(({ kind }) => kind === 'find-cause')) return;
    const guesses = confirmer.settleUnanswered(run)
      ? []
      : guessedSuspicions(run.results, explored, positions);
    const unexplained = guesses.filter(({ signature }) => !symptoms.explained.has(signature));
    const guessed = await confirmer.investigate(unexplained, false);
    this.#decide({ ...assessed, guesses: guessed });
    // No fault has reproduced a violation, so the sweep may report this run itself.
    if (symptoms.explained.size + guessed.explained.size === 0) {
      const { size } = new Set([...symptoms.cleared, ...guessed.cleared]);
      recordAttempts(this.#state.sweep.directory, run, [], size);
    }
  }

  #decide(run: ExploringRun): readonly Decision[] {
    const decisions = assess(run, this.#state.decisions.earlier, STEP_POLICY);
    this.#state.decisions.apply(decisions, run);
    for (const { kind } of decisions) {
      if (kind === 'more-faults') this.#resize(2 * this.#faultsMax);
      if (kind === 'fewer-faults') this.#resize(Object.keys(run.explored.tried).length / 2);
      if (kind === 'more-time') this.#stretch *= 2;
      if (kind === 'give-up') this.#fruitless = FRUITLESS_MAX;
      if (kind === 'not-reached' || kind === 'inconclusive') this.#fruitless = 0;
    }
    return decisions;
  }

  #resize(faults: number): void {
    this.#faultsMax = Math.min(FAULTS_MAX, Math.ceil(faults));
  }
}
