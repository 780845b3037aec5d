// examples/gitea against an unmodified Gitea: a login form, a flow of two steps, and paged observations.

import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { root } from '../support/imports.ts';
import { isThere } from '../support/requirements.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { describeWithEngine, engine } from './support/engine.ts';
import { buildGiteaImage } from './support/gitea.ts';
import { useLocalPostgres } from './support/postgres.ts';

const PASSWORD = 'marker-password-7391';
const PLAN = JSON.stringify([
  {
    id: 'f1',
    kind: 'kill',
    at: 2_000,
    until: 3_000,
    targets: { select: 'nodes', nodes: ['gitea'] },
  },
]);

isThere('micromamba', 'Gitea');

describeWithEngine('the Gitea example', () => {
  let folder = '';
  let image = '';

  beforeAll(async () => {
    folder = temporaryFolder('gitea');
    cpSync(join(root, 'examples/gitea'), folder, { recursive: true });
    [image] = await Promise.all([buildGiteaImage(engine()), useLocalPostgres(engine(), folder)]);
  });

  it('keeps its rules when Gitea is killed, and stores no password', async () => {
    const flags = '--time-limit 5s --rate 10 --concurrency 2 --op-timeout 20s --seed 1 --json';
    const { exitCode, stdout, stderr } = await startOrdeal(
      ['run', ...flags.split(' '), '--plan', PLAN],
      { DOCKER_HOST: engine().address, GITEA_IMAGE: image, PASSWORD },
      folder,
    );
    expect(exitCode, stdout + stderr).toBe(0);
    const { results, directory } = JSON.parse(stdout);
    expect(results.checkers).toMatchObject({
      'listed-once': { verdict: 'valid' },
      'time-logged-once': { verdict: 'valid' },
      'time-adds-up': { verdict: 'valid' },
    });
    const stored = readdirSync(resolve(folder, directory), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'utf8'));
    expect([stdout, stderr, ...stored].filter((text) => text.includes(PASSWORD))).toEqual([]);
  });
});
