// Programs that speak Maelstrom's protocol as systems to be tested: whatever runs there runs here
// unchanged.

import { basename, extname } from 'node:path';
import type { JsonObject } from '../../base/json.ts';
import type { Random } from '../../base/random.ts';
import { maelstromClient, maelstromWorkloads } from '../../clients/maelstrom.ts';
import type { Finding, SystemOption } from '../../system/system.ts';
import { defineSystem } from '../define.ts';
import type { SystemDefinition } from '../definition.ts';
import { topologyNames, topologyOf } from './topologies.ts';

/** Optional settings for `maelstrom`. */
export interface MaelstromSettings {
  /** The name for `ordeal run NAME`. Default: the program's name. */
  readonly name?: string;
  /** The program's arguments, or a function that computes them from the run's options. */
  readonly args?: readonly string[] | ((options: JsonObject) => readonly string[]);
  /** Options in addition to topology and latency, set with `--option NAME=VALUE`. */
  readonly options?: readonly SystemOption[];
  /** Recipes: runs that reproduce a known anomaly, and their controls. */
  readonly findings?: readonly Finding[];
  /** The number of nodes, unless `--nodes` overrides it. Default: 5. */
  readonly nodes?: number;
  /** The supported workloads; the first is the default. If omitted, all are supported. */
  readonly workloads?: readonly (typeof maelstromWorkloads)[number][];
}

export const latencyKinds = ['constant', 'uniform', 'exponential'] as const;

const networkOptions: readonly SystemOption[] = [
  {
    name: 'topology',
    summary: 'the neighbours of each node in a broadcast',
    default: 'grid',
    choices: topologyNames,
  },
  { name: 'latency', summary: 'how long messages between nodes take, in ms', default: 0 },
  {
    name: 'latency-dist',
    summary: 'the distribution of the latency',
    default: 'constant',
    choices: latencyKinds,
  },
];

/**
 * Defines a system from a program that uses Maelstrom's protocol: one JSON message per line on
 * stdin and stdout. `program` is a path, or a name to look up in PATH. If it is null, each run must
 * pass `--binary`.
 */
export function maelstrom(
  program: string | null,
  settings: MaelstromSettings = {},
): SystemDefinition {
  const { name, args = [], nodes = 5, workloads = maelstromWorkloads } = settings;
  const options = [...networkOptions, ...(settings.options ?? [])];
  const usual = Object.fromEntries(options.map((option) => [option.name, option.default]));
  return defineSystem({
    name: name ?? nameOf(program),
    summary: 'a program that speaks Maelstrom’s protocol over its stdin and stdout',
    nodes: {
      default: nodes,
      names: (count) => Array.from({ length: count }, (_, index) => `n${index}`),
    },
    node: {
      speaks: 'maelstrom',
      ...{ program, latencyMs },
      argsOf: (given) => (typeof args === 'function' ? args({ ...usual, ...given }) : args),
      greetings: ({ nodes: all, options: given, workload }) =>
        workload === 'broadcast'
          ? [{ type: 'topology', topology: topologyOf(String(given['topology']), all) }]
          : [],
    },
    ...{ options, findings: settings.findings ?? [] },
    workloads,
    client: maelstromClient,
  }) as SystemDefinition;
}

/** `./bin/Broadcast.py` is `broadcast`. */
function nameOf(program: string | null): string {
  if (program === null) return 'maelstrom';
  const plain = basename(program, extname(program)).toLowerCase();
  return plain.replace(/[^a-z0-9]+/g, '-').replace(/^-|-$/g, '') || 'maelstrom';
}

function latencyMs(given: JsonObject, random: Random): number {
  const mean = Number(given['latency'] ?? 0);
  if (mean === 0) return 0;
  switch (given['latency-dist']) {
    case 'uniform':
      return 2 * mean * random.float();
    case 'exponential':
      return -mean * Math.log(1 - random.float());
    default:
      return mean;
  }
}
