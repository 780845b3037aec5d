// The request of a hunt: a search with every fault that the system tolerates. `ordeal hunt`
// and the hunts of a campaign are both planned here, so that they can share a corpus.

import { systemNamed } from '../registry/named.ts';
import type { Registry } from '../registry/registry.ts';
import { huntNemeses } from '../search/hunt-sampling.ts';
import type { SeedJob } from '../search/seed-job.ts';
import { HUNT_SEEDS_MAX } from '../search/seeds.ts';
import { type Chosen, chooseParts } from './choose-parts.ts';
import { makeSpec } from './make-spec.ts';
import type { TestRequest } from './request.ts';
import { systemOptionsFrom } from './system-options.ts';

export interface PlannedHunt {
  readonly chosen: Chosen;
  /** The first run, before anything is sampled. */
  readonly first: SeedJob & Required<Pick<SeedJob, 'open'>>;
}

/** `seed` is used if the request has none. Throws like `chooseParts`. */
export function planHunt(given: TestRequest, registry: Registry, seed: number): PlannedHunt {
  const system = systemNamed(given.system, registry);
  const nodes = given.nodes ?? system.nodes.default;
  const options = systemOptionsFrom(given.options ?? {}, system);
  const request: TestRequest = {
    ...given,
    nemesis: given.nemesis ?? huntNemeses(system, { nodes, options }),
    runtime: 'sim',
    seeds: HUNT_SEEDS_MAX,
  };
  const chosen = chooseParts(request, registry);
  const { spec, open } = makeSpec(chosen, { runtime: 'sim', capabilities: null, seed });
  // Each run then leaves out the nemeses that the system need not tolerate with its options.
  const drawn = given.nemesis === undefined ? ([...open, 'nemesis'] as const) : open;
  return { chosen, first: { spec, roughness: 'swarm', open: drawn, isHunt: true } };
}
