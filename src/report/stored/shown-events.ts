// Reads the events that the terminal needs to explain a run's results.

import { join } from 'node:path';
import { readHistoryFile } from '../../history/jsonl.ts';
import type { History } from '../../history/types.ts';
import type { RunResults } from '../../results/run.ts';
import { RunFile } from '../../run/stored/stored-run.ts';
import { explainedFindings, findingsOf } from '../failure/account.ts';
import { eventsOf } from '../failure/anomaly-details.ts';
import { diagnosedFindings } from '../failure/diagnoses.ts';
import { cycleLines } from '../failure/transactions.ts';
import { isLongRun, type ReportLimits } from './long-run.ts';
import { readOperationsAt } from './stored-events.ts';

/**
 * Returns at least the operations of the explained anomalies; of a long run, only those. Throws
 * an `InputError` if the history is missing, or if a short one is damaged before its last line.
 */
export function readShownEvents(
  directory: string,
  results: RunResults,
  limits?: ReportLimits,
): History {
  // The terminal also prints every other anomaly of transactions.
  const cycles = findingsOf(results).filter(({ anomaly }) => cycleLines(anomaly, false).length > 0);
  const findings = [...diagnosedFindings(results), ...explainedFindings(results), ...cycles];
  if (findings.length === 0) return [];
  const path = join(directory, RunFile.history);
  return isLongRun(directory, limits)
    ? readOperationsAt(
        path,
        findings.flatMap(({ anomaly }) => eventsOf(anomaly)),
      )
    : readHistoryFile(path, { allowTruncated: true });
}
