// Runs that start from a snapshot of the volumes.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import { executeRun } from '../../src/launch/execute.ts';
import { reserveRun } from '../../src/launch/preparing.ts';
import { canSnapshot, prepareSnapshot } from '../../src/launch/snapshot.ts';
import { resolveRequest } from '../../src/library/run.ts';
import { findLeftovers } from '../../src/runtime/docker/clean.ts';
import { ensureNodeImage } from '../../src/runtime/docker/images/node-image.ts';
import { findPayload } from '../../src/runtime/docker/images/package-files.ts';
import { createDockerRuntime } from '../../src/runtime/docker/runtime.ts';
import { writeProject } from '../support/compose-services.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { describeWithEngine, engine } from './support/engine.ts';

const NAME = `snapshot${process.pid}`;

/** Keeps its ids in memory, and ignores SIGTERM. */
const SERVER = `
  import fs from 'node:fs';
  import http from 'node:http';
  import os from 'node:os';
  const ids = [];
  http.createServer(({ method, url }, response) => {
    if (url === '/setup') fs.appendFileSync('/data/setups', 'x');
    else if (method === 'POST') ids.push(url.slice(1));
    response.end(JSON.stringify(method === 'GET' ? ids : {}));
  }).listen(3000);`;

const INSTALLER = `${SERVER}
  const isFirst = !fs.existsSync('/data/file');
  const found = ['/data', '/shared', '/bound'].map((root) => {
    process.chdir(root);
    if (isFirst) {
      fs.writeFileSync('file', 'text', { mode: 0o640 });
      fs.linkSync('file', 'hard');
      fs.symlinkSync('file', 'soft');
      for (const path of ['.', 'file']) fs.chownSync(path, 70, 71);
      fs.chmodSync('.', 0o2750);
    }
    const [directory, file] = ['.', 'file'].map((path) => fs.statSync(path));
    const modes = [directory, file].map(({ mode }) => mode.toString(8));
    return [directory.uid, file.gid, ...modes, file.nlink, fs.readlinkSync('soft')].join(' ');
  });
  const seeds = fs.readFileSync('/shared/seeds').length;
  console.log({ isFirst, seeds, isSetUp: fs.existsSync('/data/setups') });
  console.log('files:', [...new Set(found)].join(), 'in all');`;

async function stackOf(services) {
  const { tag } = await ensureNodeImage(engine(), findPayload(), () => undefined);
  const folder = writeProject({ ...services, app: { expose: [3000], ...services.app } }, tag);
  writeFileSync(join(folder, 'compose.yaml'), 'volumes: { shared: {} }\n', { flag: 'a' });
  const system = {
    compose: './compose.yaml',
    setup: [{ post: '/setup' }],
    actions: { save: { post: '/{id}' } },
    checks: { once: { exactlyOnce: 'save', get: '/' } },
  };
  const config = join(folder, 'ordeal.yaml');
  writeFileSync(config, stringify({ systems: { [NAME]: system } }));
  const out = temporaryFolder('runs');
  const request = { system: NAME, config, out, nemesis: ['none'], timeLimitMs: 1_000 };
  const chosen = await resolveRequest(request);
  const runtime = createDockerRuntime({ engine: engine() });
  const { planned } = await reserveRun(chosen, runtime);
  const { signal } = new AbortController();
  return { chosen, planned, runtime, signal, directory: runDirectory() };
}

function runDirectory() {
  const directory = join(temporaryFolder('runs'), NAME, 'run');
  mkdirSync(directory, { recursive: true });
  return directory;
}

async function leftovers() {
  return (await findLeftovers(engine())).filter(({ run }) => run?.startsWith(NAME));
}

describeWithEngine('a snapshot', () => {
  it('gives parallel runs the files of the first start and its jobs, without the setup', async () => {
    const volumes = ['.:/app:ro', '/data', 'shared:/shared', './bound:/bound'];
    const stack = await stackOf({
      seed: { program: `(await import('node:fs')).appendFileSync('/shared/seeds', 'x');`, volumes },
      app: {
        program: INSTALLER,
        volumes,
        depends_on: { seed: { condition: 'service_completed_successfully' } },
      },
    });
    expect(canSnapshot(stack)).toBe(true);
    expect(canSnapshot({ ...stack, runtime: { ...stack.runtime, name: 'sim' } })).toBe(false);
    const snapshot = await prepareSnapshot(stack);
    onTestFinished(() => snapshot.remove());
    await Promise.all(
      [runDirectory(), runDirectory()].map(async (directory) => {
        const { results } = await executeRun({ ...stack, directory, snapshot });
        expect(results.verdict).toBe('valid');
        const log = readFileSync(join(directory, 'nodes/app.log'), 'utf8');
        expect(log).toContain('{ isFirst: false, seeds: 1, isSetUp: false }');
        expect(log).toContain('files: 70 71 42750 100640 2 file in all');
      }),
    );
    expect(await leftovers()).toMatchObject([{ kind: 'volume', owner: 'alive' }]);
    await snapshot.remove();
    expect(await leftovers()).toEqual([]);
  });

  it('is not used by a run with a wipe', async () => {
    const program = `${SERVER}; console.log('found', +fs.existsSync('/data/id')); fs.writeFileSync('/data/id', 'x');`;
    const stack = await stackOf({ app: { program } });
    const snapshot = await prepareSnapshot(stack);
    onTestFinished(() => snapshot.remove());
    const params = { type: 'wipe', lastCopy: true };
    const plan = [
      { id: 'f1', kind: 'disk', at: 100, until: 200, targets: { select: 'all' }, params },
    ];
    const planned = { ...stack.planned, spec: { ...stack.planned.spec, plan } };
    const directory = runDirectory();
    await executeRun({ ...stack, planned, directory, snapshot });
    const log = readFileSync(join(directory, 'nodes/app.log'), 'utf8');
    expect(log.match(/found \d/g)).toEqual(['found 0', 'found 0']);
  });

  const storesAddress = `fs.writeFileSync('/data/peers', os.networkInterfaces().eth0[0].address);`;
  const seed = {
    program: `(await import('node:fs')).writeFileSync('/data/done', '');
      await fetch('http://app:3000/first', { method: 'POST' });`,
    restart: 'on-failure',
  };
  it.each([
    ['a file contains an address', { app: { program: SERVER + storesAddress } }],
    ['the effect of a job is only in memory', { app: { program: SERVER }, seed }],
  ])('is not taken if %s', async (_, services) => {
    expect(await prepareSnapshot(await stackOf(services))).toBeNull();
    expect(await leftovers()).toEqual([]);
  });

  it('needs a volume, and reports a failed start as a run does', async () => {
    const stack = await stackOf({ app: { program: 'null.pool;', volumes: ['.:/app:ro'] } });
    expect(canSnapshot(stack)).toBe(false);
    await expect(prepareSnapshot(stack)).rejects.toThrow(/app exited during startup: .*'pool'/);
    expect(await leftovers()).toEqual([]);
  });
});
