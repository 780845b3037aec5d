// An engine like Docker Desktop: clients use published ports, and its socket is behind a proxy.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { loadConfig } from '../../src/config/load-config.ts';
import { Monitor } from '../../src/run/monitor.ts';
import { describeBaseImage } from '../../src/runtime/docker/base-image.ts';
import { createDockerRuntime } from '../../src/runtime/docker/runtime.ts';
import { acceptsConnection } from '../../src/runtime/sandbox/accepts-connection.ts';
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

describeWithEngine('behind published ports and a socket proxy', () => {
  it('a service that never listens again is down, although its port accepts', async () => {
    vi.stubEnv('ORDEAL_PUBLISH_PORTS', '1');
    const relay = await startRelay(engine(), { splitsWrites: true });
    onTestFinished(() => {
      relay.cut();
      vi.unstubAllEnvs();
    });
    const folder = temporaryFolder('published');
    const image = describeBaseImage(engine()).tag;
    const kv = { image, command: ['node', '-e', SERVER], expose: [8080], volumes: ['/d'] };
    writeFileSync(join(folder, 'compose.yaml'), JSON.stringify({ services: { kv } }));
    const [system] = (await loadConfig(join(folder, 'compose.yaml'))).systems.values();
    const payload = await buildPayload('parrot');
    const runtime = createDockerRuntime({ engine: relay.engine, payload });
    const spec = { ...specFor(['kv'], folder, newRunId()), implementation: system.implementation };
    const { signal } = new AbortController();
    const cluster = await runtime.start(spec, signal);
    try {
      const monitor = new Monitor(cluster, system, {});
      expect(await monitor.untilReady(60_000, signal)).toBe(true);
      const address = await cluster.servers.endpoint('c1', 'kv', 'port-8080');
      expect(address.host).toBe('127.0.0.1');
      expect(await (await fetch(`http://127.0.0.1:${address.port}`)).text()).toBe('hello');

      await cluster.processes.kill('kv');
      await cluster.processes.restart('kv');
      expect((await cluster.nodeState('kv')).status).toBe('running');
      expect(await acceptsConnection(address, 5_000)).toBe(true);
      expect(await monitor.poll()).toEqual(new Map([['kv', null]]));
      expect(monitor.errors.size).toBe(0);
    } finally {
      expect(await cluster.stop()).toEqual([]);
    }
  });
});
