// What a hunt samples in addition to a search over seeds. The default faults of `--seeds` never
// change, so that a seed keeps its run; a hunt is free to use everything that the system supports.

import { findNemesis, nemeses } from '../../nemeses/index.ts';
import { pickWeighted, type Weighted } from '../../nemeses/parts/weights.ts';
import { createRandom, type Random } from '../base/random.ts';
import { borne } from '../faults/assumptions.ts';
import { chancesOf, nemesesFor } from '../faults/possible.ts';
import type { Nemesis } from '../faults/vocabulary/nemesis.ts';
import { hasServers, type NodeRequest, nodeKindOf } from '../registry/node-kind.ts';
import type { RunSpec } from '../run/types.ts';
import { simCapabilities } from '../runtime/sim/sim-runtime.ts';
import { nodeNames } from '../system/node-names.ts';
import type { System } from '../system/system.ts';
import { appliesTo } from './applicable.ts';
import type { DrawnSetting } from './load.ts';

/** The weight of runs with the default nemeses. See `Nemesis.huntWeight`. */
const DEFAULT_NEMESES_WEIGHT = 8;
/** A request to a real server costs milliseconds, so a lighter load leaves time for more runs. */
const SERVER_RATE_DIVISOR = 5;

const featuredBySystem = new WeakMap<System, readonly Nemesis[]>();

/** The default nemeses of a hunt, without those that its nodes do not support. */
export function huntNemeses(system: System, run: NodeRequest): readonly string[] {
  const possible = possibleNemeses({ ...system, nodes: { ...system.nodes, default: run.nodes } });
  return nemesesFor(system).filter(
    (name) =>
      possible.includes(name) && appliesTo(findNemesis(name, system) as Nemesis, system, run),
  );
}

function possibleNemeses(system: System): readonly string[] {
  return chancesOf(system, simCapabilities(nodeKindOf(system)))
    .filter(({ obstacle }) => obstacle === null)
    .map(({ name }) => name);
}

/** The nemeses that a hunt of this system uses besides the default ones. */
function featuredNemeses(system: System): readonly Nemesis[] {
  const known = featuredBySystem.get(system);
  if (known !== undefined) return known;
  const possible = possibleNemeses(system);
  // A custom nemesis replaces the built-in one of the same name.
  const featured = nemeses
    .filter(({ name, huntWeight }) => huntWeight !== undefined && possible.includes(name))
    .filter(({ name }) => !system.faults?.some((fault) => fault.name === name));
  featuredBySystem.set(system, featured);
  return featured;
}

/** Varies a run whose load has been sampled. It changes only the settings in `open`. */
export function drawHunt(spec: RunSpec, open: readonly DrawnSetting[], system: System): RunSpec {
  const random = createRandom(spec.seed).fork('hunt');
  const { rate } = spec;
  const drawn: RunSpec = {
    ...spec,
    ...(open.includes('nemesis') && { nemesis: drawNemeses(spec, system, random.fork('nemeses')) }),
    ...(open.includes('rate') &&
      hasServers(system) &&
      rate !== null && { rate: Math.ceil(rate / SERVER_RATE_DIVISOR) }),
  };
  return open.includes('nodes') ? withBareQuorums(drawn, system) : drawn;
}

/**
 * Scripts need quorums that share a single node, so an odd number of voters. Not all nodes vote, but
 * a system's default size shows which sizes fit.
 */
function withBareQuorums(spec: RunSpec, system: System): RunSpec {
  const nodes = system.nodes.default;
  const isScripted = spec.nemesis.some((name) => findNemesis(name, system)?.script !== undefined);
  if (!isScripted || (spec.nodes - nodes) % 2 === 0) return spec;
  const names = system.nodes.names?.(nodes);
  return { ...spec, nodes, ...(names !== undefined && { names }) };
}

/** A featured nemesis runs alone or with one other, because more would disturb its timing. */
function drawNemeses(spec: RunSpec, system: System, random: Random): readonly string[] {
  const cluster = { system, nodes: nodeNames(spec) };
  const choices = featuredNemeses(system)
    .filter((nemesis) => appliesTo(nemesis, system, spec))
    .filter(
      ({ nodesMin = 1, procedure }) => spec.nodes >= nodesMin && !procedure?.obstacle(cluster),
    )
    .filter(({ name }) => borne([name], system, spec.options).length > 0)
    .map(({ name, huntWeight = 0 }): Weighted<string | null> => [huntWeight, name]);
  const featured = pickWeighted(random, [[DEFAULT_NEMESES_WEIGHT, null], ...choices]);
  if (featured === null) return spec.nemesis;
  const isAlone = spec.nemesis.length === 0 || random.chance(1, 2);
  return isAlone ? [featured] : [featured, random.pick(spec.nemesis)];
}
