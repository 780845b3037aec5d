// Shrinks a failing run of a real cluster, where the same spec fails only in some runs. The search
// starts with the faults around the witness, and widens until a plan recurs. It then removes faults,
// steps and load. Among many candidates, one may pass by luck, so the result is confirmed on fresh
// clusters. If that fails, the search is repeated without it, and reuses all earlier runs. If no plan
// recurs often, the likeliest ones are repeated many times on each cluster.

import type { Proportion } from '../../../base/proportion.ts';
import type { FaultRecord } from '../../../faults/fault-record.ts';
import { repetitionOf } from '../../../faults/plan/repetition.ts';
import type { RunSpec } from '../../../run/types.ts';
import type { FaultPlan, PlannedFault } from '../../../runtime/faults.ts';
import { rateOfTrials } from '../../trials/count-trial.ts';
import { type Bar, type Clusters, emptyTally, fails, race, type Tally } from './race.ts';
import {
  byRole,
  Excerpts,
  injectionsOf,
  isTimed,
  withFewerFaults,
  withFewerSteps,
  withLessLoad,
  withLoneFault,
} from './variants.ts';
import { suspectsOf } from './witness.ts';

export interface RealShrinkOptions {
  /** With its stored plan. */
  readonly spec: RunSpec;
  readonly records: readonly FaultRecord[];
  /** See `witnessTimes`. */
  readonly witness: readonly number[];
  /** The scenario in which a sweep saw the finding, if it has not searched for the trigger. */
  readonly suspect?: PlannedFault | undefined;
  /** By the id of each fault that hit a single node, the role of that node. */
  readonly roles: ReadonlyMap<string, 'leader' | 'follower'>;
  readonly clusters: Clusters;
  readonly isPossible: (spec: RunSpec) => boolean;
  /** The expected duration of a run. */
  readonly runMs: (spec: RunSpec) => number;
  readonly elapsedMs: () => number;
  /** No run starts that would end later. */
  readonly budgetMs: number;
  /** After this time, a plan that has shrunk to a few faults is not reduced further. */
  readonly settleAfterMs: number;
  onStage?(stage: string): void;
  onKept?(kept: Tally): void;
}

export interface RealShrunk {
  /** It has no runs if a smaller plan recurred first. */
  readonly original: Tally;
  /** Null if no plan recurred often enough. */
  readonly smallest: Tally | null;
  /** The runs of `smallest` after it was chosen, which give an unbiased rate. */
  readonly confirmation: Proportion;
  /** Every candidate that ran. */
  readonly tried: readonly Tally[];
  /** Whether candidates were left untried for lack of time. */
  readonly isUnfinished: boolean;
}

interface Standard {
  readonly search: Bar;
  readonly confirmation: Bar;
}

/** A plan with a rate of 90 % passes both bars 93 times in 100, and one with 33 % once. */
const OFTEN: Standard = { search: { hits: 3, of: 4 }, confirmation: { hits: 4, of: 6 } };
/** For findings that no plan shows often. Below one in five, comparing plans would take hours. */
const RARER: readonly Standard[] = [
  { search: { hits: 3, of: 7 }, confirmation: { hits: 3, of: 8 } },
  { search: { hits: 2, of: 10 }, confirmation: { hits: 2, of: 10 } },
];
/** Less load or idle time is a small gain, which is not worth a lower rate. */
const ALWAYS: Bar = { hits: 3, of: 3 };
/** A person can easily follow a plan of this size. */
const FEW_FAULTS = 3;
/** The confirmation must leave most of a short budget to the search. */
const CONFIRMATION_SHARE_MAX = 1 / 4;
const REPETITIONS = {
  /** Three attempts turn a rate of one in three into more than two in three. */
  few: 3,
  /** For a plan that has shown the finding. Ten turn one in five into nine in ten. */
  shown: 10,
  /** For any other plan. These turn one in a hundred into almost one in two. */
  unseen: 64,
};
/** The search and its confirmation need about eight runs in a row, even with several jobs. */
const REPEATED_RUN_SHARE_MAX = 1 / 8;

export function shrinkReal(options: RealShrinkOptions): Promise<RealShrunk> {
  return new Search(options).run();
}

/**
 * What the search has measured for the stored run. If its own plan did not get a turn, and no part of
 * it showed the finding either, those attempts stand for it.
 */
export function rateOfOriginal({ original, tried }: RealShrunk): Proportion {
  const isUntried = original.of === 0 && tried.every(({ hits }) => hits === 0);
  return rateOfTrials(isUntried ? tried.flatMap(({ trials }) => trials) : original.trials);
}

/**
 * The rate from which `verify` derives its trials. A missing or lucky confirmation would overrate a plan
 * that failed rarely in the search, so those runs count too, except for the hit that got it chosen.
 */
export function rateOfResult({ smallest, confirmation }: RealShrunk): Proportion {
  if (smallest === null) return confirmation;
  const [hits, of] = [smallest.hits - 1, smallest.of - 1];
  if (2 * hits > of) return confirmation;
  return { hits: hits + confirmation.hits, of: of + confirmation.of };
}

class Search {
  readonly #options: RealShrinkOptions;
  readonly #excerpts: Excerpts;
  readonly #tallies = new Map<string, Tally>();
  readonly #confirmations = new Map<Tally, Tally>();
  readonly #repetitions = new Map<Tally, readonly RunSpec[]>();
  #standard = OFTEN;
  #isUnfinished = false;

  constructor(options: RealShrinkOptions) {
    this.#options = options;
    this.#excerpts = new Excerpts(options.spec, options.records);
  }

  async run(): Promise<RealShrunk> {
    const smallest = (await this.#search()) ?? this.#bestUndecided() ?? null;
    const { trials = [] } = (smallest && this.#confirmations.get(smallest)) ?? {};
    return {
      original: this.#tallyOf(this.#options.spec),
      smallest,
      confirmation: rateOfTrials(trials),
      tried: [...this.#tallies.values()].filter((each) => each.of > 0),
      isUnfinished: this.#isUnfinished,
    };
  }

  async #search(): Promise<Tally | undefined> {
    for (const standard of [OFTEN, ...RARER]) {
      this.#standard = standard;
      for (let start = await this.#findStart(); start; start = await this.#findStart()) {
        const smallest = await this.#reduce(start);
        await this.#confirm(smallest);
        if (!this.#isRefuted(smallest)) return smallest;
      }
    }
    return undefined;
  }

  /** The best guess of a search that ended early, or else the repetition that failed most often. */
  #bestUndecided(): Tally | undefined {
    return (
      this.#shown.find((each) => !fails(each, this.#standard.search) && !this.#isRefuted(each)) ??
      this.#shown.find(({ spec }) => repetitionOf(spec.plan ?? []).times > REPETITIONS.few)
    );
  }

  /** The candidates that have shown the finding, by rate and then by size. */
  get #shown(): readonly Tally[] {
    return [...this.#tallies.values()]
      .filter(({ hits }) => hits > 0)
      .sort((a, b) => b.hits / b.of - a.hits / a.of || injectionsOf(a.spec) - injectionsOf(b.spec));
  }

  async #findStart(): Promise<Tally | undefined> {
    const { spec, records, witness, roles, suspect } = this.#options;
    const { near: around, wide } = suspectsOf(spec.plan ?? [], records, witness);
    const near = suspect ? [[suspect], ...around] : around;
    const asStored = (plan: FaultPlan): RunSpec => this.#excerpts.of(plan);
    const aimed = (plan: FaultPlan): RunSpec =>
      asStored(plan.map((fault) => byRole(fault, roles.get(fault.id))));
    const shown = (): readonly RunSpec[] => this.#shown.map((each) => each.spec);
    const likeliest = near.slice(0, 1).map(aimed);
    if (this.#standard !== OFTEN) {
      const repeated = likeliest.flatMap((each) => this.#repeated(each));
      const unseen = repeated.length > 0 ? repeated : likeliest;
      return this.#race('repeating a rare failure', [...shown(), ...unseen, spec]);
    }
    const isSmaller = (each: RunSpec): boolean => injectionsOf(each) < injectionsOf(spec);
    const suspects = (): readonly RunSpec[] => [
      ...shown()
        .filter(({ plan }) => repetitionOf(plan ?? []).times === 1)
        .slice(0, 1),
      ...likeliest,
      ...wide.slice(0, 1).map(aimed),
    ];
    const [first = asStored([]), ...others] = near.map(aimed);
    const nearest = [first, ...this.#excerpts.withSlack(first), asStored([]), ...others];
    return (
      (await this.#race('trying the faults around the witness', nearest)) ??
      (await this.#race('trying more faults', [
        ...shown()
          .filter(isTimed)
          .flatMap(({ plan }) => this.#excerpts.repeated(plan ?? [], REPETITIONS.few))
          .filter(isSmaller),
        ...wide.map(aimed),
        ...near.map(asStored),
        spec,
      ])) ??
      (await this.#race(
        'repeating the trigger on each cluster',
        suspects().flatMap((each) => this.#repeated(each)),
      ))
    );
  }

  /** As many repetitions as the budget allows. The number is chosen once, so that their runs add up. */
  #repeated(spec: RunSpec): readonly RunSpec[] {
    const { runMs, budgetMs } = this.#options;
    const tally = this.#tallyOf(spec);
    let repeated = this.#repetitions.get(tally);
    let times = tally.hits > 0 ? REPETITIONS.shown : REPETITIONS.unseen;
    for (; repeated === undefined && times > 1; times--) {
      const specs = this.#excerpts.repeated(spec.plan ?? [], times);
      if (specs.every((each) => runMs(each) <= budgetMs * REPEATED_RUN_SHARE_MAX)) repeated = specs;
    }
    this.#repetitions.set(tally, repeated ?? []);
    return repeated ?? [];
  }

  async #reduce(start: Tally): Promise<Tally> {
    const visited = new Set<Tally>();
    for (let best = start; ;) {
      visited.add(best);
      this.#options.onKept?.(best);
      let smaller: Tally | undefined;
      for (const [stage, specs, bar] of this.#reductionsOf(best.spec)) {
        const others = specs.filter((spec) => !visited.has(this.#tallyOf(spec)));
        smaller = await this.#race(stage, others, bar, best.spec);
        if (smaller) break;
      }
      if (smaller === undefined) return best;
      best = smaller;
    }
  }

  *#reductionsOf(spec: RunSpec): Generator<[stage: string, specs: readonly RunSpec[], bar?: Bar]> {
    const { concurrency, keys, plan } = spec;
    const stored = this.#options.spec;
    // The load is reduced last, so the plan of a spec with less load is final.
    const hasFullLoad = concurrency === stored.concurrency && keys === stored.keys;
    const { trigger, times } = repetitionOf(plan ?? []);
    if (hasFullLoad && times > 1) {
      // Each change applies to all repetitions. Removing single ones would only lower the rate.
      const repeat = (faults: FaultPlan | null): readonly RunSpec[] =>
        this.#excerpts.repeated(faults ?? [], times);
      const half = this.#excerpts.repeated(trigger, Math.ceil(times / 2));
      for (const plans of withFewerFaults(trigger))
        yield ['removing faults', plans.flatMap(repeat)];
      const shorter = withFewerSteps({ ...spec, plan: trigger });
      yield ['removing steps', shorter.flatMap((each) => repeat(each.plan))];
      yield ['removing repetitions', half, ALWAYS];
    } else if (hasFullLoad) {
      for (const plans of withFewerFaults(plan ?? [])) {
        yield ['removing faults', plans.map((fewer) => this.#excerpts.of(fewer))];
        // A bug may need the data that accumulates before its fault. A scenario ends its run early,
        // so without any, the run would last for a time limit that was never meant to be reached.
        const asLong = plans.filter((fewer) => isTimed({ plan: fewer }) === isTimed(spec));
        if (injectionsOf(spec) > 1 || spec.timeLimitMs === stored.timeLimitMs)
          yield ['removing faults', asLong.map((fewer) => ({ ...spec, plan: fewer }))];
      }
      if (this.#options.suspect) yield ['trying each fault alone', withLoneFault(spec)];
      yield ['removing steps', withFewerSteps(spec)];
      const compact = this.#excerpts.of(plan ?? []);
      if (compact.timeLimitMs < spec.timeLimitMs) yield ['removing idle time', [compact], ALWAYS];
    }
    yield ['reducing the load', withLessLoad(spec), ALWAYS];
  }

  #race(
    stage: string,
    specs: readonly RunSpec[],
    bar: Bar = this.#standard.search,
    best?: RunSpec,
  ): Promise<Tally | undefined> {
    const { clusters, isPossible, runMs, budgetMs, onStage } = this.#options;
    const tallies = new Set(specs.filter(isPossible).map((spec) => this.#tallyOf(spec)));
    const candidates = [...tallies].filter((each) => !this.#isRefuted(each));
    onStage?.(stage);
    return race(clusters, candidates, bar, ({ spec, hits }) => {
      const turns = Math.ceil(this.#standard.confirmation.hits / clusters.jobs);
      const reservedMs = best
        ? Math.min(turns * runMs(best), budgetMs * CONFIRMATION_SHARE_MAX)
        : 0;
      const isPromising = hits > 0 && bar !== ALWAYS;
      const isWanted = best === undefined || isPromising || !this.#settlesFor(best);
      const mayStart = isWanted && this.#fits(spec, reservedMs);
      this.#isUnfinished ||= !mayStart;
      return mayStart;
    });
  }

  #settlesFor(best: RunSpec): boolean {
    const { spec, elapsedMs, settleAfterMs } = this.#options;
    const faults = injectionsOf(best);
    const isSmall = faults <= FEW_FAULTS && faults < injectionsOf(spec);
    // Its runs are long, so the remaining time is better spent on measuring its rate.
    const isRepeated = repetitionOf(best.plan ?? []).times > REPETITIONS.few;
    return (isSmall || isRepeated) && elapsedMs() > settleAfterMs;
  }

  async #confirm(chosen: Tally): Promise<void> {
    const { clusters, onStage } = this.#options;
    const fresh = this.#confirmations.get(chosen) ?? {
      ...emptyTally(chosen.spec),
      failing: chosen.failing,
    };
    this.#confirmations.set(chosen, fresh);
    onStage?.('confirming the result');
    await race(clusters, [fresh], this.#standard.confirmation, ({ spec }) => this.#fits(spec, 0));
    chosen.failing = fresh.failing;
  }

  #isRefuted(tally: Tally): boolean {
    const fresh = this.#confirmations.get(tally);
    return fresh !== undefined && fails(fresh, this.#standard.confirmation);
  }

  #fits(spec: RunSpec, reservedMs: number): boolean {
    const { elapsedMs, runMs, budgetMs } = this.#options;
    return elapsedMs() + runMs(spec) + reservedMs <= budgetMs;
  }

  #tallyOf(spec: RunSpec): Tally {
    const key = JSON.stringify(spec);
    const tally = this.#tallies.get(key) ?? emptyTally(spec);
    this.#tallies.set(key, tally);
    return tally;
  }
}
