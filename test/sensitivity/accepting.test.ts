// Accepting one bug must not accept the next.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { idsOfRun } from '../../src/run/findings/findings.ts';
import { nightlyTest } from '../support/tiers.ts';
import { copyProject, ordealIn, runIn } from './run-project.ts';

const RUN = 'run two-bugs --runtime sim --nemesis none --time-limit 3s --seed 1';
const CAMPAIGN = `name: gate
matrix: { systems: two-bugs, nemeses: none, runtimes: sim, seeds: 1, timeLimit: 3s }
`;

function addSecondBug(folder) {
  const path = join(folder, 'ordeal.yaml');
  writeFileSync(path, readFileSync(path, 'utf8').replace('BUGS: stale', 'BUGS: "stale,refused"'));
}

it.each([
  [RUN, `${RUN} --known gate.yaml`, ''],
  ['campaign gate.yaml', 'campaign gate.yaml', CAMPAIGN],
])('the entry that `%s` prints accepts only its bug', async (plain, gated, head) => {
  const folder = copyProject('cases');
  const accept = (entry) => writeFileSync(join(folder, 'gate.yaml'), `${head}known:\n${entry}\n`);
  writeFileSync(join(folder, 'gate.yaml'), head);
  const { stdout } = await ordealIn(folder, plain);
  expect(stdout.match(/signature: .*/g)).toEqual(['signature: stale-read']);
  const entry = stdout.slice(stdout.indexOf('  - signature:'));
  accept(entry);
  expect(await ordealIn(folder, gated)).toMatchObject({ exitCode: 0 });

  addSecondBug(folder);
  const both = await ordealIn(folder, gated);
  expect(both.exitCode).toBe(1);
  expect(both.stdout.match(/signature: .*/g)).toEqual(['signature: refused-write-applied']);

  accept(entry.replace('stale-read', 'linearizable/nonlinearizable'));
  const broad = await ordealIn(folder, gated);
  expect(broad.exitCode).toBe(0);
  expect(broad.stdout.replace(/\s+/g, ' ')).toContain(
    'is broad, and accepted refused-write-applied, stale-read',
  );
});

// bench/findings/pairs.ts has all pairs.
nightlyTest.each([
  ['early-acknowledgement', 'follower-reads', ['lost-write', 'stale-read']],
  ['deposed-leader-reads', 'volatile-log', ['lost-write', 'stale-read']],
])('%s and %s together have the ids %j', async (first, second, ids) => {
  const flags = `mapping --runtime sim --rate 20 --option flaw=${first},second-flaw=${second}`;
  expect(idsOfRun(await runIn(copyProject('store'), flags))).toEqual(ids);
});
