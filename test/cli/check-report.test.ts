// `ordeal check FILE --report`.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { resultsOfHistory } from '../../src/check/history-results.ts';
import { fileReportData } from '../../src/cli/check/report/history-page.ts';
import type { Op } from '../../src/history/types.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { startOrdeal } from './support/ordeal.ts';

/** On one line, so that line numbers cannot identify the events. */
const STALE_READ = `[${[':write :value 1', ':write :value 2', ':read :value 1']
  .flatMap((rest) => ['invoke', 'ok'].map((type) => `{:type :${type} :process "<i>" :f ${rest}}`))
  .join(' ')}]`;
const WRITE_SKEW = `{:type :ok :process 0 :f :txn :value [[:r 1 nil] [:w 2 1]]}
{:type :ok :process 1 :f :txn :value [[:r 2 nil] [:w 1 1]]}`;

async function check(history: string, ...flags: string[]) {
  const folder = temporaryFolder('check-report');
  const path = join(folder, 'out.html');
  writeFileSync(join(folder, 'history.edn'), history);
  writeFileSync(path, 'an earlier report');
  const report = flags.includes('--report') ? [] : ['--report', 'out.html'];
  const result = await startOrdeal(['check', 'history.edn', ...flags, ...report], {}, folder);
  const page = existsSync(path) ? readFileSync(path, 'utf8') : null;
  return { ...result, page, body: page?.slice(page.indexOf('<body>'), page.indexOf('</main>')) };
}

it.each([
  { name: 'a workload', flags: [] },
  { name: 'a model, in a child process', flags: ['--model', 'register', '--budget', '5m'] },
])('draws a stale read that was found with $name', async ({ flags }) => {
  const { exitCode, stdout, body } = await check(STALE_READ, ...flags, '--json');
  expect([exitCode, JSON.parse(stdout).exitCode]).toEqual([1, 1]);
  expect(body).toContain('<g class="row accused" data-op="4">');
  expect(body).toContain('process &#60;i&#62;');
  expect(body).not.toMatch(/<i>|seed|fault|node|\d\.\d+s/i);
});

it('draws a cycle of transactions that have no invocations', async () => {
  const { exitCode, body } = await check(WRITE_SKEW);
  expect(exitCode).toBe(1);
  expect(body).toContain('#0 comes before #1');
  expect(body).toContain('<tr data-op="1"><th scope="row">#1</th>');
});

it('reports a valid history', async () => {
  const { exitCode, body } = await check(WRITE_SKEW, '--consistency', 'snapshot-isolation');
  expect(exitCode).toBe(0);
  expect(body).toMatch(/No violation was found.*snapshot-isolation/s);
});

it('leaves no earlier report in place if the check is aborted', async () => {
  const { exitCode, stderr, page } = await check(WRITE_SKEW, '--budget', '1ms');
  expect([exitCode, page]).toEqual([2, null]);
  expect(stderr).toContain('out.html was not written');
});

it('leaves no earlier report in place if the history is malformed', async () => {
  expect(await check('{:type')).toMatchObject({ exitCode: 254, page: null });
});

it('does not overwrite the history', async () => {
  const folder = temporaryFolder('check-report');
  const path = join(folder, 'history.html');
  writeFileSync(path, WRITE_SKEW);
  const { stderr } = await startOrdeal(['check', 'history.html', '--report', path], {}, folder);
  expect(stderr).toContain('is the history to check');
  expect(readFileSync(path, 'utf8')).toBe(WRITE_SKEW);
});

it.each([
  { flags: ['--report', 'history.edn'], message: 'expected an .html file' },
  { flags: ['history.edn'], message: 'expected one history, got 2' },
])('refuses $flags', async ({ flags, message }) => {
  const { exitCode, stderr } = await check(WRITE_SKEW, ...flags);
  expect(exitCode).toBe(254);
  expect(stderr).toContain(message);
});

it('limits the timeline of a long history, and still explains distant operations', () => {
  const events = Array.from(
    { length: 1000 },
    (_, index): Op => ({
      index,
      time: 0,
      type: index % 2 ? 'ok' : 'invoke',
      process: 0,
      f: 'read',
    }),
  );
  const anomalies = [{ kind: 'lost', summary: 'a write was lost', ops: [1, 501] }];
  const results = resultsOfHistory({ set: { verdict: 'invalid', anomalies } }, events, []);
  const checked = { file: 'long', subject: 'set', notes: [], processNames: new Map() };
  const { shown, history } = fileReportData({ ...checked, events, results }, 100);
  expect(shown).toEqual({ from: 426, to: 525, isPartial: true });
  expect(history.map(({ index }) => index)).toEqual([0, 1, 500, 501]);
});
