// The default levels of a sweep, for a service that unpacks itself at its first start.

import { chmodSync } from 'node:fs';
import { expect, it } from 'vitest';
import { ensureNodeImage } from '../../src/runtime/docker/images/node-image.ts';
import { findPayload } from '../../src/runtime/docker/images/package-files.ts';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { projectWith } from '../support/project-files.ts';
import { describeWithEngine, engine } from './support/engine.ts';

const SERVER = String.raw`
  import fs from 'node:fs';
  import http from 'node:http';
  const words = 'admin block cache date embed feed group image list media'.split(' ');
  for (const directory of fs.existsSync('/data/ids') ? [] : words) {
    fs.mkdirSync('/data/' + directory, { recursive: true });
    for (const name of words) fs.writeFileSync('/data/' + directory + '/' + name, 'x'.repeat(1600));
  }
  const log = fs.openSync('/data/ids', 'a');
  fs.fsyncSync(fs.openSync('/data', 'r'));
  const ids = () => fs.readFileSync('/data/ids', 'utf8').match(/[\w-]{36}/g) ?? [];
  http.createServer(({ method, url }, response) => {
    if (method === 'GET') return response.end(JSON.stringify(ids()));
    fs.writeSync(log, '\n' + url.slice(1) + '\n');
    fs.fsyncSync(log);
    response.end();
  }).listen(3000);`;

describeWithEngine('a sweep', { timeout: 600_000 }, () => {
  it('is valid without the first start, and counts its faults', async () => {
    const { tag } = await ensureNodeImage(engine(), findPayload(), () => undefined);
    const service = {
      ...{ image: tag, user: '0', entrypoint: ['node', '/app/server.mjs'], restart: 'always' },
      ...{ expose: [3000], volumes: ['./server.mjs:/app/server.mjs:ro', 'data:/data'] },
    };
    const app = {
      compose: './compose.yaml',
      actions: { save: { post: '/{id}' } },
      checks: { once: { exactlyOnce: 'save', get: '/' } },
    };
    const folder = projectWith({
      'server.mjs': SERVER,
      'compose.yaml': JSON.stringify({ services: { app: service }, volumes: { data: {} } }),
      'ordeal.yaml': JSON.stringify({ systems: { app } }),
    });
    chmodSync(folder, 0o755);
    const words = ['sweep', '--runtime', 'docker', '--seed', '1', '--time-limit', '3m', '--json'];
    const { exitCode, stdout, stderr } = await startOrdeal(
      words,
      { DOCKER_HOST: engine().address },
      folder,
    );
    expect(exitCode, stderr).toBe(0);
    const { results, extend } = JSON.parse(stdout);
    const levels = Object.fromEntries(results.levels.map((each) => [each.level, each]));
    expect(levels).toMatchObject({
      core: { result: 'valid' },
      startup: { result: 'not-run' },
    });
    expect(levels.files.tried).toBeGreaterThan(0);
    expect(levels.startup.faults).toBeGreaterThan(400);
    expect(extend).toContain('--level startup');
  });
});
