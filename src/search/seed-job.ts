// One seed of a search: what a worker is told, and what it tells.

import type { Verdict } from '../../checkers/checker.ts';
import type { FileCounts } from '../coverage/code/line-counts.ts';
import type { Sightings } from '../coverage/sightings.ts';
import type { RunSpec } from '../run/types.ts';
import type { Outcome } from '../verdict/outcome.ts';
import type { DrawnSetting } from './load.ts';
import type { Drawn, Roughness } from './swarm.ts';
import type { TimedViolation } from './timed-violations.ts';

/** What a worker is told to do. */
export interface SeedJob {
  readonly spec: RunSpec;
  readonly roughness: Roughness;
  /** What a swarm draws of the spec besides the world: settings that nobody gave. Absent: none. */
  readonly open?: readonly DrawnSetting[];
  /** Requests the sampled spec with the result. */
  readonly returnsSpec?: boolean;
  /** Also samples what only hunts use; see `drawHunt`. */
  readonly isHunt?: boolean;
  /** Replays a violation once; see `simulateAndConfirm`. */
  readonly confirms?: boolean;
  /** Records code coverage. The pool must have been created for that. */
  readonly coversCode?: boolean;
  /** Requests `SeedResult.violations`. */
  readonly listsViolations?: boolean;
}

/** What came of one seed. */
export interface SeedResult {
  readonly seed: number;
  readonly verdict: Verdict;
  /** What failed: checker and kind of anomaly; null unless the verdict is `invalid`. */
  readonly signature: string | null;
  /** The first anomaly, or the first doubt, in a sentence; empty for a valid run. */
  readonly text: string;
  /** For the gate. Absent if the run is valid and has no limits. */
  readonly outcome?: Outcome;
  readonly violations?: readonly TimedViolation[];
  /** How a replay of the violation differed, if it did. */
  readonly nondeterminism?: string;
  /** What its system takes for granted and its faults broke, as in `RunResults`. */
  readonly outsidePromise?: readonly string[];
  /** Simulated seconds of the whole run. */
  readonly simulatedSeconds: number;
  /** When the violation was complete: simulated seconds since the start; null unless `invalid`. */
  readonly failedAtSeconds: number | null;
  /** When the first invariant was broken, whatever clients saw; null where none was. */
  readonly brokenInsideAtSeconds: number | null;
  /** The world and the intensity of faults that the seed drew; null where nothing is drawn. */
  readonly drew: Drawn | null;
  /** What it reached; a search sums that up, and keeps it of no single run. */
  readonly sightings?: Sightings;
  /** The source lines that ran, if the job requested them. */
  readonly code?: readonly FileCounts[];
  /** The spec that ran, if the job requested it. */
  readonly spec?: RunSpec;
}

/** What runs that are not valid are grouped by. */
export function failureNameOf({ signature, text }: Pick<SeedResult, 'signature' | 'text'>): string {
  return signature ?? `unknown: ${text.replaceAll(/\d+/g, 'N')}`;
}
