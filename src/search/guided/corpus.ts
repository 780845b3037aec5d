// What a guided search learns. Mostly it draws as a random search does, but what has not been
// tried: kinds of faults that have not met operations of a workload. Now and then it goes on
// from a run that was like no other (successors.ts). That finds less than new draws do as long as
// these find anything (docs/benchmarks.md).

import { createRandom, type Random } from '../../base/random.ts';
import { type Sightings, type Situation, situationsMet } from '../../coverage/sightings.ts';
import type { Registry } from '../../registry/registry.ts';
import type { RunSpec } from '../../run/types.ts';
import type { SeedJob } from '../seed-job.ts';
import { specOfSeed } from '../simulate-seed.ts';
import type { CorpusFolder, KeptRun } from './corpus-folder.ts';
import type { Fact } from './facts.ts';
import { planOf, successorOf } from './successors.ts';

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

export class Corpus {
  readonly #registry: Registry;
  readonly #known = new Set<number>();
  readonly #entries: Entry[] = [];
  /** Workloads, each with a kind of fault that met its operations. */
  readonly #met = new Set<string>();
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
    for (const situation of situationsMet(sightings)) this.#met.add(pairOf(situation));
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
    const { spec: other } = random.pick(this.#entries);
    const parts = { registry: this.#registry, random, open: job.open ?? [], other };
    return { ...job, spec: successorOf(entry, parts) };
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

  /** The same with another seed, where that draws more that has not been met. */
  #anew(job: SeedJob, random: Random): SeedJob {
    const seeds = [job.spec.seed, ...Array.from({ length: OTHERS }, () => random.int(2 ** 31))];
    const draws = seeds.map((seed) => {
      const seeded = { ...job, spec: { ...job.spec, seed } };
      return { seeded, novelty: this.#noveltyOf(specOfSeed(seeded, this.#registry)) };
    });
    return draws.reduce((best, draw) => (draw.novelty > best.novelty ? draw : best)).seeded;
  }

  /**
   * How many of its kinds of faults have not met an operation of its workload. To prefer what has
   * done so less often would prefer, for good, the kinds that strike seldom and find little.
   */
  #noveltyOf(spec: RunSpec): number {
    const kinds = [...new Set(planOf(spec, this.#registry).map(({ kind }) => kind))];
    return kinds.filter((kind) => !this.#met.has(pairOf({ ...spec, kind }))).length;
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
}

function pairOf({ workload, kind }: Pick<Situation, 'workload' | 'kind'>): string {
  return `${workload} ${kind}`;
}
