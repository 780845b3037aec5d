// Spare nodes and versions in both real runtimes.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { RUN_LABEL } from '../../src/runtime/docker/engine/labels.ts';
import { describeBaseImage } from '../../src/runtime/docker/images/base-image.ts';
import { ensureNodeImage } from '../../src/runtime/docker/images/node-image.ts';
import { findPayload } from '../../src/runtime/docker/images/package-files.ts';
import { createDockerRuntime } from '../../src/runtime/docker/runtime.ts';
import { createProcessRuntime } from '../../src/runtime/process/runtime.ts';
import { checkProgramLaunches, launchSpec } from '../support/launches.ts';
import { newRunId } from './support/cluster.ts';
import { describeWithEngine, engine } from './support/engine.ts';

/** Serves the arguments of all its starts. */
const SERVER = `
  const [, file, about] = process.argv;
  fs.appendFileSync(file, about + ';');
  http.createServer((_, response) => response.end(fs.readFileSync(file))).listen(8080);`;

/** `same` is v1 under another name, and `missing` has no program. */
async function serverSpec(versions: readonly string[]) {
  const second = await ensureNodeImage(engine(), findPayload(), () => undefined);
  const sourcesOf = (version) =>
    version === 'missing'
      ? [
          { kind: 'build', dockerfile: '/nowhere/Dockerfile' },
          { kind: 'command', path: '/nowhere/server' },
        ]
      : [
          {
            kind: 'image',
            name: version === 'v2' ? second.tag : describeBaseImage(engine()).tag,
            program: 'node',
          },
          { kind: 'command', path: process.execPath },
        ];
  const node = ({ version, nodes, joining = [], life, data }) => ({
    ports: { http: 8080 },
    processes: [
      {
        name: 'server',
        sources: sourcesOf(version),
        args: ['-e', SERVER, `${data('d')}/starts`, `${life} of ${nodes} joins [${joining}]`],
        env: version === 'v2' ? { FORMAT: '2' } : {},
        files: {},
        stop: { signal: 'SIGKILL', graceMs: 0 },
      },
    ],
  });
  return { ...launchSpec(newRunId()), versions, implementation: { kind: 'server', node } };
}

const DRAINING = `
process.on('SIGTERM', () => setTimeout(() => process.exit(0), Number(process.argv[1])));
require('node:http').createServer().listen(8080);`;

const { signal } = new AbortController();

describeWithEngine('launches', () => {
  describe.each([
    ['process', () => createProcessRuntime()],
    ['docker', () => createDockerRuntime({ engine: engine() })],
  ])('on %s', (name, runtime) => {
    it('a program starts as a spare, and in another version', () =>
      checkProgramLaunches(runtime(), newRunId()));

    it('a server keeps its data, and its fingerprint changes only with what runs', async () => {
      const spec = await serverSpec(['v1', 'same', 'v2']);
      const cluster = await runtime().start({ ...spec, needs: ['power-loss'] }, signal);
      const { processes, launches, servers, disks } = cluster;
      const read = async (node) => {
        await expect
          .poll(() => servers.isListening(node, 'http', 1_000), { timeout: 30_000 })
          .toBe(true);
        const { host, port } = await servers.endpoint('c1', node, 'http');
        return (await fetch(`http://${host}:${port}`, { headers: { connection: 'close' } })).text();
      };
      const restartIn = async (version) => {
        await read('n1');
        launches.setLaunch('n1', { version });
        await processes.kill('n1');
        await processes.restart('n1');
        return launches.runningVersion('n1');
      };
      try {
        await disks.checkpoint();
        for (const action of ['pause', 'resume', 'terminate', 'kill'])
          await processes[action]('n2');
        await disks.cutPower('n2', 'lost');
        expect(await cluster.nodeState('n2')).toEqual({ status: 'down', life: null });
        expect(await servers.isListening('n2', 'http', 1_000)).toBe(false);
        launches.setLaunch('n2', { joining: ['n1', 'n3'] });
        await processes.restart('n2');
        expect(await read('n2')).toBe('1 of n1 joins [n1,n3];');
        expect(disks.withVolumes()).toEqual(['n1', 'n2']);

        const { fingerprint } = await launches.runningVersion('n1');
        expect(await restartIn('same')).toEqual({ name: 'same', fingerprint });
        const [program, settings] = (await restartIn('v2')).fingerprint.split('/');
        expect(fingerprint.startsWith(program)).toBe(name === 'process');
        expect(fingerprint.endsWith(settings)).toBe(false);
        expect(await read('n1')).toBe('1 of n1 joins [];2 of n1 joins [];3 of n1 joins [];');
      } finally {
        expect(await cluster.stop()).toEqual([]);
      }
    });

    it('a graceful stop waits for the grace period, and reports a kill', async () => {
      const spec = await serverSpec(['v1']);
      const node = (place) => {
        const { ports, processes } = spec.implementation.node(place);
        const stop = { signal: 'SIGTERM', graceMs: place.id === 'n1' ? 1_000 : 60_000 };
        const args = ['-e', DRAINING, place.id === 'n1' ? '60000' : '100'];
        return { ports, processes: [{ ...processes[0], args, stop }] };
      };
      const implementation = { kind: 'server', node };
      const cluster = await runtime().start({ ...spec, spares: ['n3'], implementation }, signal);
      const stop = async (id) => {
        await expect
          .poll(() => cluster.servers.isListening(id, 'http', 1_000), { timeout: 30_000 })
          .toBe(true);
        return cluster.processes.terminate(id);
      };
      try {
        expect(await Promise.all(['n1', 'n2'].map(stop))).toEqual([
          { killedAfterMs: 1_000 },
          { killedAfterMs: null },
        ]);
        expect(await cluster.processes.terminate('n1')).toBeNull();
      } finally {
        expect(await cluster.stop()).toEqual([]);
      }
    });

    it('a missing version is refused before any node starts', async () => {
      const spec = await serverSpec(['v1', 'missing']);
      await expect(runtime().start(spec, signal)).rejects.toThrow(/^version missing: .*nowhere/);
      expect(existsSync(join(spec.directory, 'nodes'))).toBe(false);
      const filters = { label: [`${RUN_LABEL}=${spec.runId}`] };
      expect(await engine().docker.listNetworks({ filters })).toEqual([]);
    });
  });
});
