// A load of its own for every seed, and a system that is set up differently: what needs three nodes
// and thirty clients on one key, or a snapshot after every few entries, hardly comes about in the
// usual run.

import { drawMagnitude, drawWhole } from '../../nemeses/parts/weights.ts';
import type { LoadShape } from '../../workloads/load-shape.ts';
import type { Json, JsonObject } from '../base/json.ts';
import { createRandom, type Random } from '../base/random.ts';
import { borne } from '../faults/assumptions.ts';
import { keptWorkloads } from '../run/defaults.ts';
import { withStatedSettings } from '../run/judging/guarantee.ts';
import type { RunSpec } from '../run/types.ts';
import type { System, SystemOption } from '../system/system.ts';

/** Settings of a run that a swarm may draw. */
export type DrawnSetting =
  | 'workload'
  | 'nemesis'
  | 'nodes'
  | 'concurrency'
  | 'rate'
  | 'keys'
  | 'operationTimeoutMs'
  | 'shape'
  | 'options';

export type Load = Pick<RunSpec, Exclude<DrawnSetting, 'nemesis'>>;

export function loadOf(spec: RunSpec): Load {
  const { workload, nodes, concurrency, rate, keys, operationTimeoutMs, options, shape } = spec;
  const load = { workload, nodes, concurrency, rate, keys, operationTimeoutMs, options };
  return shape === undefined ? load : { ...load, shape };
}

/** Fewer nodes hide less, but two of them are no majority of anything. */
const NODES_MIN = 3;
/** Above and below the system's own number. */
const NODES_APART = 2;

/** These ranges are wide, because some bugs need heavy contention and others a quiet system. */
const CONCURRENCY = { minimum: 3, maximum: 40 };
/** Operations per second. */
const RATE = { minimum: 30, maximum: 300 };
const KEYS = { minimum: 1, maximum: 12 };
const READ_PERCENT = { minimum: 10, maximum: 90 };
/**
 * From the usual time up: clients that give up sooner than a lease runs out keep queues full of
 * requests that nobody waits for, and nobody could serve them.
 */
const OPERATION_TIMEOUT_MS = { minimum: 2_000, maximum: 6_000 };

/**
 * The same run with what its seed draws of `open`, the settings that nobody gave. Each stays as it
 * is in half of the seeds, and so does each option of the system. Of the nemeses those are left out
 * that the system need not bear as it is set then.
 */
export function drawLoad(spec: RunSpec, open: readonly DrawnSetting[], system: System): RunSpec {
  const random = createRandom(spec.seed).fork('load');
  const draws: { readonly [Setting in DrawnSetting]: (random: Random) => RunSpec[Setting] } = {
    workload: (draws) =>
      draws.pick(
        keptWorkloads(system, spec).filter(
          (name) => !system.hunts?.variantWorkloads?.includes(name),
        ),
      ),
    nemesis: () => spec.nemesis,
    nodes: (draws) => drawNodes(draws, system.nodes),
    concurrency: (draws) => magnitude(draws, CONCURRENCY),
    rate: (draws) => magnitude(draws, RATE),
    keys: (draws) => magnitude(draws, KEYS),
    operationTimeoutMs: (draws) => magnitude(draws, OPERATION_TIMEOUT_MS),
    shape: drawShape,
    options: (draws) => ({ ...drawOptions(draws, system.options ?? []), ...spec.options }),
  };
  const drawn = open.map((setting) => {
    const stream = random.fork(setting);
    const stays = setting !== 'options' && setting !== 'shape' && stream.chance(1, 2);
    return [setting, stays ? spec[setting] : draws[setting](stream)];
  });
  const loaded: RunSpec = { ...spec, ...(Object.fromEntries(drawn) as Partial<Load>) };
  const names = open.includes('nodes') ? system.nodes.names?.(loaded.nodes) : undefined;
  const nemesis = borne(spec.nemesis, system, loaded.options);
  const isSpared = (name: string): boolean => borne([name], system, loaded.options).length === 0;
  const variesClients = system.recovery?.isApplication === false && open.includes('concurrency');
  const { settings: _settings, ...withoutSettings } = loaded;
  return {
    ...(loaded.workload === spec.workload ? loaded : withStatedSettings(withoutSettings, system)),
    // Each node of a user's cluster needs a client.
    ...(variesClients && { concurrency: Math.max(loaded.concurrency, loaded.nodes) }),
    ...(names === undefined ? {} : { names }),
    ...(open.includes('nemesis') ? { nemesis } : {}),
    ...(isSpared('clock') ? { steadyClocks: true } : {}),
    ...(isSpared('packet') ? { promptNetwork: true } : {}),
  };
}

function drawNodes(random: Random, { default: usual, minimum }: System['nodes']): number {
  // A system of one or two nodes is what it is.
  if (usual < NODES_MIN) return usual;
  const fewest = Math.max(minimum, NODES_MIN, usual - NODES_APART);
  return drawWhole(random, { minimum: fewest, maximum: usual + NODES_APART });
}

function drawShape(random: Random): LoadShape {
  const [bursts, skew, reads] = [random.fork('bursts'), random.fork('keys'), random.fork('reads')];
  const open: LoadShape = bursts.chance(1, 2) ? { bursts: true } : {};
  return {
    ...(random.fork('loop').chance(1, 4) ? { closedLoop: true } : open),
    ...(skew.chance(1, 2) ? { keySkew: drawWhole(skew, { minimum: 1, maximum: 4 }) } : {}),
    ...(reads.chance(1, 2) ? { readPercent: drawWhole(reads, READ_PERCENT) } : {}),
  };
}

function drawOptions(random: Random, options: readonly SystemOption[]): JsonObject {
  const drawn = options.flatMap(({ name, drawn }): [string, Json][] => {
    const stream = random.fork(name);
    if (drawn === undefined || stream.chance(1, 2)) return [];
    return [[name, 'minimum' in drawn ? magnitude(stream, drawn) : stream.pick(drawn)]];
  });
  return Object.fromEntries(drawn);
}

/** A whole number, every order of magnitude equally likely. */
function magnitude(
  random: Random,
  { minimum, maximum }: { readonly minimum: number; readonly maximum: number },
): number {
  return Math.round(drawMagnitude(random, minimum, maximum));
}
