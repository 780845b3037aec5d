// Turns the options of `ordeal maelstrom test` into a request.

import { statSync } from 'node:fs';
import { UsageError } from '../../base/errors.ts';
import { workloadsByName } from '../../clients/maelstrom.ts';
import type { TestRequest } from '../../spec/request.ts';
import { CLIENTS_MAX, type MaelstromOptions } from '../options/maelstrom.ts';

/** Maelstrom's defaults. */
const NODES = 5;
const RATE = 5;
const KEYS = 10;
const TIMEOUT_MS = 5_000;

/** `args` are the arguments for the program. Throws a `UsageError`. */
export function requestOfTest(options: MaelstromOptions, args: readonly string[]): TestRequest {
  const { bin, latency, rate = RATE } = options;
  if (bin === null) {
    const hint = 'for example: ordeal maelstrom test -w echo --bin ./node';
    throw new UsageError({ message: '--bin is required: the program that each node runs', hint });
  }
  const workload = options.workload ?? 'lin-kv';
  const nodes = options.nodes?.length ?? options.nodeCount ?? NODES;
  const concurrency = clientsOf(options, nodes);
  const isLinKv = workload === 'lin-kv';
  return {
    system: 'maelstrom',
    runtime: options.runtime,
    binary: pathOf(bin),
    nodes,
    nodeNames: options.nodes ?? undefined,
    workload: workloadsByName[workload],
    rate,
    concurrency,
    likeMaelstrom: true,
    recoveryMs: options.recoveryTime ?? undefined,
    // Maelstrom's clients of lin-kv have a timeout of their own.
    operationTimeoutMs: isLinKv ? Math.max(10 * latency, 1_000) : TIMEOUT_MS,
    options: {
      topology: options.topology,
      ...(latency === 0 ? {} : { latency, 'latency-dist': options.latencyDist }),
      ...(args.length === 0 ? {} : { args: JSON.stringify(args) }),
    },
    nemesis: options.nemesis ?? [],
    nemesisIntervalMs: options.nemesis === null ? undefined : options.nemesisInterval,
    timeLimitMs: options.timeLimit,
    availability: options.availability ?? undefined,
    consistency: options.consistencyModels ?? undefined,
    // In lin-kv, each group of 2n clients has one key, and writes to it are not limited.
    keys: options.keyCount ?? (isLinKv ? Math.ceil(concurrency / (2 * nodes)) : KEYS),
    operationsPerKeyMax: isLinKv ? undefined : options.maxWritesPerKey,
    txnLengthMax: options.maxTxnLength ?? undefined,
    seed: options.seed ?? undefined,
    seeds: options.seeds ?? undefined,
    jobs: options.jobs,
    bail: options.bail,
    // Maelstrom's network neither loses nor duplicates messages unless a fault is injected.
    world: options.world ?? (options.runtime === 'sim' ? 'calm' : undefined),
    messages: options.messages,
    out: options.out,
  };
}

/** As in Maelstrom, a bare name is a file in the working directory. PATH is the fallback. */
function pathOf(bin: string): string {
  if (bin.includes('/')) return bin;
  return statSync(bin, { throwIfNoEntry: false })?.isFile() === true ? `./${bin}` : bin;
}

function clientsOf({ concurrency }: MaelstromOptions, nodes: number): number {
  const clients = concurrency.count * (concurrency.perNode ? nodes : 1);
  if (clients <= CLIENTS_MAX) return clients;
  throw new UsageError({
    message: `--concurrency: expected at most ${CLIENTS_MAX} clients in total, got ${clients}`,
    hint: 'use fewer nodes, or fewer clients per node',
  });
}
