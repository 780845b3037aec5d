// The facts of a sweep's summary that only its runs have stored.

import type { UnmetPremise } from '../../../faults/vocabulary/scenario.ts';
import type { Advice } from '../../../system/advice.ts';
import type { Finding } from '../../failure/anomaly-details.ts';
import type { WitnessEvent } from '../../failure/witness.ts';

export interface Evidence {
  /** The run that shows it, relative to the sweep's directory, and its finding there. */
  readonly source?: { readonly run: string; readonly finding: Finding };
  /** The diagnosis of the run, if it has one. */
  readonly diagnosis?: { readonly title: string; readonly summary: string } | undefined;
  readonly operations: readonly WitnessEvent[];
  readonly log?: WitnessEvent | undefined;
}

/** Each part is empty if its runs were removed. */
export interface RunDetails {
  /** By the name of the scenario. */
  readonly unmet: ReadonlyMap<string, UnmetPremise>;
  readonly advice: readonly Advice[];
  /** For each violation that is not accepted, in the order of `newViolations`. */
  readonly evidence?: readonly (Evidence | undefined)[] | undefined;
}
