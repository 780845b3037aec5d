// Takes the pictures of a failure report that README.md and docs/reference/report.md show. Needs a build and
// Chromium.
//
//   npx tsx scripts/screenshots.ts

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { packageRoot } from '../src/base/package-root.ts';
import { launchSharedChromium } from '../test/support/chromium.ts';
import { argumentsOf, transcripts } from './transcripts.ts';

const SECTIONS = { anomaly: '#anomalies', timeline: '#timeline' };
const WIDTH = 1_100;

const { command = '' } = transcripts.find(({ name }) => name === 'transcript-invalid') ?? {};
const pathOf = (name: string): string => join(packageRoot(), `docs/images/report-${name}.png`);
const folder = mkdtempSync(join(tmpdir(), 'ordeal-screenshots-'));
const browser = await launchSharedChromium();
try {
  const words = [join(packageRoot(), 'dist/cli.mjs'), ...argumentsOf(command), '--json'];
  const { stdout } = await execa(process.execPath, words, { cwd: folder, reject: false });
  const { directory } = JSON.parse(stdout) as { readonly directory: string };
  const page = await browser.newPage({ viewport: { width: WIDTH, height: 900 } });
  await page.goto(pathToFileURL(resolve(folder, directory, 'report.html')).href);
  await page.locator('#timeline canvas').first().waitFor();
  const story = await page.locator('#story').boundingBox();
  const height = (story?.y ?? 0) + (story?.height ?? 0) + 16;
  await page.screenshot({ path: pathOf('summary'), clip: { x: 0, y: 0, width: WIDTH, height } });
  for (const [name, selector] of Object.entries(SECTIONS)) {
    await page.locator(selector).screenshot({ path: pathOf(name) });
  }
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
