// A user's cluster in Docker: the replicated store of test/sensitivity, with its TypeScript config.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeWithEngine } from '../docker/support/engine.ts';
import { expectValid, LOST_WRITE } from '../sensitivity/matrix.ts';
import { root } from '../support/imports.ts';
import { installedProject } from './project.ts';

describeWithEngine("a user's cluster", () => {
  const { folder, ordeal } = installedProject();
  const cwd = join(folder, 'store');
  const results = () => JSON.parse(readFileSync(join(cwd, 'runs/latest/results.json'), 'utf8'));

  beforeAll(() => {
    cpSync(join(root, 'test/sensitivity/store'), cwd, { recursive: true });
    const kit = join(folder, 'node_modules/ordeal/clients/node/ordeal-client.mjs');
    cpSync(kit, join(cwd, 'ordeal-client.mjs'));
  });

  it('is valid with default flags, after a failover', async () => {
    const stdout = await ordeal('run mapping --option redirects=1,logs-panic=1 --seed 1', 0, {
      cwd,
    });
    expect(stdout).toMatch(/^valid .* 3 nodes on docker/);
    expectValid(results());
  });

  it('is invalid with a split brain', async () => {
    const line = 'run program --option flaw=split-brain --rate 20 --stop-on-violation --seed 1';
    expect(await ordeal(line, 1, { cwd })).toMatch(/^invalid .* on docker/);
    const kinds = results().checkers['list-append'].anomalies.map(
      ({ kind }) => `list-append/${kind}`,
    );
    expect(kinds).toContainEqual(expect.stringMatching(LOST_WRITE));
  });
});
