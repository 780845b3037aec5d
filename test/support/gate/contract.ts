// One scenario with a hand-written gate, which servers must pass in every runtime.

import { chmodSync, copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import type { HeldCall, PointControl } from '../../../src/runtime/abilities/points.ts';
import type { ServerImplementation } from '../../../src/runtime/implementation.ts';
import type { Cluster, ClusterSpec, NodeExit, Runtime } from '../../../src/runtime/types.ts';
import { temporaryFolder } from '../temporary-folder.ts';

/** The process runtime has no helpers, so `db` is a node there, and there is no job. */
function specOf(runtime: Runtime, runId: string, gate: ClusterSpec['gate']): ClusterSpec {
  const hasHelpers = runtime.name !== 'process';
  const folder = temporaryFolder('gate');
  const file = join(folder, 'service.cjs');
  chmodSync(folder, 0o755);
  copyFileSync(fileURLToPath(new URL('service.cjs', import.meta.url)), file);
  const implementation: ServerImplementation = {
    kind: 'server',
    ...(hasHelpers && { helpers: ['db', 'job'], jobs: { job: {} } }),
    node: ({ id, life, host, data }) => ({
      ports: { http: 3000 },
      after: id === 'app' ? [{ on: 'job', until: 'completed' }] : [],
      processes: [
        {
          name: 'server',
          sources: [{ kind: 'node', file }],
          args: [],
          env: { ID: id, LIFE: `${life}`, DB: hasHelpers ? 'db' : host('db'), DATA: data('data') },
          files: {},
          stop: { signal: 'SIGKILL', graceMs: 0 },
        },
      ],
    }),
  };
  return {
    ...{ runId, implementation, gate, system: 'gate', bugs: [], options: {}, seed: 1 },
    nodes: hasHelpers ? ['app'] : ['app', 'db'],
    directory: temporaryFolder('gate-run'),
    needs: ['break-exchanges', 'disturb-clients', 'power-loss'],
  };
}

/** Returns each call with its time. `then` may use the cluster before it stops. */
export async function checkGate(
  runtime: Runtime,
  runId: string,
  then?: (cluster: Cluster, calls: readonly HeldCall[]) => Promise<void>,
): Promise<readonly string[]> {
  const calls: HeldCall[] = [];
  const timeline: string[] = [];
  const reported: NodeExit[] = [];
  const absorbed: string[] = [];
  const named = (path: string) => calls.filter(({ name }) => name.startsWith(`POST /${path}`));
  let control: PointControl;
  let finish: () => void;
  const finished = new Promise<void>((resolve) => {
    finish = resolve;
  });
  const later = (action: () => void) => control.clock.setTimer(100, action);
  const pass = (call: HeldCall) => call.send(false, () => undefined);
  /** A kill at the first call, and a power loss at the second. */
  const crash = (call: HeldCall) => {
    const count = calls.filter(({ name }) => name === call.name).length;
    if (count > 2) return pass(call);
    call.send(true, async () => {
      await control.kill(call.from, count === 2 ? 'lost' : undefined);
      call.reset();
      await control.restart(call.from);
    });
  };
  const decisions: Record<string, (call: HeldCall) => void> = {
    'POST /job/migrate': crash,
    'POST /app/start': crash,
    'POST /request': (call) => call.reset(),
    'POST /reply': (call) => call.send(true, () => call.reset()),
    'POST /fail': (call) => call.fail(),
    'POST /hold': (call) => later(() => call.send(true, () => later(() => call.release()))),
    'POST /big': (call) => later(() => call.send(true, () => later(() => call.release()))),
    'POST /forget': (call) => later(() => pass(call)),
    'POST /app/done': (call) => call.send(false, () => finish()),
  };
  const spec = specOf(runtime, runId, {
    attach(attached) {
      control = attached;
    },
    absorbs({ node, code }) {
      if (code !== 3) return false;
      absorbed.push(node);
      void control.restart(node);
      return true;
    },
    call(call) {
      calls.push(call);
      timeline.push(`${control.clock.now()} ${call.connection} ${call.name}`);
      (decisions[call.name] ?? pass)(call);
    },
  });
  const cluster = await runtime.start(spec, new AbortController().signal);
  try {
    cluster.onNodeExit((exit) => {
      reported.push(exit);
      finish();
    });
    const ofJob = runtime.name === 'process' ? [] : Array(3).fill({ from: 'job', to: 'db' });
    expect(named('job')).toMatchObject(ofJob);
    await finished;
    expect({ reported, absorbed }).toEqual({ reported: [], absorbed: ['app'] });
    expect(named('app/start')).toHaveLength(3);
    expect(named('late')).toMatchObject([{ from: 'app', to: 'db', protocol: 'http' }]);
    expect(named('result').map(({ name }) => name.replace('POST /result/', ''))).toEqual([
      'request/econnreset',
      'reply/econnreset',
      'fail/error',
      'hold/ok',
      'closed/econnrefused',
      'opened/ok',
      'big/true',
      ...['reply', 'hold', 'open', 'late', 'big', 'forget'].map((name) => `seen/${name}`),
    ]);
    const [lost] = named('request');
    expect(await new Promise((resolve) => lost.send(false, resolve))).toBeNull();
    await then?.(cluster, calls);
  } finally {
    expect(await cluster.stop()).toEqual([]);
  }
  return timeline;
}

/** A start that waits for a killed job ends with its signal. */
export async function checkAbortedStart(runtime: Runtime, runId: string): Promise<void> {
  const abort = new AbortController();
  let control: PointControl;
  const spec = specOf(runtime, runId, {
    attach(attached) {
      control = attached;
    },
    absorbs: () => false,
    call: ({ from }) => void control.kill(from).then(() => abort.abort()),
  });
  await expect(runtime.start(spec, abort.signal)).rejects.toThrow('interrupted');
  await control.restart('job');
}
