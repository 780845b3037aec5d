// Distinguishes late effects, lost effects and unanswered requests in a simulated application.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { violationsOf } from '../../src/run/findings/signature.ts';
import { COUNTED, queueApp, STORED } from '../support/queue-app.ts';
import { nightlyRows, nightlyTest } from '../support/tiers.ts';
import { startOrdeal } from './support/ordeal.ts';

const LONG = { timeout: 600_000 };
const call = { from: 'app', to: 'store', name: 'POST /orders' };
const point = { kind: 'calls', id: 'store', phase: 'action', call, path: [] };
const PLAN = [
  { id: 'f1', kind: 'point', at: 1, until: 5_000, params: { point, effect: 'lost-request' } },
];

async function simulate(folder, file, ...words) {
  await startOrdeal([...words, '--runtime', 'sim', '--seed', '1'], {}, folder);
  return JSON.parse(readFileSync(join(folder, 'runs', 'latest', file), 'utf8'));
}

it.each([
  ['late', STORED, [], ['late-effect']],
  ['hang', STORED, ['recovery/unanswered'], []],
  ...nightlyRows(
    ['slow', STORED, [], []],
    ['paused', STORED, [], ['late-effect']],
    ['stalled', STORED, ['recovery/stalled', 'stored/lost-effect'], []],
    ['lost', STORED, ['stored/lost-effect'], []],
    ['late', { ...STORED, within: '15s' }, ['stored/lost-effect'], []],
  ),
])('a run in the mode %s with the check %j', LONG, async (mode, check, signatures, warnings) => {
  const folder = queueApp(mode, check);
  const results = await simulate(folder, 'results.json', 'run', '--plan', JSON.stringify(PLAN));
  expect(results.doubts).toEqual([]);
  expect(violationsOf(results).map(({ signature }) => signature)).toEqual(signatures);
  expect((results.warnings ?? []).map(({ code }) => code)).toEqual(warnings);
});

for (const [mode, check, signature] of [
  ['next-request', STORED, 'stored/lost-effect'],
  ['next-request', COUNTED, 'stored/sum-not-conserved'],
  ['hang', STORED, 'recovery/unanswered'],
  ['late', STORED, null],
  ['slow', STORED, null],
]) {
  nightlyTest(`a sweep in the mode ${mode} finds ${signature ?? 'nothing'}`, LONG, async () => {
    const flags = ['--bail', '--only', 'POST /orders'];
    expect(await simulate(queueApp(mode, check), 'sweep.json', 'sweep', ...flags)).toMatchObject(
      signature === null
        ? { verdict: 'valid' }
        : { violations: [{ signature, isConfirmed: true }] },
    );
  });
}
