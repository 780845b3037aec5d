// Sweeps without checks, on a simulated application with a real PostgreSQL.

import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { startOrdeal } from './support/ordeal.ts';

const LONG = { timeout: 600_000 };
const project = join(import.meta.dirname, 'footprints');
const idsOf = (findings) => findings.map(({ signature }) => signature.split('/')[1]).sort();

function ordeal(command) {
  const flags = [
    '--runtime',
    'sim',
    '--seed',
    '1',
    '--json',
    '--out',
    temporaryFolder('footprints'),
  ];
  return startOrdeal([...command.split(' '), ...flags], {}, project);
}

async function sweep(flags) {
  const { results, directory } = JSON.parse((await ordeal(`sweep ${flags}`)).stdout);
  return { ...results, directory: resolve(project, directory) };
}

it('finds a torn write, and lists a write without a footprint as untested', LONG, async () => {
  const { verdict, violations, footprints, reasons, directory } = await sweep('torn --level core');
  expect(verdict).toBe('invalid');
  expect(violations).toMatchObject([
    {
      signature: 'footprints/retry-refused:torn',
      isConfirmed: true,
      damage: {
        expected: ['1 row inserted into profiles', '1 row inserted into users'],
        actual: ['1 row inserted into users'],
      },
    },
  ]);
  expect(idsOf(footprints.untested)).toEqual(['untested:unawaited']);
  expect(reasons).toEqual([footprints.untested[0].text]);
  const run = join(directory, violations[0].run);
  expect(readFileSync(join(run, 'history.jsonl'), 'utf8')).toContain('"+users":1');
  expect((await startOrdeal(['check', run], {}, project)).exitCode).toBe(1);
});

it('passes a transaction, and lists a best-effort write for review', LONG, async () => {
  const { verdict, footprints } = await sweep('correct');
  expect([verdict, footprints.swept]).toEqual(['valid', ['atomic', 'logged']]);
  expect(idsOf(footprints.review)).toEqual(['no-timeout:app-to-db', 'partly-stored:audit']);
});

it('counts a POST as a read only if it returns data and no write follows', LONG, async () => {
  const { verdict, footprints } = await sweep('reading --level core');
  expect(verdict).toBe('unknown');
  expect(idsOf(footprints.untested)).toEqual(['untested:expired', 'untested:postponed']);
  expect(footprints.skipped).toMatchObject([{ name: 'POST /search/{id} (no write seen)' }]);
});

nightlyTest(
  'sees work after a 202, a second table, and a write that does not recur',
  LONG,
  async () => {
    const { verdict, footprints } = await sweep('indirect --level core');
    expect([verdict, footprints.swept]).toEqual(['unknown', ['accepted', 'joined', 'queued']]);
    expect(idsOf(footprints.untested)).toEqual(['untested:once']);
    expect(footprints.skipped.map(({ name }) => name)).toContain('INSERT INTO audit');
    expect(idsOf(footprints.review)).toEqual([
      'apparent-success:accepted',
      'no-timeout:app-to-db',
      'partly-doubled:notes',
    ]);
  },
);

nightlyTest(
  'finds out that a row is optional, even if its write is not selected',
  LONG,
  async () => {
    const { verdict, footprints } = await sweep('correct --level core --only 11b27ae563');
    expect(verdict).toBe('valid');
    expect(idsOf(footprints.review)).toEqual([
      'no-timeout:app-to-db',
      'unconfirmed-retry-refused:logged',
    ]);
  },
);

const MONEY = '--config ../money/ordeal.yaml --level core';

nightlyTest('finds half a transfer, a double charge and a stale cache', LONG, async () => {
  const { violations } = await sweep(`broken ${MONEY}`);
  const found = violations.map(({ signature, isConfirmed, damage }) => [
    signature,
    isConfirmed,
    damage.actual.at(-1),
  ]);
  expect(found.sort()).toEqual([
    ['footprints/delivered-twice:gift', true, 'POST /charges to bank delivered 2 times'],
    [
      'footprints/half-applied:transfer',
      true,
      'accounts.balance changed by -60 in 1 row and by +30 in 1 row',
    ],
    ['footprints/stale-read:reset', true, 'GET /balance/{id} shows the old value'],
  ]);
});

nightlyTest(
  'passes a whole transfer, a charge with a key and a checked invalidation',
  LONG,
  async () => {
    const { verdict, footprints } = await sweep(`correct ${MONEY}`);
    expect([verdict, footprints.swept]).toEqual(['valid', ['transfer', 'gift', 'reset']]);
  },
);

nightlyTest('omits a read that would do the work of its request', LONG, async () => {
  const { verdict, footprints } = await sweep(`disturbed ${MONEY}`);
  expect([verdict, footprints.swept]).toEqual(['valid', ['ensure', 'reset']]);
});

it('reaches the call of a saved plan that a filled cache would avoid', LONG, async () => {
  const flags = '--config ../money/ordeal.yaml --plan ../money/cache-miss.json';
  expect((await ordeal(`run disturbed ${flags}`)).exitCode).toBe(0);
});

nightlyTest('accepts a row that a worker deletes during a late reply', LONG, async () => {
  const { verdict, footprints } = await sweep(`outbox ${MONEY}`);
  expect(verdict).toBe('valid');
  expect(idsOf(footprints.review)).toContain('unconfirmed-not-stored:enqueue');
});

it.each(['run correct', 'sweep correct --points files'])('refuses %s', async (command) => {
  const { exitCode, stderr } = await ordeal(command);
  expect([exitCode, stderr]).toEqual([254, expect.stringContaining('add checks')]);
});

nightlyTest('finds each of the other failing classes', LONG, async () => {
  expect(idsOf((await sweep('broken --level core')).violations)).toEqual([
    'broken-read:orphan',
    'not-stored:swallowed',
    'open-transaction:leaky',
    'stored-twice:after-clean-close',
    'stored-twice:repeated',
    'twins-pass:racy',
  ]);
});

nightlyTest(
  'sees a write within a commit, and one that the first requests lack',
  LONG,
  async () => {
    const { footprints } = await sweep('unwatched --level core');
    expect(footprints.swept).toEqual(['batched']);
    expect(idsOf(footprints.untested)).toEqual(['untested:metered']);
  },
);

nightlyTest('finds a read that is never answered', LONG, async () => {
  expect(idsOf((await sweep('hanging --level core')).violations)).toEqual([
    'broken-read:locking',
    'unanswered',
  ]);
});

nightlyTest('is not misled by a job, a late retry or refuted damage', LONG, async () => {
  // The writes of pausing, deferred and fragile.
  const only = ['cd25b36eed', '49cc41e10e', 'f0927f4a41'].map((id) => `--only ${id}:error`);
  const { violations, footprints } = await sweep(`hidden --level core ${only.join(' ')}`);
  expect(idsOf(violations)).toEqual(['not-recovered', 'not-stored:pausing']);
  expect(idsOf(footprints.untested)).toEqual(['untested:shared']);
});

nightlyTest('does not count the late work of an earlier request', LONG, async () => {
  const { violations, footprints } = await sweep('lingering --level core');
  expect(violations).toEqual([]);
  expect(idsOf(footprints.review)).toEqual(['apparent-success:lingering', 'no-timeout:app-to-db']);
});

nightlyTest('finds an outage of an action whose `ok` lists status 500', LONG, async () => {
  // The write of fragile.
  const { violations, footprints } = await sweep('tolerant --level core --only f0927f4a41:error');
  expect(violations).toMatchObject([
    { signature: 'recovery/not-recovered', summary: expect.stringContaining('no deferred') },
  ]);
  expect(idsOf(footprints.untested)).toEqual(['untested:unimplemented']);
});

nightlyTest('finds a write that is repeated after a timeout, and lists a crash', LONG, async () => {
  const { violations, footprints } = await sweep('impatient --level core');
  expect(violations).toMatchObject([
    { signature: 'footprints/stored-twice:impatient', faults: [{ effect: 'late-reply' }] },
  ]);
  expect(idsOf(footprints.review)).toEqual(['crash:app']);
});
