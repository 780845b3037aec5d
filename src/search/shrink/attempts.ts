// Tries candidates. A candidate is taken only if it has the finding that is being shrunk.
//
// Leaving anything out moves everything after it by a little, and a failure that hangs on a race
// then goes away with this seed, though not with every seed. So a candidate is given a few seeds,
// more if its run is short. With everything written down (`writtenOut`), a seed decides no more
// than latencies and election time-outs.

import { createHash } from 'node:crypto';
import { scenarioOf } from '../../../nemeses/index.ts';
import type { RunSpec } from '../../run/types.ts';
import { costOf, type RunSize, sizeOf } from './size.ts';

export interface AttemptOptions {
  /** A written-out run that fails. */
  readonly spec: RunSpec;
  readonly signature: string;
  /** Runs a spec; resolves to how it failed, or to null where it did not, or could not be run. */
  readonly run: (spec: RunSpec) => Promise<string | null>;
  /** Whether the system can carry out a candidate's plan. Default: yes. */
  readonly isPossible?: (spec: RunSpec) => boolean;
  /** How many runs may go on at once. */
  readonly jobs: number;
  /** Simulated runs to try at the most. */
  readonly attemptsMax: number;
  readonly signal: AbortSignal;
  onProgress?(progress: ShrinkProgress): void;
}

export interface ShrinkProgress {
  /** Of the whole work, from 0 to 1, going by what it took for other runs. */
  readonly share: number;
  readonly attempts: number;
  readonly size: RunSize;
}

/** Runs of this cost are tried with one seed more, of half of it with two more, and so on. */
const COST_PER_EXTRA_SEED = 30;
const EXTRA_SEEDS_MAX = 12;

export class Attempts {
  readonly #options: AttemptOptions;
  /** Digests of specs that are known not to fail in the same way. */
  readonly #failed = new Set<string>();
  best: RunSpec;
  count = 0;
  /** See `ShrinkProgress`; who makes the passes knows it. */
  share = 0;
  /** Limits the further seeds of a candidate in every pass. */
  extraSeedsMax = EXTRA_SEEDS_MAX;
  /** Whether a candidate is a fair test of the system; others are not even tried. */
  admits: (candidate: RunSpec) => boolean = () => true;
  /** The same for what only its run can tell; asked of those that fail in the same way. */
  confirms: (candidate: RunSpec) => Promise<boolean> = async () => true;

  constructor(options: AttemptOptions) {
    this.#options = options;
    this.best = options.spec;
  }

  /** What fails comes after the main phase, when a core of nodes is left in peace. */
  get isOfLiveness(): boolean {
    return this.#options.signature.startsWith('liveness/');
  }

  get ended(): boolean {
    return this.#options.signal.aborted || this.count >= this.#options.attemptsMax;
  }

  /**
   * Takes the first candidate that fails in the same way, first with the seed of the best so far,
   * then with others. Returns its place in the list, or null where none does. The outcome does not
   * depend on `jobs`.
   */
  async take(
    candidates: readonly RunSpec[],
    extraSeedsMax = EXTRA_SEEDS_MAX,
  ): Promise<number | null> {
    const isAdmitted = candidates.map(
      (candidate) =>
        this.#keepsScenarioTime(candidate) &&
        this.admits(candidate) &&
        this.#options.isPossible?.(candidate) !== false,
    );
    const extraSeeds = Math.min(extraSeedsMax, this.extraSeedsMax);
    const queue = withSeeds(candidates, extraSeeds).filter((one) => isAdmitted[one.candidate]);
    let next = 0;
    let first = queue.length;
    const work = async (): Promise<void> => {
      while (next < first && !this.ended) {
        const place = next++;
        const { spec } = queue[place] as Queued;
        if (await this.#fails(spec)) first = Math.min(first, place);
      }
    };
    await Promise.all(Array.from({ length: this.#options.jobs }, work));
    const taken = queue[first];
    if (taken === undefined) return null;
    this.best = taken.spec;
    this.#tell();
    return taken.candidate;
  }

  /** A scenario ends by itself. If its time were cut, it could not finish on the corrected system. */
  #keepsScenarioTime({ plan }: RunSpec): boolean {
    const untilOf = (id: string): number =>
      this.best.plan?.find((each) => each.id === id)?.until ?? 0;
    return (plan ?? []).every((fault) => !scenarioOf(fault) || fault.until >= untilOf(fault.id));
  }

  async #fails(spec: RunSpec): Promise<boolean> {
    const digest = createHash('sha256').update(JSON.stringify(spec)).digest('base64');
    if (this.#failed.has(digest)) return false;
    this.count++;
    const signature = await this.#options.run(spec);
    this.#tell();
    if (signature === this.#options.signature && (await this.confirms(spec))) return true;
    this.#failed.add(digest);
    return false;
  }

  #tell(): void {
    const { count, best } = this;
    const share = Math.max(this.share, count / this.#options.attemptsMax);
    this.#options.onProgress?.({ share, attempts: count, size: sizeOf(best) });
  }
}

interface Queued {
  readonly spec: RunSpec;
  /** Place among the candidates. */
  readonly candidate: number;
}

/**
 * All candidates with their own seed, then those that are worth it with the next seed, and so on.
 */
function withSeeds(candidates: readonly RunSpec[], extraSeedsMax: number): readonly Queued[] {
  const extras = candidates.map((spec) =>
    Math.min(extraSeedsMax, Math.floor(COST_PER_EXTRA_SEED / costOf(spec))),
  );
  const rounds = 1 + Math.max(0, ...extras);
  return Array.from({ length: rounds }, (_, round) =>
    candidates.flatMap((spec, candidate) =>
      round > (extras[candidate] ?? 0)
        ? []
        : [{ candidate, spec: { ...spec, seed: spec.seed + round } }],
    ),
  ).flat();
}
