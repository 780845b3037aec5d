// What holds of every report, whatever it tells.

import { expect } from 'vitest';
import { axeFindings, type OpenPage } from './browser.ts';

/** It is whole, reports no error, asks for nothing, and can be used by everybody. */
export async function expectSound({ page, problems }: OpenPage): Promise<void> {
  expect(await page.getAttribute('html', 'data-ready')).toBe('yes');
  expect(await page.locator('.plot canvas').count()).toBeGreaterThanOrEqual(2);
  expect(await page.textContent('#messages output')).toMatch(/^[\d,]+ messages in the window/);
  expect(await page.locator('.log-lines .line').count()).toBeGreaterThan(0);
  expect(problems).toEqual([]);
  expect(await axeFindings(page)).toEqual([]);
}
