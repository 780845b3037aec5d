// The disk fault `wipe` on hosted nodes. test/parity/wipe.ts covers servers.

import { expect, test } from 'vitest';
import { simulate } from '../support/bundled.ts';
import { raftKvSpec } from '../support/run-spec.ts';

const WIPE = {
  ...{ id: 'f1', kind: 'disk', at: 500, until: 1_000 },
  ...{ targets: { select: 'all' }, params: { type: 'wipe' } },
};
const GOSSIP = { system: 'gossip', workload: 'g-set' };

const run = async (plan, parts = GOSSIP) =>
  (await simulate(raftKvSpec({ nemesis: [], plan, timeLimitMs: 2_000, rate: 50, ...parts })))
    .results;

test('hits only the spare minority, which restarts', async () => {
  const { verdict, faults, nodes } = await run([WIPE]);
  expect(verdict).toBe('valid');
  expect(faults[0].evidence.summary.match(/n\d lost its data/g)).toHaveLength(2);
  expect(Object.values(nodes)).not.toContain(null);
});

test('loses acknowledged writes if it takes the last copy', async () => {
  const { verdict } = await run([{ ...WIPE, params: { type: 'wipe', lastCopy: true } }]);
  expect(verdict).toBe('invalid');
});

test('is healed before a fault that it masks', async () => {
  const jump = { ...WIPE, id: 'f2', at: 700, until: 9_000, kind: 'clock' };
  const { faults } = await run([
    { ...WIPE, until: 9_000 },
    { ...jump, params: { type: 'jump', offsetMs: 500 } },
  ]);
  const healedAt = (id) => faults.find((fault) => fault.id === id).healedAt;
  expect(healedAt('f1')).toBeLessThanOrEqual(healedAt('f2'));
});

test('is refused without the tolerance', async () => {
  await expect(run([WIPE], {})).rejects.toThrow('wipe may destroy the last good copy');
});
