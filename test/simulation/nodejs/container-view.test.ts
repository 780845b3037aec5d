// A simulated program's user, pid, signals and host names. The expected values are Docker's.

import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { openProject } from '../../../src/config/compose/open-project.ts';
import type { ServerImplementation, ServerProcess } from '../../../src/runtime/implementation.ts';
import { containerIdentity } from '../../../src/runtime/sim/nodejs/identity.ts';
import { forwardedSignal } from '../../../src/runtime/sim/nodejs/signals.ts';
import { projectWith } from '../../support/project-files.ts';
import { simulateServers } from '../../support/simulated-servers.ts';
import { slowTest } from '../../support/tiers.ts';
import { program } from './kernel/programs.ts';

const IDLE = 'setInterval(() => {}, 1e6);';

function service(source: string, { user, ...settings }: Record<string, unknown> = {}) {
  const mounts = [{ target: '/app', path: dirname(program(source, 'mjs')) }];
  return {
    ...{ name: 'main', args: ['node', 'main.mjs'], env: {}, files: {}, user },
    sources: [{ kind: 'image', name: 'node:24' }],
    stop: { signal: 'SIGTERM', graceMs: 3_000 },
    container: {
      workingDir: '/app',
      mounts,
      capAdd: [],
      capDrop: [],
      ulimits: [],
      tmpfs: {},
      ...settings,
    },
  } as ServerProcess;
}

/** `store-1` is a replica of `store`. */
function simulate(
  services: Record<string, ServerProcess>,
  drive?: Parameters<typeof simulateServers>[1],
) {
  const implementation: ServerImplementation = {
    kind: 'server',
    absentHosts: ['Collector'],
    node: ({ id }) => ({
      processes: [services[id] as ServerProcess],
      ports: {},
      aliases: [id.replace(/-\d$/, '')],
    }),
  };
  return simulateServers({}, drive, { implementation, nodes: Object.keys(services) });
}

function builtService(instructions: string, files: Record<string, string>, settings = {}) {
  const folder = projectWith({
    Dockerfile: `FROM node:24\nWORKDIR /app\nCOPY . .\nCMD ["node", "main.js"]\n${instructions}`,
    'compose.yaml': JSON.stringify({ services: { app: { build: '.', ...settings } } }),
    ...files,
  });
  return openProject(join(folder, 'compose.yaml')).services.get('app')?.process as ServerProcess;
}

describe('a program in a container', () => {
  it.each([
    ['STOPSIGNAL SIGINT', {}, 'SIGINT'],
    ['STOPSIGNAL 2', {}, 'SIGINT'],
    ['STOPSIGNAL SIGINT', { stop_signal: 'term' }, 'SIGTERM'],
    ['SHELL ["/bin/bash", "-o", "pipefail", "-c"]\nCMD node main.js', {}, 'SIGTERM'],
  ])('with %j and %j is stopped by %s', async (instructions, settings, signal) => {
    const source = `${IDLE} for (const name of ['SIGINT', 'SIGTERM'])
      process.on(name, () => console.log(name));`;
    const app = builtService(instructions, { 'main.js': source }, settings);
    const { lines } = await simulate({ app }, async ({ cluster, sleep }) => {
      await sleep(100);
      await cluster.processes.terminate('app');
    });
    expect(lines('app')).toEqual([signal]);
  });

  slowTest.each([
    [false, '1'],
    [true, '0'],
  ])('with nocopy: %s finds %s files in a new volume', async (nocopy, count) => {
    const files = {
      'main.js': "console.log(require('fs').readdirSync('data').length);",
      'data/seed': '',
    };
    const app = builtService('', files, { volumes: [{ target: '/app/data', volume: { nocopy } }] });
    expect((await simulate({ app })).lines('app')).toEqual([count]);
  });

  it("prefers the container's variables to those of --env-file", async () => {
    const app = builtService('CMD ["node", "--env-file=app.env", "main.js"]', {
      'main.js': 'const { HOSTNAME, HOME, A } = process.env; console.log(HOSTNAME, HOME, A);',
      'app.env': 'HOSTNAME=localhost\nHOME=/home/me\nA=1',
    });
    expect((await simulate({ app })).lines('app')).toEqual(['app /root 1']);
  });

  slowTest.each([
    [{}, '1 0 0 0 /root root'],
    [{ user: 'node:33', hasInit: true }, '7 1 1000 33 /home/node node'],
    [{ user: '1234' }, '1 0 1234 0 / ENOENT'],
  ])('has the identity for %j', async (settings, expected) => {
    const source = `import os from 'node:os';
      let name;
      try { name = os.userInfo().username } catch (error) { name = error.info.code }
      const { HOME, HOSTNAME, PATH, NODE_VERSION } = process.env;
      console.log(process.pid, process.ppid, process.getuid(), process.getgid(), HOME, name);
      console.log(HOSTNAME, os.hostname(), PATH.includes('/usr/bin'), 'v' + NODE_VERSION);`;
    const { lines } = await simulate({ my_app: service(source, settings) });
    expect(lines('my_app')).toEqual([expected, `my-app my-app true ${process.version}`]);
  });

  slowTest('gives up root for good', async () => {
    const app = service(`process.setgid('node'); process.setuid('node');
      try { process.setuid(0) } catch ({ code }) { console.log(process.getuid(), code) }`);
    expect((await simulate({ app })).lines('app')).toEqual(['1000 EPERM']);
  });

  it('ignores SIGTERM as process 1, and restarts with the same pid and a later clock', async () => {
    const app = service(`process.kill(process.pid, 'SIGKILL'); ${IDLE}
      console.log(process.pid, process.kill(1, 0), process.hrtime()[0]);`);
    const { lines } = await simulate({ app }, async ({ cluster, sleep }) => {
      await sleep(100);
      await cluster.processes.terminate('app');
      await cluster.processes.restart('app');
      await sleep(100);
    });
    expect(lines('app')).toEqual(['1 true 1', '1 true 4']);
  });

  it.each([
    [['tini'], 7, 'SIGTERM'],
    [['sh'], 7, null],
    [['npm'], 17, 'SIGTERM'],
    [['npm', 'sh'], 18, 'SIGKILL'],
  ])('behind %j has pid %i, and a stop reaches it as %s', (parents, pid, signal) => {
    const identity = containerIdentity(service(''), { directories: [], volumes: [], parents }, 'a');
    expect([identity?.pid, identity && forwardedSignal('SIGTERM', identity)]).toEqual([
      pid,
      signal,
    ]);
  });

  slowTest('resolves the names of the cluster, and records only a mistyped one', async () => {
    const source = `import dns from 'node:dns/promises';
      await new Promise((resolve) => setTimeout(resolve, 1000));
      const all = async (name) => (await dns.lookup(name, { all: true })).map((one) => one.address);
      const orders = new Set();
      for (let count = 0; count < 30; count++) orders.add(String(await all('STORE.')));
      console.log([...orders].sort().join(' '));
      const answers = [
        all('store-1'), dns.resolve4('store-1'), dns.reverse('10.77.0.3'), dns.resolve6('store'),
        dns.resolveTxt('_grpc_config.store'), all('collector'), all('stoer'), dns.resolve4('sotre'),
      ].map((answer) => answer.catch(({ code }) => code));
      console.log((await Promise.all(answers)).join(' '), ...dns.getServers());`;
    const app = service(source, { extraHosts: ['store-1:::1'] });
    const { lines, cluster } = await simulate({
      app,
      'store-1': service(IDLE),
      'store-2': service(''),
    });
    expect(lines('app')).toEqual([
      '10.77.0.2,10.77.0.3 10.77.0.3,10.77.0.2',
      '::1 10.77.0.2 store-2 ENODATA ENOTFOUND ENOTFOUND ENOTFOUND ENOTFOUND 127.0.0.11',
    ]);
    const refused = cluster.refusals.list().map(({ text }) => /host name (\w+)/.exec(text)?.[1]);
    expect(refused).toEqual(['stoer', 'sotre']);
  });
});
