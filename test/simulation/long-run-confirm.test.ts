// A replay of this program differs from its first run, so a doubt shows that it was replayed.

import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { registryFor } from '../../src/registry/open.ts';
import { simulateAndConfirm } from '../../src/search/confirm.ts';
import { runSpec } from '../support/run-spec.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

it('does not replay the violation of a long run', async () => {
  const folder = temporaryFolder('long-confirm');
  cpSync(new URL('../cli/simulated-set', import.meta.url), folder, { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{"type":"module"}');
  const directory = join(folder, 'out', 'fails-once', 'run');
  mkdirSync(directory, { recursive: true });
  const warnings = [];
  const { results } = await simulateAndConfirm(
    runSpec({ system: 'fails-once', workload: 'set', nodes: 1, rate: 10, timeLimitMs: 1_000 }),
    {
      registry: await registryFor(['fails-once'], join(folder, 'ordeal.config.ts')),
      directory,
      replayedEventsMax: 5,
      observer: { warning: (text) => warnings.push(text) },
    },
  );
  expect(results).toMatchObject({ verdict: 'invalid', doubts: [] });
  expect(warnings).toEqual([expect.stringContaining('use ordeal replay')]);
  expect(results.warnings).toEqual([{ code: 'not-replayed', text: warnings[0] }]);
});
