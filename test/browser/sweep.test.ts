// The report of a sweep in a browser.

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { sweepRequest } from '../../src/library/sweep.ts';
import { writeSweepReport } from '../../src/report/stored/sweep-report.ts';
import { sampleSweep, withLevels } from '../support/sweep-results.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { axeFindings, keepPicture, openAddress, PHONE } from './support/browser.ts';

it('is accessible, shows markup as text, and filters its points', async () => {
  const name = 'GET /"><img src=x></svg>';
  const outcome = {
    results: withLevels(sampleSweep(12, name)),
    directory: temporaryFolder('sweep'),
  };
  const { page } = await openAddress(pathToFileURL(writeSweepReport(outcome, 'sweep')).href);
  await keepPicture(page, 'sweep');
  expect(await axeFindings(page)).toEqual([]);
  expect(await page.locator('img').count()).toBe(0);
  expect(await page.textContent('.faulted text')).toBe(`${name} (reply lost)`);

  const rows = page.locator('#points tbody tr:visible');
  await page.getByLabel('Search').fill('update t1');
  expect(await rows.count()).toBe(3);
  await page.getByLabel('Search').fill('');
  await page.getByLabel('Status').selectOption('violated');
  expect(await rows.locator('dt, dd').allTextContents()).toEqual([
    'violated',
    'lost-reply (violation 1), kill (violation 1)',
    'not reached',
    'hold',
  ]);
  await page.getByLabel('Status').selectOption('equivalent');
  expect(await rows.locator('.equivalent + dd').allTextContents()).toEqual(['error']);
  expect(await page.textContent('.story')).toContain(
    '--resume sweep --level equivalent --level startup --level files',
  );
});

it('draws each scenario, the violated one first, also on a dark phone', async () => {
  const request = {
    ...{ system: 'raft-kv', runtime: 'sim', nodes: 3, rate: 30, seed: 1, bugs: ['stale-read'] },
    ...{ levels: ['scenarios'], only: ['leader-killed', 'leader-wakes-alone'] },
    out: temporaryFolder('strips'),
  };
  const outcome = await sweepRequest(request, new AbortController().signal);
  const { run } = outcome.results.scenarios.find(({ name }) => name === 'leader-killed');
  const status = join(outcome.directory, run, 'status.jsonl');
  const role = '"></title></svg><img src=x>';
  writeFileSync(
    status,
    readFileSync(status, 'utf8').replaceAll('"follower"', JSON.stringify(role)),
  );
  const url = pathToFileURL(writeSweepReport(outcome, 'sweep')).href;
  const { page, problems } = await openAddress(url);
  const strips = page.locator('figure.scenario');
  expect(await strips.locator('h3').allTextContents()).toEqual([
    'leader-wakes-alone',
    'leader-killed',
  ]);
  expect(await strips.first().locator('.violated .wide').textContent()).toMatch(/ at [\d.]+s$/);
  const passed = strips.last();
  expect((await passed.locator('.lanes > span').allTextContents()).join()).toMatch(
    /^kill,n1,n2,n3,.*writes ok,not ok/,
  );
  expect(await passed.textContent()).toContain(role);
  expect(await passed.textContent()).toContain(`ordeal open sweep/${run}`);
  const [gap, kill] = await Promise.all(
    ['.gap', '.kill rect'].map((selector) => passed.locator(selector).boundingBox()),
  );
  expect(gap.x + gap.width / 2).toBeGreaterThan(kill.x);
  expect(gap.x + gap.width).toBeLessThan(kill.x + kill.width);
  expect(await axeFindings(page)).toEqual([]);

  await page.setViewportSize(PHONE);
  await page.emulateMedia({ colorScheme: 'dark' });
  await strips.first().scrollIntoViewIfNeeded();
  await keepPicture(page, 'sweep-strips');
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(PHONE.width);
  expect(await axeFindings(page)).toEqual([]);
  expect([problems, await page.locator('img').count()]).toEqual([[], 0]);

  rmSync(join(outcome.directory, run), { recursive: true });
  writeSweepReport(outcome, 'sweep');
  await page.reload();
  expect(await passed.textContent()).toMatch(/\dm?s without a successful write.*No strip/s);
});
