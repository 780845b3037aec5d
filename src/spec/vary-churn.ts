// Gives each run of churn on simulated node programs other settings and another network, as a hunt does.

import { createRandom } from '../base/random.ts';
import { borne } from '../faults/assumptions.ts';
import type { RunSpec } from '../run/types.ts';
import { type DrawnSetting, drawLoad } from '../search/load.ts';
import { drawLossyProfile } from '../search/swarm.ts';
import type { Chosen } from './choose-parts.ts';
import { openSettings } from './make-spec.ts';

/** More clients on fewer keys could make a check too expensive, and the gate `unknown`. */
const VARIED: readonly DrawnSetting[] = ['options', 'shape', 'rate'];

/** The same seed and name give the same settings. `nemeses` are those that the sweep may use. */
export function variedChurn(
  name: string,
  spec: RunSpec,
  chosen: Chosen,
  nemeses: readonly string[],
): Partial<RunSpec> {
  const { system } = chosen;
  // A user's cluster must keep the map of its first run, and has a recovery test.
  const isBundled = system.recovery === undefined;
  const unset = openSettings(chosen);
  // At a low rate that the user has set, a shape with few writes would leave too few for a recovery.
  const varied = VARIED.filter((setting) => setting !== 'shape' || unset.includes('rate'));
  const open = unset.filter((each) => varied.includes(each) || (isBundled && each === 'nodes'));
  const random = createRandom(spec.seed).fork(name).fork('settings');
  const drawn = drawLoad({ ...spec, seed: random.uint32() }, open, system);
  const { rate, nodes, names, shape } = drawn;
  const toleratesFaults = borne(nemeses, system, drawn.options).length === nemeses.length;
  const hasProfile = nemeses.includes('packet') && random.chance(1, 2);
  return {
    ...{ rate, nodes, ...(names && { names }), shape: { ...shape, ...spec.shape } },
    ...(toleratesFaults && { options: drawn.options }),
    ...(hasProfile && { profile: drawLossyProfile(random.uint32()) }),
    // Only this phase shows a single key or lock that is stuck.
    ...(isBundled && { liveness: 'core' as const }),
  };
}
