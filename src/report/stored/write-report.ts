// Writes `report.html` into the folder of a stored run.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { HarnessError } from '../../base/errors.ts';
import { packageRoot } from '../../base/package-root.ts';
import { RunFile, writeWholeFile } from '../../run/stored/stored-run.ts';
import { faultStyles } from '../fault-styles.ts';
import { type PageAssets, reportPage } from '../html/page.ts';
import { type ReportOptions, readReportData } from './read-run.ts';

/** Returns the path of the report. Throws an `OrdealError` where the run cannot be read. */
export function writeReport(
  directory: string,
  shownDirectory = directory,
  options: ReportOptions = {},
): string {
  const page = reportPage(readReportData(directory, shownDirectory, options), readAssets());
  const path = join(directory, RunFile.report);
  writeWholeFile(path, page);
  return path;
}

/** The script and the styles of the page, as the build made them. */
export function readAssets(): PageAssets {
  return { script: readBuilt('report-app.js'), style: readBuilt('report-app.css') };
}

/** Those of the pages of `ordeal serve`. */
export function readServeAssets(): PageAssets {
  return { script: readBuilt('serve-app.js'), style: readBuilt('report-app.css') };
}

/** Those of a sweep's report. */
export function readSweepAssets(): PageAssets {
  return { script: readBuilt('sweep-app.js'), style: `${readPageStyle()}\n${faultStyles()}` };
}

/** The styles alone, for a page that has no script. */
export function readPageStyle(): string {
  return readBuilt('report-app.css');
}

function readBuilt(name: string): string {
  const path = join(packageRoot(), 'dist', name);
  if (!existsSync(path)) {
    throw new HarnessError({
      message: `${path} is missing`,
      hint: 'build it with: npm run build',
    });
  }
  return readFileSync(path, 'utf8');
}
