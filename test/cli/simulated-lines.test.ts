// From a failure of a simulated application to its request and its source line.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { dualWriteProject } from '../support/dual-write.ts';
import { didNotPass, findSeed } from '../support/find-seed.ts';
import { nightlyTest } from '../support/tiers.ts';
import { startOrdeal } from './support/ordeal.ts';

const LONG = { timeout: 600_000 };

function open() {
  const folder = dualWriteProject();
  const text = async (...words: string[]) => (await startOrdeal(words, {}, folder)).stdout;
  const json = async (...words: string[]) => JSON.parse(await text(...words, '--json'));
  const read = (directory: string, name: string) =>
    readFileSync(resolve(folder, directory, name), 'utf8');
  const killAt = (moment: string, seed = 1) => {
    const fault = { id: 'f1', at: 500, until: 3_000, kind: 'kill', targets: { select: 'there' } };
    const flags = `--runtime sim --seed ${seed} --rate 20 --time-limit 4s`.split(' ');
    return json('run', ...flags, '--plan', JSON.stringify([{ ...fault, moment }]));
  };
  return { text, json, read, killAt };
}

it('aims a fault at a message, and shrinks and explains the failure', LONG, async () => {
  const { text, json, read, killAt } = open();
  const { exitCode, directory, results } = await findSeed(
    (seed) => killAt('sends POST /orders', seed),
    didNotPass,
  );
  expect(exitCode).toBe(1);
  // The row stays behind, but no worker has stalled.
  expect(results.faults[0].recovery.outcome).toBe('not-recovered');
  expect(results.checkers.recovery).toBeUndefined();

  const { origin } = await json('explain', directory);
  expect(origin.causes).toMatchObject([{ what: { kind: 'fault', id: 'f1' } }]);
  expect(origin.request).toMatchObject({ f: 'order', value: { size: 3 } });
  // The first call does not contain the request's id.
  expect(
    origin.calls.filter(({ node }) => node === 'app').map(({ name, stack }) => [name, stack[1]]),
  ).toEqual([
    ['POST /stock', { file: 'app.js', line: 3 }],
    ['POST /orders', { file: 'app.js', line: 5 }],
  ]);
  for (const shown of [await text('explain', directory), read(directory, 'report.html')])
    expect(shown).toContain('app: POST /orders at app.js:1, called from app.js:5');

  const shrunk = await json('shrink', directory);
  expect(shrunk).toMatchObject({ signature: 'billed/unexpected-rows', after: { faults: 1 } });
  expect(shrunk.attempts).toBeLessThan(6);
  const { spec } = JSON.parse(read(shrunk.directory, 'test.json'));
  expect(spec.script.main).toMatchObject([{ value: origin.request.value }]);
});

nightlyTest('a message that is never sent is inconclusive', LONG, async () => {
  const { killAt } = open();
  expect((await killAt('sends POST /ordres')).exitCode).toBe(2);
  expect((await killAt('send POST')).error.message).toContain('valid values: sends TYPE');
});

nightlyTest('--thorough replaces the stored result with that of branches', LONG, async () => {
  const { json, killAt } = open();
  await killAt('sends POST /orders');
  const quick = (await json('explain', 'latest')).origin;
  const thorough = (await json('explain', 'latest', '--thorough')).origin;
  expect([quick.curve.length, thorough.curve.length > 0]).toEqual([0, true]);
  expect(thorough.calls).toEqual(quick.calls);
});

nightlyTest('a sweep names the line of a confirmed violation', LONG, async () => {
  const flags = '--runtime sim --seed 1 --bail --only invoices'.split(' ');
  expect(await open().text('sweep', 'orders', ...flags)).toContain(
    'app: POST /invoices at app.js:1, called from app.js:6',
  );
});
