// What a hunt is asked for: a guided search with everything that the system bears. `ordeal hunt`
// and the hunts of a campaign are planned here, so that both can go on from one corpus.

import { nemesesFor } from '../../faults/possible.ts';
import { systemNamed } from '../../registry/named.ts';
import type { Registry } from '../../registry/registry.ts';
import type { SeedJob } from '../../search/seed-job.ts';
import { HUNT_SEEDS_MAX } from '../../search/seeds.ts';
import type { System } from '../../system/system.ts';
import type { RunOptions } from './options.ts';
import { chooseParts, makeSpec, type Surroundings } from './spec.ts';

export interface PlannedHunt {
  readonly system: System;
  /** Its first run, before that has drawn anything. */
  readonly first: SeedJob & Required<Pick<SeedJob, 'open'>>;
  /** With everything that a hunt settles. */
  readonly options: RunOptions;
}

/** Throws a `UsageError` where a name does not exist or does not fit. */
export function planHunt(
  systemName: string,
  given: RunOptions,
  registry: Registry,
  around: Pick<Surroundings, 'capabilities' | 'drawSeed'>,
): PlannedHunt {
  const options: RunOptions = {
    ...given,
    nemesis: given.nemesis ?? nemesesFor(systemNamed(systemName, registry)),
    runtime: 'sim',
    seeds: HUNT_SEEDS_MAX,
    search: 'guided',
  };
  const chosen = chooseParts(systemName, options, registry);
  const { spec, open } = makeSpec(chosen, options, { ...around, runtime: 'sim', plan: null });
  // All kinds of faults, but for those that the system need not bear.
  const drawn = given.nemesis === null ? ([...open, 'nemesis'] as const) : open;
  return { system: chosen.system, first: { spec, roughness: 'swarm', open: drawn }, options };
}
