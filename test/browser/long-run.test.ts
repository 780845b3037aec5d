// The report of a long run: a summary of all of it, and one part in detail.

import { expect, it } from 'vitest';
import { REPORT_LIMITS } from '../../src/report/stored/long-run.ts';
import { writeReport } from '../../src/report/stored/write-report.ts';
import { keepPicture, openReport, PHONE } from './support/browser.ts';
import { makeRun, specOf } from './support/runs.ts';
import { expectSound } from './support/sound-report.ts';

it('marks the detailed part, and keeps the timeline inside it', async () => {
  const spec = specOf({ system: 'raft-kv', workload: 'register', timeLimitMs: 12_000, rate: 20 });
  const { directory } = await makeRun(spec, true);
  const limits = { ...REPORT_LIMITS, detail: { ...REPORT_LIMITS.detail, durationNs: 4e9 } };
  const open = await openReport(writeReport(directory, 'run', { limits, atNs: 8e9 }));
  const { page } = open;
  expect(await page.locator('h2 .detail-note').allTextContents()).toEqual(
    Array(5).fill('5.000s to 9.000s only'),
  );
  await page.getByRole('button', { name: 'Zoom out' }).first().click();
  expect(await page.textContent('#window')).toBe('5.0s to 9.0s (4.00s)');
  expect(await page.locator('svg.overview .detail').isVisible()).toBe(true);
  await expectSound(open);
  await page.setViewportSize(PHONE);
  await expect
    .poll(() => page.evaluate('document.documentElement.scrollWidth'), { timeout: 30_000 })
    .toBe(PHONE.width);
  await page.locator('#overview').scrollIntoViewIfNeeded();
  await keepPicture(page, 'report-long-run');
});
