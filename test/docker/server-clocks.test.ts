// The clock of a database that is not Ordeal's is wrong by its own word, also in its next life.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyRows } from '../support/tiers.ts';
import { describeWithEngine, engine } from './support/engine.ts';

const targets = { select: 'all' };
const params = { type: 'jump', offsetMs: 3_600_000 };
/** The clock is set while the node is down: all that is seen of it is of the life after. */
const PLAN = [
  { id: 'f1', kind: 'kill', at: 500, until: 2_000, targets },
  { id: 'f2', kind: 'clock', at: 1_000, until: 7_000, targets, params },
];

describeWithEngine('the clock of etcd, a Go program without a clock hook', () => {
  it.for(['docker', ...nightlyRows('process')])('is verified in %s', async (runtime, { skip }) => {
    skip(process.arch !== 'x64', "Debian 12's etcd reads the time through the vDSO only on x86-64");
    const folder = temporaryFolder('clocks');
    writeFileSync(join(folder, 'plan.json'), JSON.stringify(PLAN));
    const words = `run etcd --nodes 1 --plan plan.json --time-limit 8s --json --runtime ${runtime}`;
    const variables = { DOCKER_HOST: engine().address };
    const { stdout, stderr } = await startOrdeal(words.split(' '), variables, folder);
    const { faults = [] } = JSON.parse(stdout || '{}').results ?? {};
    expect(faults.find(({ id }) => id === 'f2')?.evidence, stderr).toMatchObject({
      effective: true,
      summary: 'n1 off by 3600000 ms',
    });
  });
});

describeWithEngine('the clock of Redis', () => {
  it.for(['docker', ...nightlyRows('process')])(
    'stays wrong over a kill in %s',
    async (runtime) => {
      const folder = temporaryFolder('clocks');
      writeFileSync(join(folder, 'plan.json'), JSON.stringify(PLAN));
      const words = `run redis --nodes 1 --plan plan.json --time-limit 8s --json --runtime ${runtime}`;
      const variables = { DOCKER_HOST: engine().address };
      const { stdout, stderr } = await startOrdeal(words.split(' '), variables, folder);
      const { faults = [], doubts } = JSON.parse(stdout || '{}').results ?? {};
      expect(faults, stderr).toContainEqual(
        expect.objectContaining({
          kind: 'clock',
          evidence: expect.objectContaining({ effective: true, mechanism: 'vDSO of each process' }),
        }),
      );
      expect(doubts).not.toContainEqual(expect.objectContaining({ code: 'fault-not-carried-out' }));
    },
  );
});
