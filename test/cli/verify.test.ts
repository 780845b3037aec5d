// From a failing simulation to a verified fix, and a gate that catches the bug's return.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { startOrdeal } from './support/ordeal.ts';

const PLAN = [{ id: 'f1', kind: 'partition', at: 200, until: 2_800, params: { shape: 'leader' } }];
const SYSTEM = 'raft-kv --runtime sim --nodes 3 --invariants off --seed 1';
const SWEEP = `sweep ${SYSTEM} --level scenarios --nemesis pause`;
const origin = temporaryFolder('verify');
let fixed: { id: string; regression: string };

async function ordeal(folder, line) {
  const { exitCode, stdout, stderr } = await startOrdeal(`${line} --json`.split(' '), {}, folder);
  expect(exitCode, stdout + stderr).toBeLessThan(3);
  return { ...JSON.parse(stdout), exitCode, stderr };
}

/** Adds the saved test, but not the runs. */
function checkOut(folder = temporaryFolder('checkout'), changes = {}) {
  const path = join(folder, fixed.regression);
  cpSync(join(origin, fixed.regression), path);
  writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, 'utf8')), ...changes }));
  return folder;
}

beforeAll(async () => {
  const load = `--time-limit 3s --op-timeout 200ms --liveness none --plan ${JSON.stringify(PLAN)}`;
  expect((await ordeal(origin, `run ${SYSTEM} --bug stale-read ${load}`)).exitCode).toBe(1);
  fixed = await ordeal(origin, 'verify latest --bug none');
}, 120_000);

it('needs 19 trials after one failing run', () => {
  expect(fixed).toMatchObject({ exitCode: 0, answer: 'gone', passed: 19, confidence: 0.95 });
});

it('finds an accepted bug still there, and then needs fewer trials', async () => {
  const known = [{ signature: fixed.id, reason: 'open', expires: '2999-01-01', strict: true }];
  writeFileSync(join(origin, 'known.yaml'), JSON.stringify({ known }));
  const unfixed = await ordeal(origin, 'verify latest --known known.yaml');
  expect(unfixed).toMatchObject({ exitCode: 1, answer: 'still-there', rate: { of: 0 } });
  expect(unfixed.stderr).toContain('keeping the stored --bug stale-read');
  const again = await ordeal(
    origin,
    `verify ${basename(fixed.regression, '.json')} --known known.yaml`,
  );
  expect(again).toMatchObject({ exitCode: 0, answer: 'gone', rate: { hits: 4 } });
  expect(again.passed).toBeLessThan(19);
});

it('fails a sweep before its first scenario if the bug returns', async () => {
  const { exitCode, results } = await ordeal(checkOut(), `${SWEEP} --bug stale-read --bail`);
  expect(exitCode).toBe(1);
  expect(results).toMatchObject({ runs: [], regressions: [{ result: 'failed' }] });
  expect(results.violations[0].text).toContain('in the regression test raft-kv-');
});

it('makes a sweep unknown if a premise is missing, until a resumed sweep passes it', async () => {
  const folder = checkOut(undefined, { premises: ['kill fault'] });
  const first = await ordeal(folder, SWEEP);
  expect(first).toMatchObject({ exitCode: 2, gate: { gaps: [{ code: 'fix-unverified' }] } });
  const second = await ordeal(checkOut(folder), `${SWEEP} --resume latest`);
  expect(second).toMatchObject({ exitCode: 0, results: { regressions: [{ result: 'passed' }] } });
});

it('adds a first cell to a campaign, which keeps its results when resumed', async () => {
  const folder = temporaryFolder('campaign');
  const matrix = { systems: 'raft-kv', workloads: 'register', runtimes: 'sim', seeds: 1 };
  writeFileSync(join(folder, 'gate.yaml'), JSON.stringify({ name: 'gate', matrix }));
  const first = await ordeal(checkOut(folder), 'campaign gate.yaml');
  const id = `regression/${basename(fixed.regression, '.json')}`;
  expect(first).toMatchObject({ exitCode: 0, cells: [{ id }, {}] });
  const { spec } = JSON.parse(readFileSync(join(folder, fixed.regression), 'utf8'));
  checkOut(folder, { spec: { ...spec, availability: 1 } });
  const second = await ordeal(folder, 'campaign gate.yaml --resume');
  expect(second).toMatchObject({
    exitCode: 1,
    cells: [{ status: 'invalid' }, { status: 'valid' }],
  });
  expect(second.stderr).toContain('keeping its results for 1 of 2 cells');
});
