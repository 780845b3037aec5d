// What a guided search learns. Mostly it draws as a random search does, but what has been tried
// least: kinds of faults that have hardly met operations of a workload. Now and then it goes on
// from a run that was like no other: with another future from the moment on at which that became
// new, with other faults or under another load. That finds less than new draws do as long as these
// find anything (bench/hunt/README.md).

import { type Sightings, type Situation, situationsMet } from '../../coverage/sightings.ts';
import { makePlan } from '../../faults/plan/make-plan.ts';
import { nodeNames } from '../../node-names.ts';
import { createRandom, type Random } from '../../random.ts';
import type { Registry } from '../../registry/registry.ts';
import { partsOf } from '../../run/parts.ts';
import type { RunSpec } from '../../run/types.ts';
import type { FaultPlan, PlannedFault } from '../../runtime/faults.ts';
import { drawLoad } from '../load.ts';
import type { SeedJob } from '../seed-job.ts';
import { branchedAt } from '../simulate.ts';
import { specOfSeed } from '../simulate-seed.ts';
import { intensityOf } from '../swarm.ts';
import type { CorpusFolder, KeptRun } from './corpus-folder.ts';
import type { Fact } from './facts.ts';

interface Entry extends KeptRun {
  /** How often it was gone on from. */
  tries: number;
}

/** Of 100 runs so many are drawn anew. */
const DRAWN_ANEW_PERCENT = 90;
/** A run that is drawn anew is chosen from so many others. */
const OTHERS = 3;
/** After so many runs it looks what others have added to its folder. */
const LOOK_EVERY = 20;
/** Of so many entries drawn, the most promising is gone on from. */
const DRAWN = 6;
/** A future branches off at most so long before what was new, and so long after it. */
const BEFORE_NS = 1_500e6;
const AFTER_NS = 200e6;

export class Corpus {
  readonly #registry: Registry;
  readonly #known = new Set<number>();
  readonly #entries: Entry[] = [];
  /** By workload and kind of fault: how often such a fault met operations. */
  readonly #met = new Map<string, number>();
  /** Ways to fail that are known. */
  readonly #failures = new Set<string>();
  /** Runs that failed in earlier searches: these come first. */
  readonly #again: RunSpec[] = [];
  #runs = 0;

  /** Absent: it ends with the search. */
  readonly folder: CorpusFolder | null;

  constructor(registry: Registry, folder: CorpusFolder | null = null) {
    this.#registry = registry;
    this.folder = folder;
  }

  /** Takes in what a run was like; returns how many facts were new. */
  add(spec: RunSpec, facts: readonly Fact[]): number {
    const fresh = this.#freshOf(facts);
    if (fresh.length === 0) return 0;
    this.#entries.push({ spec, facts: fresh, tries: 0 });
    this.folder?.write({ spec, facts: fresh });
    return fresh.length;
  }

  /**
   * Keeps the first run of each way to fail for the next search, should nobody be told of it by
   * this one. Going on from it would find the same failure over and over.
   */
  addFailure(spec: RunSpec, failure: string): void {
    if (this.#failures.has(failure)) return;
    this.#failures.add(failure);
    this.folder?.write({ spec, facts: [], failure });
  }

  /** Takes in what the faults of a run met. */
  reached(sightings: Sightings): void {
    for (const { situation, times } of situationsMet(sightings)) {
      const pair = pairOf(situation);
      this.#met.set(pair, (this.#met.get(pair) ?? 0) + times);
    }
  }

  /** The next run, given what a random search would do. */
  next(job: SeedJob): SeedJob {
    const isFirst = this.#runs === 0;
    if (this.#runs++ % LOOK_EVERY === 0) this.#look(isFirst);
    const again = this.#again.shift();
    if (again !== undefined) return { ...job, spec: again };
    const random = createRandom(job.spec.seed).fork('guided');
    if (this.#entries.length === 0 || random.chance(DRAWN_ANEW_PERCENT, 100)) {
      return this.#anew(job, random);
    }
    const entry = this.#promising(random);
    entry.tries++;
    return { ...job, spec: this.#successor(entry, random, job) };
  }

  /** Takes in what others have added to the folder. They tell of their own failures themselves. */
  #look(isFirst: boolean): void {
    for (const run of this.folder?.read() ?? []) {
      if (run.failure !== undefined) {
        if (isFirst && !this.#failures.has(run.failure)) this.#again.push(run.spec);
        this.#failures.add(run.failure);
        continue;
      }
      this.#freshOf(run.facts);
      this.#entries.push({ ...run, tries: 0 });
    }
  }

  /** The same with another seed, where that draws what was met less often. */
  #anew(job: SeedJob, random: Random): SeedJob {
    const seeds = [job.spec.seed, ...Array.from({ length: OTHERS }, () => random.int(2 ** 31))];
    const draws = seeds.map((seed) => {
      const seeded = { ...job, spec: { ...job.spec, seed } };
      return { seeded, novelty: this.#noveltyOf(specOfSeed(seeded, this.#registry)) };
    });
    return draws.reduce((best, draw) => (draw.novelty > best.novelty ? draw : best)).seeded;
  }

  /** From 0 to 1: none of its kinds of faults has met an operation of its workload. */
  #noveltyOf(spec: RunSpec): number {
    const kinds = [...new Set(this.#planOf(spec).map(({ kind }) => kind))];
    const parts = kinds.map((kind) => 1 / (1 + (this.#met.get(pairOf({ ...spec, kind })) ?? 0)));
    return parts.reduce((sum, part) => sum + part, 0) / Math.max(1, parts.length);
  }

  /** Those that no run before had shown; from now on they are known. */
  #freshOf(facts: readonly Fact[]): readonly Fact[] {
    const fresh = facts.filter(([fact]) => !this.#known.has(fact));
    for (const [fact] of fresh) this.#known.add(fact);
    return fresh;
  }

  #promising(random: Random): Entry {
    const drawn = Array.from({ length: DRAWN }, () => random.pick(this.#entries));
    const worth = ({ facts, tries }: Entry): number => facts.length / (1 + tries) ** 2;
    return drawn.reduce((best, entry) => (worth(entry) > worth(best) ? entry : best));
  }

  #successor(entry: Entry, random: Random, { open = [] }: SeedJob): RunSpec {
    const { spec } = entry;
    switch (random.int(4)) {
      case 0:
      case 1:
        return branched(entry, random);
      case 2:
        return { ...spec, plan: this.#changedPlan(entry, random) };
      default: {
        // The plan names nodes.
        const drawn = open.filter((setting) => setting !== 'nodes');
        const { system } = partsOf(spec, this.#registry);
        const seeded = { ...spec, seed: random.int(2 ** 31) };
        const { seed: _, ...load } = drawLoad(seeded, drawn, system);
        return { ...load, seed: spec.seed, plan: this.#planOf(spec) };
      }
    }
  }

  #planOf(spec: RunSpec): FaultPlan {
    const parts = partsOf(spec, this.#registry);
    const nodes = nodeNames(spec);
    return makePlan(spec, { ...parts, nodes, intensity: intensityOf(spec) });
  }

  /** One fault less, or one more out of another run, or one at the moment that was new. */
  #changedPlan({ spec, facts }: Entry, random: Random): FaultPlan {
    const plan = this.#planOf(spec);
    const fault = plan.length === 0 ? undefined : random.pick(plan);
    if (fault === undefined) return plan;
    const others = plan.filter((other) => other !== fault);
    switch (random.int(3)) {
      case 0:
        // One at least strikes in any case: a run in which no moment comes would show nothing.
        return numbered(others.some(({ moment }) => moment === undefined) ? others : plan);
      case 1:
        return numbered([...others, movedTo(fault, newestAt(facts) / 1e6, spec.timeLimitMs)]);
      default: {
        const { spec: other } = random.pick(this.#entries);
        if (other.nodes !== spec.nodes) return plan;
        return numbered([...plan, random.pick([fault, ...this.#planOf(other)])]);
      }
    }
  }
}

function pairOf({ workload, kind }: Pick<Situation, 'workload' | 'kind'>): string {
  return `${workload} ${kind}`;
}

/** When the last of them came to hold; nanoseconds. */
function newestAt(facts: readonly Fact[]): number {
  return facts.at(-1)?.[1] ?? 0;
}

function branched({ spec, facts }: Entry, random: Random): RunSpec {
  const earliest = newestAt(facts) - BEFORE_NS;
  const at = Math.max(0, Math.round(earliest + random.float() * (BEFORE_NS + AFTER_NS)));
  return branchedAt(spec, { at, salt: random.int(2 ** 31) });
}

function movedTo(fault: PlannedFault, ms: number, timeLimitMs: number): PlannedFault {
  const length = fault.until - fault.at;
  const at = Math.max(0, Math.min(Math.round(ms), timeLimitMs - length));
  return { ...fault, at, until: at + length };
}

/** In order, with ids of their own. */
function numbered(plan: FaultPlan): FaultPlan {
  return [...plan]
    .sort((a, b) => a.at - b.at)
    .map((fault, place) => ({ ...fault, id: `f${place + 1}` }));
}
