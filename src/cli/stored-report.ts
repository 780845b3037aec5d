// Writes the report of a directory that holds a run or a sweep.

import { storedGate } from '../campaign/applied-known.ts';
import { writeSweepReport } from '../report/stored/sweep-report.ts';
import { writeReport } from '../report/stored/write-report.ts';
import { isSweep } from '../sweep/stored/find-sweep.ts';
import { readSweep } from '../sweep/stored/stored-sweep.ts';
import { shownPath } from './shown-path.ts';

/** Returns the path of the report. */
export function writeStoredReport(directory: string): string {
  if (!isSweep(directory)) return writeReport(directory, shownPath(directory));
  const results = readSweep(directory);
  return writeSweepReport(
    { directory, results },
    shownPath(directory),
    storedGate(directory, results),
  );
}
