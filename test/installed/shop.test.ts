// The package's shop in Docker, with the first runs and the sweep of its tutorial.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeWithEngine, engine } from '../docker/support/engine.ts';
import { copyShop } from '../docker/support/shop.ts';
import { commandsOf } from '../support/page-commands.ts';
import { pinned } from '../support/pinned.ts';
import { installedProject } from './project.ts';

const [, brokenRun, correctRun, brokenSweep] = commandsOf('docs/applications/your-application.md');

/**
 * The id of the point at which app-1 commits an order. Its description also matches every
 * interleaving with the outbox's calls, and a sweep reaches app-2 only after other faults.
 */
const ORDER_COMMIT = 'cc605904cd';

describeWithEngine('the shop', { timeout: 700_000 }, () => {
  const { folder, ordeal } = installedProject(pinned('pg@8'));
  const cwd = join(folder, 'shop');
  const run = ({ words, env }, exitCode) => ordeal(words, exitCode, { cwd, env });

  beforeAll(() => copyShop(engine(), cwd, join(folder, 'node_modules/ordeal')));

  it('charges twice in a run with its bug', async () => {
    expect(await run(brokenRun, 1)).toMatch(/more than once.*check: charged-once/s);
  });

  it('is valid in a run without a bug', async () => {
    expect(await run(correctRun, 0)).toMatch(/^valid .* on docker.*charged-once\s+valid/s);
  });

  it('fails a sweep at the commit with its bug, and passes there without', async () => {
    const sweep = () => JSON.parse(readFileSync(join(cwd, 'runs/latest/sweep.json'), 'utf8'));
    expect(await run(brokenSweep, 1)).toMatch(
      /`charged-once` fails if .*`COMMIT` after `INSERT INTO outbox`/,
    );
    // These share one cluster. Kills and long faults would each start another.
    const faults = ['lost-request', 'lost-reply', 'error', 'clean-close', 'hold', 'early-retry'];
    const only = faults.flatMap((fault) => ['--only', `${ORDER_COMMIT}:${fault}`]);
    const words = ['sweep', ...only, '--seed', '2'];
    expect(await run({ words, env: {} }, 0)).toMatch(/^valid /);
    expect(sweep().counts).toMatchObject({ pending: 0, violated: 0 });
    expect(sweep().counts.passed).toBeGreaterThan(0);
  });
});
