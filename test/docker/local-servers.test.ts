// Commands and sidecars of local servers behave as they do in containers.

import { chmodSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { CommandCluster } from '../../src/runtime/process/command-cluster.ts';
import { createProcessRuntime } from '../../src/runtime/process/runtime.ts';
import { launchSpec } from '../support/launches.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { newRunId } from './support/cluster.ts';
import { describeWithEngine } from './support/engine.ts';

const processOf = (name, path, ...args) => ({
  name,
  sources: [{ kind: 'command', path }],
  args,
  env: {},
  files: {},
  stop: { signal: 'SIGKILL', graceMs: 0 },
});
const implementation = {
  kind: 'server',
  helpers: ['pay'],
  stubs: [{ id: 'pay', host: 'pay.test' }],
  node: ({ id }) => ({
    ports: { http: 8080 },
    processes:
      id === 'pay'
        ? [processOf('main', process.execPath, '-e', 'net.createServer().listen(8080)')]
        : [processOf('main', 'sleep', '600'), processOf('side', 'sleep', '600')],
  }),
};

describeWithEngine('a local server', () => {
  let cluster: CommandCluster;
  const run = (...argv) => cluster.servers.execute('n1', argv, AbortSignal.timeout(10_000));
  beforeAll(async () => {
    const spec = {
      ...launchSpec(newRunId()),
      nodes: ['n1'],
      spares: [],
      versions: [],
      implementation,
    };
    cluster = await createProcessRuntime().start(spec, new AbortController().signal);
  });
  afterAll(() => cluster.stop());

  it('remembers that a killed process wrote a file', async () => {
    const folder = temporaryFolder('written');
    chmodSync(folder, 0o777);
    await cluster.servers.mayStoreData('n1');
    await run('sh', '-c', `(echo x >${folder}/data; exec sleep 600 >/dev/null 2>&1) &`);
    await cluster.processes.kill('n1');
    await cluster.processes.restart('n1');
    expect(await cluster.servers.mayStoreData('n1')).toBe(true);
  });

  it('returns more than 1 MiB from a command', async () => {
    expect((await run('head', '-c', '2000000', '/dev/zero')).length).toBe(2_000_000);
  });

  it('gives a command an empty stdin', async () => {
    expect(await run('cat')).toBe('');
  });

  it('gives a command that a signal ends an exit code', async () => {
    await expect(run('sh', '-c', 'kill -9 $$')).rejects.toMatchObject({ exitCode: 137 });
  });

  it('gives a command the host names of the stubs', async () => {
    expect(await run('cat', '/etc/hosts')).toContain('pay.test');
  });

  it('starts a sidecar once when two overlapping faults heal', async () => {
    for (const isUp of [false, false, true, true])
      await cluster.servers.setProcess('n1', 'side', isUp);
    expect(await cluster.member('n1').local.agent.neighbours()).toHaveLength(2);
  });
});
