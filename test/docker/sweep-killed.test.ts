// A sweep that gets SIGKILL leaves nothing in the engine.

import { expect, it } from 'vitest';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { describeWithEngine, engine } from './support/engine.ts';
import { resourcesOf } from './support/resources.ts';

describeWithEngine('a sweep', () => {
  it('is removed after SIGKILL, without `ordeal clean`', async () => {
    const words = ['sweep', 'raft-kv', '--runtime', 'docker', '--level', 'scenarios'];
    const sweep = startOrdeal(words, { DOCKER_HOST: engine().address }, temporaryFolder('killed'));
    let progress = '';
    sweep.stderr.on('data', (chunk) => {
      progress += chunk;
    });
    await expect.poll(() => progress, { timeout: 100_000 }).toContain('a cluster starts in');
    expect(await resourcesOf(sweep.pid)).toBeGreaterThan(0);
    sweep.kill('SIGKILL');
    await sweep;
    await expect.poll(() => resourcesOf(sweep.pid), { timeout: 60_000, interval: 500 }).toBe(0);
  });
});
