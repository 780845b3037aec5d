// One cluster in docker on which runs of the harness and bare loops take turns.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sleep } from '../../src/base/clock.ts';
import { packageVersion } from '../../src/base/package-root.ts';
import { createRandom, type Random } from '../../src/base/random.ts';
import { connectTo } from '../../src/run/reach-node.ts';
import { runTest } from '../../src/run/run.ts';
import { wrapCluster } from '../../src/runtime/abilities/wrap-cluster.ts';
import type { Cluster, Runtime } from '../../src/runtime/types.ts';
import { nodeNames } from '../../src/system/node-names.ts';
import type { Client, Invocation, MessagingContext } from '../../src/system/system.ts';
import { openKvClient } from '../../systems/kv/client.ts';
import { raftKv } from '../../systems/raft-kv/index.ts';
import { runSpec } from '../../test/support/run-spec.ts';
import { register } from '../../workloads/register.ts';
import { openRuntime } from './open-runtime.ts';

const PHASE_MS = 4_000;
const TIMEOUT_MS = 5_000;

/** Operations that came to an end in a second, and what each cost this process. */
export interface Speed {
  readonly rate: number;
  readonly cpuUs: number;
}

/** `rate`: operations a second of all clients together; null for as fast as they can. */
export interface Stage {
  /** Each client in a loop of its own, and nothing else. */
  loopBare(clients: number, rate: number | null): Promise<Speed>;
  /** A run as `ordeal run` makes it. */
  run(clients: number, rate: number | null, readMetrics?: boolean): Promise<Speed>;
  stop(): Promise<void>;
}

export async function startStage(nodes: number): Promise<Stage> {
  const runtime = openRuntime('docker');
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-bench-'));
  const never = new AbortController().signal;
  const cluster = await runtime.start(
    {
      runId: `bench-${process.pid}`,
      system: raftKv.name,
      implementation: raftKv.implementation,
      nodes: nodeNames({ nodes }),
      bugs: [],
      options: {},
      seed: 1,
      directory: folder,
    },
    never,
  );
  let runs = 0;
  return {
    loopBare: (clients, rate) => loopBare(cluster, clients, rate),
    async run(clients, rate, readMetrics = true) {
      const performed = await performRun(runs++, clients, { rate, readMetrics });
      const [cpuUs, { operations, phasesNs }] = performed;
      const seconds = ((phasesNs.heal ?? 0) - (phasesNs.main ?? 0)) / 1e9;
      return { rate: operations.invoked / seconds, cpuUs: cpuUs / operations.invoked };
    },
    async stop() {
      await cluster.stop();
      rmSync(folder, { recursive: true, force: true });
    },
  };

  async function performRun(
    index: number,
    clients: number,
    { rate, readMetrics }: { readonly rate: number | null; readonly readMetrics: boolean },
  ) {
    let [before, cpuUs] = [process.cpuUsage(), 0];
    const spec = runSpec({
      ...{ runtime: 'docker', nodes, concurrency: clients, rate, timeLimitMs: PHASE_MS },
      ...{ operationTimeoutMs: TIMEOUT_MS, operationsPerKeyMax: 200 },
    });
    const { results } = await runTest(spec, {
      runtime: keeping(cluster, runtime),
      system: { ...raftKv, openClient: (context) => openFresh(`run${index}-`, context) },
      workload: register,
      nemeses: [],
      directory: mkdtempSync(join(folder, 'run-')),
      observer: {
        phase(phase) {
          if (phase === 'main') before = process.cpuUsage();
          if (phase === 'heal') cpuUs = cpuSince(before);
        },
      },
      signal: never,
      readMetrics,
      version: packageVersion(),
    });
    if (results.verdict !== 'valid') throw new Error(JSON.stringify(results.doubts));
    return [cpuUs, results] as const;
  }
}

/** Every run gets the cluster that is there, and leaves it. */
function keeping(cluster: Cluster, runtime: Runtime): Runtime {
  const kept = wrapCluster(cluster, { stop: async () => [] });
  return { ...runtime, start: async () => kept };
}

/** A client whose keys nobody has touched before: each run begins with none. */
async function openFresh(prefix: string, context: MessagingContext): Promise<Client> {
  const client = await openKvClient(context);
  return {
    invoke: (invocation) => client.invoke({ ...invocation, key: `${prefix}${invocation.key}` }),
    close: () => client.close(),
  };
}

async function loopBare(cluster: Cluster, clients: number, rate: number | null): Promise<Speed> {
  const { clock, nodes } = cluster;
  const random = createRandom(1);
  const open = await Promise.all(
    Array.from({ length: clients }, (_, index) =>
      openKvClient({
        ...{ process: index, nodes, home: nodes[index % nodes.length] as string, clock },
        ...{ random: random.fork(`c${index}`), timeoutMs: TIMEOUT_MS },
        connect: (node) => connectTo(cluster, `c${index}`, node),
      }),
    ),
  );
  const [before, start] = [process.cpuUsage(), clock.now()];
  const gap = rate === null ? 0 : (clients * 1e9) / rate;
  let operations = 0;
  await Promise.all(
    open.map(async (client, index) => {
      for (let due = start + (gap * index) / clients; ; due += gap) {
        if (due > clock.now()) await sleep(clock, (due - clock.now()) / 1e6);
        if (clock.now() >= start + PHASE_MS * 1e6) return;
        await client.invoke(drawOperation(random));
        operations++;
      }
    }),
  );
  const cpuUs = cpuSince(before) / operations;
  const seconds = (clock.now() - start) / 1e9;
  for (const client of open) client.close();
  return { rate: operations / seconds, cpuUs };
}

/** The same mixture as that of the workload. */
function drawOperation(random: Random): Invocation {
  const [percent, key] = [random.int(100), `k${random.int(5)}`];
  if (percent < 45) return { f: 'read', key };
  if (percent < 80) return { f: 'write', key, value: percent };
  return { f: 'cas', key, value: [percent, percent + 1] };
}

/** Microseconds. */
function cpuSince(before: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(before);
  return user + system;
}
