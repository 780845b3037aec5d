// The report of a sweep in a browser.

import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { writeSweepReport } from '../../src/report/stored/sweep-report.ts';
import { sampleSweep, withLevels } from '../support/sweep-results.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { axeFindings, keepPicture, openAddress } from './support/browser.ts';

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
