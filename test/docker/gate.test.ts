// The contract of a gate, in both real runtimes.

import { expect, it } from 'vitest';
import { CLIENT, type HeldCall } from '../../src/runtime/abilities/points.ts';
import { createDockerRuntime } from '../../src/runtime/docker/runtime.ts';
import { createProcessRuntime } from '../../src/runtime/process/runtime.ts';
import type { Cluster } from '../../src/runtime/types.ts';
import { checkAbortedStart, checkGate } from '../support/gate/contract.ts';
import { nightlyTest } from '../support/tiers.ts';
import { newRunId } from './support/cluster.ts';
import { describeWithEngine, engine } from './support/engine.ts';

async function checkClients({ servers }: Cluster, calls: readonly HeldCall[]): Promise<void> {
  const before = calls.length;
  for (const client of ['monitor', 'c1']) {
    const { host, port } = await servers.endpoint(client, 'app', 'http');
    expect(await (await fetch(`http://${host}:${port}/?id=1234567890`)).text()).toBe('ok');
  }
  expect(calls.slice(before)).toMatchObject([
    { from: CLIENT, to: 'app', requestIds: ['1234567890'] },
  ]);
}

describeWithEngine('a gate', () => {
  const docker = () => createDockerRuntime({ engine: engine() });

  it('is obeyed by containers', () => checkGate(docker(), newRunId(), checkClients));

  nightlyTest('is obeyed by local processes', () =>
    checkGate(createProcessRuntime(), newRunId(), checkClients),
  );

  nightlyTest('can abort a start that waits for a killed job', () =>
    checkAbortedStart(docker(), newRunId()),
  );
});
