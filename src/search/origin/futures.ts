// Futures of a failing run. Each is the run itself up to a moment; from there on the world, the
// nodes and the clients draw anew, and no fault begins but those that had begun. So the share that
// still fails says how far the failure was decided by then.

import type { Proportion } from '../../base/proportion.ts';
import type { Difference } from '../../run/findings/origin.ts';
import type { RunSpec } from '../../run/types.ts';
import type { MessageFate } from '../../runtime/observation/message-trace.ts';
import { branchedAt } from '../simulate.ts';

/** A moment of a run, and what takes part in the future. */
export interface Moment {
  /** Nanoseconds since the start of the run. */
  readonly at: number;
  /** Ids of faults in the run's plan. */
  readonly faults: readonly string[];
  /** Of messages that are sent right before the moment. */
  readonly fates?: readonly MessageFate[];
  /** Counts only violations that closely match the original; see `Target.failsIn`. */
  readonly isNarrow?: boolean;
}

export interface Failure {
  /** With its plan written out. */
  readonly spec: RunSpec;
  readonly signature: string;
  /** Selects one of several anomalies with this signature; the default is the first. */
  readonly summary?: string;
}

/** Runs a spec; resolves to whether it fails. What cannot be run does not fail. */
export type Fails = (spec: RunSpec, isNarrow: boolean) => Promise<boolean>;

/** Futures that are enough for a first impression of a moment where they agree. */
export const FEW = 4;
/** The number of branches if those disagree, and the minimum on each side of a reported cause. */
export const MORE = 8;
/** Branches on each side of a difference that is not yet clear. */
export const SURE = 20;
/** With `MORE` branches a side, chance gives such a difference in at most 1 of 400 comparisons. */
const CLEAR = 0.75;
/** A smaller difference of two shares may be luck. */
const LEAP = 0.3;
/** Futures beyond the limit, as a share of it, that are kept for the last search for a fault. */
const RESERVE = 0.5;

export class Futures {
  readonly #spec: RunSpec;
  readonly #fails: Fails;
  /** By moment: whether its first, second, … future fails. */
  readonly #known = new Map<string, Promise<boolean>[]>();

  readonly #countMax: number;
  #count = 0;

  /** `spec` has its plan written out. After `countMax` futures only the reserve is left. */
  constructor(spec: RunSpec, fails: Fails, countMax: number) {
    this.#spec = spec;
    this.#fails = fails;
    this.#countMax = countMax;
  }

  get areSpent(): boolean {
    return this.#count >= this.#countMax;
  }

  get isReserveSpent(): boolean {
    return this.#count >= this.#countMax * (1 + RESERVE);
  }

  knows(moment: Moment): boolean {
    return this.#known.has(JSON.stringify(moment));
  }

  /** How many futures of a moment fail, of so many at the least. */
  async failing(moment: Moment, atLeast = 0): Promise<Proportion> {
    const key = JSON.stringify(moment);
    const known = this.#known.get(key) ?? [];
    this.#known.set(key, known);
    while (known.length < atLeast) known.push(this.#failsAfter(moment, known.length + 1));
    const fails = await Promise.all(known);
    return { hits: fails.filter(Boolean).length, of: fails.length };
  }

  /** The same, of as few as will do for a first impression. */
  async look(moment: Moment): Promise<Proportion> {
    const few = await this.failing(moment, FEW);
    return few.hits === 0 || few.hits === few.of ? few : this.failing(moment, MORE);
  }

  /**
   * What a difference between two moments does: many more futures fail with it than without. Null
   * where they do not.
   */
  async compare(without: Moment, withIt: Moment): Promise<Difference | null> {
    if (!isLeap(await this.look(without), await this.look(withIt))) return null;
    const early = await Promise.all([this.failing(without, MORE), this.failing(withIt, MORE)]);
    if (isLeap(...early, CLEAR)) return { without: early[0], with: early[1] };
    const shares = await Promise.all([this.failing(without, SURE), this.failing(withIt, SURE)]);
    return isLeap(...shares) ? { without: shares[0], with: shares[1] } : null;
  }

  /**
   * Ever shorter stretches of `moments`, the last of two neighbours: of the futures of its start,
   * fewer than half fail, and of those of its end half or more. That must be true of the whole. The
   * search gallops from the end: what was survived earlier is of no interest.
   */
  async turns(moments: readonly Moment[]): Promise<readonly Stretch[]> {
    let [low, high] = [0, moments.length - 1];
    const found: Stretch[] = [[moments[low] as Moment, moments[high] as Moment]];
    for (let step = 1; high - low > 1 && !this.areSpent; step *= 2) {
      const place = Math.max(high - step, Math.floor((low + high) / 2));
      if (isMost(await this.look(moments[place] as Moment))) high = place;
      else low = place;
      found.push([moments[low] as Moment, moments[high] as Moment]);
    }
    return found;
  }

  #failsAfter(
    { at, faults, fates = [], isNarrow = false }: Moment,
    salt: number,
  ): Promise<boolean> {
    this.#count++;
    return this.#fails(
      {
        ...branchedAt(this.#spec, { at, salt }),
        plan: (this.#spec.plan ?? []).filter(({ id }) => faults.includes(id)),
        fates: [...(this.#spec.fates ?? []), ...fates],
      },
      isNarrow,
    );
  }
}

export type Stretch = readonly [before: Moment, after: Moment];

function isLeap(from: Proportion, to: Proportion, minimum = LEAP): boolean {
  return to.hits / to.of - from.hits / from.of >= minimum;
}

/** Whether too few branches fail for an earlier rise to have lasted. */
export function isLow({ hits, of }: Proportion): boolean {
  return hits / of < LEAP;
}

export function isMost({ hits, of }: Proportion): boolean {
  return hits * 2 >= of;
}
