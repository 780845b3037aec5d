// Decides which levels a sweep runs, and gives each its result.

import { count } from '../base/text.ts';
import { accidentalEffects } from '../faults/vocabulary/call-faults.ts';
import { splitEvent } from '../faults/vocabulary/scenario.ts';
import { BASIC_EFFECTS } from '../run/points/levels.ts';
import {
  ordinaryLevels,
  type PointSelection,
  type SweepLevel,
  sweepLevels,
} from '../run/points/types.ts';
import { type Ledger, type Trial, wasInjected } from './ledger.ts';
import { requiredLevels } from './required-levels.ts';
import type { LevelResult } from './types.ts';

/** Estimates are rough, and an optional level that does not finish costs only time. */
const OPTIMISM = 1.5;

export class LevelPlan {
  readonly required: readonly SweepLevel[];
  /** The levels whose points need a search of their own, which has not been completed. */
  unsearched: readonly SweepLevel[] = [];
  readonly #ledger: Ledger;
  readonly #isBegun: (trial: Trial) => boolean;
  readonly #named: readonly SweepLevel[] | undefined;
  /** `--points calls` asks for all of their faults, so no estimate leaves out a level. */
  readonly triesAll: boolean;
  readonly #estimateMs: (trials: readonly Trial[]) => number;

  constructor(
    ledger: Ledger,
    selection: PointSelection,
    estimateMs: (trials: readonly Trial[]) => number,
    isBegun: (trial: Trial) => boolean,
  ) {
    this.#isBegun = isBegun;
    this.#ledger = ledger;
    this.#named = selection.levels;
    this.triesAll = !selection.levels && selection.points?.includes('calls') === true;
    this.#estimateMs = estimateMs;
    this.required = requiredLevels(selection, ledger.settings);
    this.dropOptional();
  }

  get lacksRequiredPoints(): boolean {
    return this.unsearched.some((level) => this.required.includes(level));
  }

  get wantsSearch(): boolean {
    return this.#named === undefined ? this.unsearched.length > 0 : this.lacksRequiredPoints;
  }

  /** Adds each optional level that fits into the time left. Returns whether there was one. */
  extend(leftMs: number): boolean {
    const before = this.#ledger.settings.levels;
    let levels = before;
    for (const level of this.#named === undefined ? ordinaryLevels : []) {
      if (levels.includes(level) || this.unsearched.includes(level)) continue;
      // The rarest events come first, so any part of them is worth the time that is left.
      const whole = [...levels, level].filter((each) => each !== 'more-events');
      const fits =
        level === 'more-events' ||
        this.triesAll ||
        this.#estimateMs(this.#left(whole)) < OPTIMISM * leftMs;
      if (fits && this.#left([level]).length > 0) levels = [...levels, level];
    }
    this.#ledger.configure({ levels });
    return levels !== before;
  }

  dropOptional(): void {
    this.#ledger.configure({ levels: this.required });
  }

  #left(levels: readonly SweepLevel[]): readonly Trial[] {
    return this.#ledger.trials.filter(
      ({ key, level, isEligible }) =>
        isEligible && levels.includes(level) && !this.#ledger.statusOf(key),
    );
  }

  /** The faults that were not reached, and that the same step has not had on another path. */
  get #untested(): readonly Trial[] {
    const { trials } = this.#ledger;
    const tested = new Set(
      trials.filter(wasInjected).flatMap((trial) => [stepOf(trial), faultOf(trial)]),
    );
    return trials.filter(
      (trial) =>
        trial.status === 'not-reached' && !isAccidental(trial) && !tested.has(faultOf(trial)),
    );
  }

  /** The reason for `unknown` if a step is untested in a required level. */
  get gaps(): readonly string[] {
    const untested = this.#untested.filter(({ level }) => this.required.includes(level));
    const [first] = untested;
    if (first === undefined) return [];
    const [noun, remedy] =
      first.group === 'events'
        ? ['moment', 'try again with --resume']
        : ['step', 'add an action or values that reach it'];
    return [
      `${count(untested.length, 'fault')} could not be injected, because a ${noun} did not occur again, such as ${this.#ledger.labels.point(first.seen.point)}; ${remedy}, or select the other points with --only`,
    ];
  }

  get results(): readonly LevelResult[] {
    const untested = this.#untested;
    return sweepLevels.flatMap((level): LevelResult | [] => {
      const trials = this.#ledger.trials.filter(
        (each) => each.level === level && (each.isEligible || wasInjected(each)),
      );
      const isSearched =
        level === 'core' ? this.required.includes(level) : !this.unsearched.includes(level);
      if (isSearched && trials.length === 0) return [];
      const left = this.#left([level]);
      const tried = trials.filter(wasInjected).length;
      const has = (wanted: Trial['status']): boolean =>
        trials.some(({ status }) => status === wanted);
      const hasGap = has('inconclusive') || untested.some((each) => each.level === level);
      const unfinished =
        left.length === trials.length && !left.some(this.#isBegun) ? 'not-run' : 'incomplete';
      const isComplete = isSearched && left.length === 0 && !hasGap;
      return {
        level,
        result: has('violated') ? 'invalid' : isComplete ? 'valid' : unfinished,
        isRequired: this.required.includes(level),
        faults: isSearched ? trials.length : null,
        tried,
        estimatedMs: this.#estimateMs(left),
      };
    });
  }
}

/** Whether a pool, a buffer or an election decides if the fault is possible, so that no action can reach it. */
function isAccidental({
  seen: { point, isMinor, occasion, cause, isRecovery },
  effect,
  level,
}: Trial): boolean {
  if (point.phase === 'session' || accidentalEffects.includes(effect)) return true;
  // Which of several retries and jobs finishes a request is a race.
  if (isRecovery) return true;
  // A gate has too few attempts to require that a moment recurs.
  if (point.kind === 'events')
    return level === 'scenarios' || splitEvent(point.event ?? '')[0] !== 'moment';
  return isMinor === true && occasion === 'later' && cause === undefined;
}

function stepOf({ seen: { point, step } }: Trial): string {
  return point.kind === 'files'
    ? `${point.node} ${point.operation} ${point.file}`
    : (step ?? point.id);
}

/** Only the basic faults of calls are possible at every occurrence of their point. */
function faultOf(trial: Trial): string {
  const isBasic = trial.seen.point.kind === 'calls' && BASIC_EFFECTS.includes(trial.effect);
  return isBasic ? `${stepOf(trial)}:${trial.effect}` : stepOf(trial);
}
