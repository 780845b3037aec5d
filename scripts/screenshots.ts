// Takes the manual's pictures of failure reports. Needs a build and Chromium.
//
//   npx tsx scripts/screenshots.ts        those of docs/reference/report.md, from a simulated run
//   npx tsx scripts/screenshots.ts RUN    the one of README.md, from the directory of a run with advice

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

const pathOf = (name: string): string => join(packageRoot(), `docs/images/report-${name}.png`);
const browser = await launchSharedChromium();
const page = await browser.newPage({ viewport: { width: WIDTH, height: 900 } });

async function openReport(directory: string): Promise<void> {
  await page.goto(pathToFileURL(resolve(directory, 'report.html')).href);
  await page.locator('#timeline canvas').first().waitFor();
}

/** From the top of the page to `margin` pixels below an element. */
async function captureDownTo(selector: string, name: string, margin: number): Promise<void> {
  const box = await page.locator(selector).first().boundingBox();
  const height = (box?.y ?? 0) + (box?.height ?? 0) + margin;
  await page.screenshot({ path: pathOf(name), clip: { x: 0, y: 0, width: WIDTH, height } });
}

async function captureSimulatedRun(): Promise<void> {
  const { command = '' } = transcripts.find(({ name }) => name === 'transcript-invalid') ?? {};
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-screenshots-'));
  try {
    const words = [join(packageRoot(), 'dist/cli.mjs'), ...argumentsOf(command), '--json'];
    const { stdout } = await execa(process.execPath, words, { cwd: folder, reject: false });
    const { directory } = JSON.parse(stdout) as { readonly directory: string };
    await openReport(resolve(folder, directory));
    await captureDownTo('#story', 'summary', 16);
    for (const [name, selector] of Object.entries(SECTIONS)) {
      await page.locator(selector).screenshot({ path: pathOf(name) });
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
}

try {
  const [run] = process.argv.slice(2);
  if (run === undefined) await captureSimulatedRun();
  else {
    await openReport(run);
    await captureDownTo('#story dt:text-is("Advice") + dd', 'finding', 6);
  }
} finally {
  await browser.close();
}
