// An engine like Docker Desktop: clients use the tunnel, and its socket is behind a proxy.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { loadConfig } from '../../src/config/load-config.ts';
import { Monitor } from '../../src/run/live/monitor.ts';
import { describeBaseImage } from '../../src/runtime/docker/images/base-image.ts';
import { createDockerRuntime } from '../../src/runtime/docker/runtime.ts';
import { acceptsConnection } from '../../src/runtime/sandbox/accepts-connection.ts';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { newRunId } from './support/cluster.ts';
import { buildPayload, describeWithEngine, engine } from './support/engine.ts';
import { startRelay } from './support/relay.ts';
import { specFor } from './support/spec.ts';

/** Listens only the first time: after a kill it finds its own lock file. */
const SERVER = `
  if (fs.existsSync('/d/lock')) setInterval(() => {}, 1000);
  else {
    fs.writeFileSync('/d/lock', '');
    http.createServer((_, response) => response.end('hello')).listen(8080);
  }`;

describeWithEngine('through the tunnel and a socket proxy', () => {
  it('a service that never listens again is down, and refuses connections', async () => {
    // The variable's older name.
    vi.stubEnv('ORDEAL_PUBLISH_PORTS', '1');
    const relay = await startRelay(engine(), { splitsWrites: true });
    onTestFinished(() => {
      relay.cut();
      vi.unstubAllEnvs();
    });
    const folder = temporaryFolder('tunnel');
    const image = describeBaseImage(engine()).tag;
    const kv = { image, command: ['node', '-e', SERVER], expose: [8080], volumes: ['/d'] };
    writeFileSync(join(folder, 'compose.yaml'), JSON.stringify({ services: { kv } }));
    const [system] = (await loadConfig(join(folder, 'compose.yaml'))).systems.values();
    const payload = await buildPayload('parrot');
    const runtime = createDockerRuntime({ engine: relay.engine, payload });
    const onWarning = vi.fn();
    const spec = {
      ...specFor(['kv'], folder, newRunId()),
      onWarning,
      implementation: system.implementation,
    };
    const { signal } = new AbortController();
    const cluster = await runtime.start(spec, signal);
    try {
      const monitor = new Monitor(cluster, system, {});
      expect(await monitor.untilReady(60_000, signal)).toBe(true);
      const address = await cluster.servers.endpoint('c1', 'kv', 'port-8080');
      expect(address.host).toBe('127.0.0.1');
      expect(await (await fetch(`http://127.0.0.1:${address.port}`)).text()).toBe('hello');
      expect(await cluster.remote.processorShare()).toBeGreaterThan(0);
      // This image has no shell.
      expect(await cluster.servers.execute('kv', ['node', '-p', '1'], signal)).toBe('1\n');
      expect(onWarning.mock.calls).toMatchObject([[{ code: 'output-unverified' }]]);

      await cluster.processes.kill('kv');
      await cluster.processes.restart('kv');
      expect((await cluster.nodeState('kv')).status).toBe('running');
      expect(await acceptsConnection(address, 5_000)).toBe(false);
      expect(await monitor.poll()).toEqual(new Map([['kv', null]]));
      expect(monitor.errors.size).toBe(0);
    } finally {
      expect(await cluster.stop()).toEqual([]);
    }
  });

  it('a broken tunnel is unknown, and its pending operations are indeterminate', async () => {
    const out = temporaryFolder('broken');
    // The pause keeps operations pending.
    const plan = [
      { id: 'f1', kind: 'pause', at: 2_000, until: 60_000, targets: { select: 'all' } },
    ];
    const words = [
      ...[
        'run',
        'raft-kv',
        '--nodes',
        '1',
        '--seed',
        '5959',
        '--time-limit',
        '60s',
        '--rate',
        'unlimited',
      ],
      ...['--op-timeout', '5s', '--plan', JSON.stringify(plan), '--out', out, '--json'],
    ];
    const running = startOrdeal(words, { DOCKER_HOST: engine().address, ORDEAL_TUNNEL: '1' });
    const { docker } = engine();
    const find = (filters) =>
      docker.listContainers({ filters: { label: [`dev.ordeal.pid=${running.pid}`], ...filters } });
    await expect.poll(() => find({ status: ['paused'] }), { timeout: 120_000 }).toHaveLength(1);
    const [tunnel] = await find({ name: ['tunnel'] });
    await docker.getContainer(tunnel.Id).kill();
    const { exitCode, stdout, stderr } = await running;
    expect(exitCode, stdout + stderr).toBe(2);
    expect(stdout).toMatch(/the tunnel to the nodes .* broke/);
    const history = readFileSync(join(JSON.parse(stdout).directory, 'history.jsonl'), 'utf8');
    const ops = history
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    const paused = ops.findIndex(({ process }) => process === 'nemesis');
    const unanswered = ops
      .slice(paused)
      .filter(({ error }) => /unreachable|timeout/.test(error?.code));
    // One for each client. A read without an answer has no effect, and so fails.
    const lost = unanswered.slice(0, 10).filter(({ f }) => f !== 'read');
    expect(new Set(lost.map(({ type }) => type))).toEqual(new Set(['info']));
    expect(await find({})).toEqual([]);
  });
});
