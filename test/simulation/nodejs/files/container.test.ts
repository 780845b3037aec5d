// The files of a simulated container. The expected values are those of Docker.

import { existsSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import type {
  ContainerSettings,
  ServerImplementation,
  ServerProcess,
} from '../../../../src/runtime/implementation.ts';
import { programNode, simulateServers } from '../../../support/simulated-servers.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { slowTest } from '../../../support/tiers.ts';

function project(files: Record<string, string>): string {
  const root = `${realpathSync(temporaryFolder('container'))}/project`;
  for (const [name, text] of Object.entries({ 'package.json': '{}', ...files })) {
    mkdirSync(dirname(`${root}/${name}`), { recursive: true });
    writeFileSync(`${root}/${name}`, text);
  }
  return root;
}

function service(
  settings: Partial<ContainerSettings>,
  rest: Partial<ServerProcess>,
): ServerProcess {
  const defaults = {
    workingDir: '/app',
    capAdd: [],
    capDrop: [],
    ulimits: [],
    tmpfs: {},
    mounts: [],
  };
  return {
    name: 'app',
    sources: [{ kind: 'image', name: 'node:24' }],
    args: ['node', 'app.js'],
    env: {},
    files: { '/run/secrets/key': 'k' },
    stop: { signal: 'SIGTERM', graceMs: 0 },
    container: { ...defaults, ...settings },
    ...rest,
  };
}

/** Runs all nodes to their end, then restarts n1. Returns the JSON lines of each node. */
async function run(
  nodes: Record<string, (life: number) => ServerProcess>,
  restarts = 0,
): Promise<unknown[][]> {
  const ids = Object.keys(nodes);
  const implementation: ServerImplementation = {
    kind: 'server',
    node: ({ id, life }) => ({ ports: {}, processes: [nodes[id]?.(life) as ServerProcess] }),
  };
  const { lines } = await simulateServers(
    {},
    async ({ cluster, untilDown }) => {
      for (const id of ids) await untilDown(id);
      for (let count = 0; count < restarts; count++) {
        await cluster.disks.checkpoint();
        await cluster.processes.restart('n1');
        await untilDown('n1');
      }
    },
    { implementation, nodes: ids },
  );
  return ids.map((id) => lines(id).map((line) => JSON.parse(line)));
}

slowTest('volumes are shared, and a layer lasts as long as its container', async () => {
  const root = project({
    'app.js': readFileSync(new URL('programs/container.cjs', import.meta.url), 'utf8'),
    'notes.txt': 'a',
    'uploads/old': '',
    'lib/value.js': 'module.exports = 1',
    'lib/object.js': '',
    'key.txt': 'k',
    '../outside': '',
  });
  const settings = {
    tmpfs: { '/cache': '' },
    mounts: [
      { target: '/app', copyOf: root },
      { target: '/app/uploads', volume: 'uploads' },
      { target: '/gallery', volume: 'uploads', isReadOnly: true },
      { target: '/state', copyOf: `${root}/state` },
      { target: '/app/key.txt', path: `${root}/key.txt` },
    ],
  };
  const env = { OUTSIDE: `${dirname(root)}/outside` };
  const seen = await run(
    {
      n1: (life) => service(settings, { env: { ...env, VERSION: life < 3 ? '1' : '2' } }),
      n2: () =>
        service(
          { ...settings, isReadOnly: true },
          { env: { ...env, DELAY_MS: '5000', UV_THREADPOOL_SIZE: '1' } },
        ),
    },
    2,
  );
  const expected = (turn: number, layer: string, isInOrder = false) => ({
    volume: '++'.repeat(turn),
    secondPath: '++'.repeat(turn),
    neighbour: '+'.repeat(turn),
    hidden: ['x'],
    readOnly: 'EROFS',
    access: 'EROFS',
    bind: `a${'+'.repeat(turn)}`,
    nested: '+'.repeat(turn),
    secret: [['key'], 'k'],
    secretWrite: 'EROFS',
    layer,
    tmpfs: '+',
    across: 'EXDEV',
    leak: false,
    notEmpty: 'ENOTEMPTY',
    changedModule: turn,
    oneModule: [true, true],
    envFile: ['yes', false],
    birthtime: true,
    isInOrder,
  });
  expect(seen).toEqual([
    [expected(1, '+++'), expected(3, '++++++'), expected(4, '+++')],
    [expected(2, 'EROFS', true)],
  ]);
  expect(readFileSync(`${root}/notes.txt`, 'utf8')).toBe('a');
});

slowTest(
  "a new volume has only the image's files, and each replica has its own layer",
  async () => {
    const context = project({
      Dockerfile:
        'FROM node:24\nWORKDIR /app\nRUN mkdir -p uploads/new\nCOPY app.js notes.txt ./\nCOPY data data\nVOLUME /app/data /app/uploads',
      '.dockerignore': 'data/*.db',
      'app.js': `const fs = require('fs'); fs.appendFileSync('/app/notes.txt', '+');
      console.log(JSON.stringify([fs.readdirSync('data'), fs.readdirSync('uploads'), fs.readFileSync('notes.txt', 'utf8')]));`,
      'notes.txt': 'a',
      'data/seed': '',
      'data/local.db': '',
      'uploads/old': '',
    });
    const replica = () =>
      service({}, { sources: [{ kind: 'build', context, dockerfile: `${context}/Dockerfile` }] });
    const expected = [[['seed'], ['new'], 'a+']];
    expect(await run({ n1: replica, n2: replica })).toEqual([expected, expected]);
  },
);

slowTest("a container has the files of earlier stages, and the engine's own files", async () => {
  const context = project({
    Dockerfile:
      'FROM node:24 AS first\nCOPY . /src\nFROM node:24\nWORKDIR /app\nCOPY --from=first /src/app.js ./\nCOPY --from=first /src/data data\nCOPY fixtures seed\nVOLUME /app/data /app/seed /app/fixtures',
    '.dockerignore': 'data/*.db',
    'app.js': `const fs = require('fs');
      console.log(JSON.stringify(['data', 'seed', 'fixtures'].map((path) => fs.readdirSync(path))));
      console.log(JSON.stringify([fs.readFileSync('/etc/hostname', 'utf8'), fs.existsSync('/.dockerenv')]));`,
    'data/a': '',
    'data/local.db': '',
    'fixtures/b': '',
    'seed/local': '',
  });
  const sources = [{ kind: 'build', context, dockerfile: `${context}/Dockerfile` }] as const;
  const [lines] = await run({ n1: () => service({}, { sources }) });
  expect(lines).toEqual([
    [['a'], ['b'], []],
    ['n1\n', true],
  ]);
});

slowTest('programs without an image share their package, but not /tmp', async () => {
  const root = project({
    'app.js': `const fs = require('fs');
      setTimeout(() => {
        for (const path of [__dirname + '/log', '/tmp/log', '/var/run/log']) {
          fs.appendFileSync(path, process.env.ID);
          console.log(fs.readFileSync(path, 'utf8'));
        }
      }, process.env.ID === 'n1' ? 5000 : 0);`,
  });
  const node = programNode(`${root}/app.js`);
  const { lines } = await simulateServers({ n1: node, n2: node });
  expect(lines('n1')).toEqual(['n2n1', 'n1', 'n1']);
  expect(existsSync(`${root}/log`)).toBe(false);
});

test('a volume that Redis shares is refused by name', async () => {
  const dump = { target: '/data', volume: 'dump' };
  const mounts = [{ target: '/app', copyOf: project({ 'app.js': '' }) }, dump];
  const redis = service(
    { mounts: [dump] },
    { sources: [{ kind: 'image', name: 'redis:7' }], args: [] },
  );
  await expect(run({ n1: () => service({ mounts }, {}), db: () => redis })).rejects.toThrow(
    'the volume dump cannot be simulated: db shares it with n1',
  );
});
