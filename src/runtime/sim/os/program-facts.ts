// The facts that a run of simulated programs stores, so that a replay can report what changed.

import type { JsonObject } from '../../../base/json.ts';

/** Increase it with each change that gives an unchanged program another history for the same seed. */
const SIMULATOR_REVISION = 7;

/** `programs` has the identity of each process. */
export function programFacts(programs: JsonObject): JsonObject {
  return { simulator: SIMULATOR_REVISION, programs };
}
