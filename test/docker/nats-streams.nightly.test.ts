// The NATS `streams` workload on a real server, which loses only in-memory streams when it is killed.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ordeal } from '../cli/support/ordeal.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { describeWithEngine, engine } from './support/engine.ts';

/** By then, streams have been recreated and retired, so no later deletion can explain their loss. */
const kill = { id: 'f1', kind: 'kill', at: 14_000, until: 15_000, targets: { select: 'all' } };

describeWithEngine('recreated NATS streams', () => {
  it.each([
    ['file', 'valid'],
    ['memory', 'invalid'],
  ])('with %s storage are %s after a kill', async (storage, verdict) => {
    const folder = temporaryFolder('nats');
    const plan = join(folder, 'plan.json');
    writeFileSync(plan, JSON.stringify([kill]));
    const command = `run nats --workload streams --runtime docker --nodes 1 --option storage=${storage}`;
    const load = '--seed 1 --rate 40 --time-limit 20s --json';
    const { stdout, stderr } = await ordeal(
      [...`${command} ${load}`.split(' '), '--plan', plan, '--out', join(folder, 'runs')],
      { DOCKER_HOST: engine().address },
    );
    const { streams } = JSON.parse(stdout).results.checkers;
    expect(streams.verdict, JSON.stringify(streams) + stderr).toBe(verdict);
    if (verdict === 'invalid')
      expect(streams.anomalies).toContainEqual(expect.objectContaining({ kind: 'lost-stream' }));
  });
});
