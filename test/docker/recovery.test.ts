// Crashes and recovery in containers. test/cli/simulated-recovery*.test.ts have the other cases.

import { expect, it } from 'vitest';
import { ensureNodeImage } from '../../src/runtime/docker/images/node-image.ts';
import { findPayload } from '../../src/runtime/docker/images/package-files.ts';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { KILL_STORE, project } from '../support/recovering-app.ts';
import { nightlyTest } from '../support/tiers.ts';
import { describeWithEngine, engine } from './support/engine.ts';

async function run(flaw, options) {
  const { tag: image } = await ensureNodeImage(engine(), findPayload(), () => undefined);
  const words = ['run', '--runtime', 'docker', '--rate', '20', '--json', ...KILL_STORE];
  const folder = project(flaw, { ...options, image });
  const { stdout } = await startOrdeal(words, { DOCKER_HOST: engine().address }, folder);
  return JSON.parse(stdout).results;
}

describeWithEngine('an application in containers', () => {
  it('is restarted by its policy after a crash', async () => {
    const { verdict, doubts, crashes, faults } = await run('crashes', { restart: 'always' });
    expect([verdict, doubts]).toEqual(['valid', []]);
    expect(crashes[0]).toMatchObject({ node: 'app', faults: ['f1'], restart: 'policy' });
    expect(crashes[0].reason).toContain('Error: lost the connection to the store');
    expect(faults[0].recovery.outcome).toBe('recovered');
  });

  nightlyTest('is invalid if its worker stalls', async () => {
    const { checkers } = await run('stalls');
    expect(checkers.recovery.anomalies).toMatchObject([
      { kind: 'stalled', details: { faults: ['f1'] } },
    ]);
  });
});
