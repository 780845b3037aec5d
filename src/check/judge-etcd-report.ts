// Checks a report of etcd's robustness tests: its key-value requests and its watches.

import type { Anomaly, CheckBudget, Checker, CheckResult } from '../../checkers/checker.ts';
import { diagnoseResults } from '../../checkers/diagnosis/diagnose.ts';
import { etcdChecker } from '../../checkers/etcd/checker.ts';
import { etcdWatchChecker } from '../../checkers/etcd/watches.ts';
import { InputError } from '../base/errors.ts';
import { objectIn } from '../base/json.ts';
import { count } from '../base/text.ts';
import { readEtcdHistory } from '../history/import/etcd/read-report.ts';
import { readEtcdWatches } from '../history/import/etcd/read-watches.ts';
import type { Place } from '../history/place.ts';
import { runCheckers } from '../run/judging/run-checkers.ts';
import type { EtcdReport } from './etcd-reports.ts';
import { resultsOfHistory } from './history-results.ts';
import type { HistoryFileJudgement } from './judge-history-file.ts';
import { type CheckObserver, type Checkpoints, USUAL_EFFORT } from './watched-source.ts';

const NOT_CHECKED = "lease expiry, the errors of failed requests, and the servers' data";

/** Throws nothing that the files are to blame for. */
export async function judgeEtcdReport(
  report: EtcdReport,
  budget: CheckBudget,
  observer?: CheckObserver,
  checkpoints?: Checkpoints<HistoryFileJudgement>,
): Promise<HistoryFileJudgement> {
  const { name: file, files } = report;
  try {
    const { history, places } = await readEtcdHistory(files);
    observer?.judging(Math.ceil(history.length / 2), USUAL_EFFORT);
    const checkers = [etcdChecker(report), ...(await watchCheckers(report))];
    const checked = await runCheckers(checkers, history, budget);
    const warnings = [
      `${file}: checking the key-value requests of ${count(files.length, 'client')} against a model of etcd`,
      `not checked: ${report.watches.length === 0 ? 'watches (no watch.json was found), ' : ''}${NOT_CHECKED}`,
    ];
    const judged = (all: Readonly<Record<string, CheckResult>>): HistoryFileJudgement => {
      const placed = Object.entries(all).map(([name, result]) => [
        name,
        withPlaces(result, places),
      ]);
      const results = resultsOfHistory(Object.fromEntries(placed), history, []);
      return { file, workload: 'etcd', history, results, warnings, processNames: new Map() };
    };
    if (checked['linearizable']?.verdict === 'invalid') await checkpoints?.save(judged(checked));
    return judged(await diagnoseResults(checked, budget));
  } catch (error) {
    if (error instanceof InputError) return { file, error };
    throw error;
  }
}

/** Unreadable watches prevent `valid`, but do not hide a violation among the requests. */
async function watchCheckers(report: EtcdReport): Promise<readonly Checker[]> {
  if (report.watches.length === 0) return [];
  try {
    return [etcdWatchChecker(await readEtcdWatches(report.watches), report)];
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const check = (): CheckResult => ({ verdict: 'unknown', reason: error.message });
    return [{ ...etcdWatchChecker([], report), check }];
  }
}

function withPlaces(result: CheckResult, places: readonly Place[]): CheckResult {
  if (result.verdict !== 'invalid') return result;
  return { ...result, anomalies: result.anomalies.map((each) => withPlace(each, places)) };
}

/** The explanation numbers the events of the merged history; the summary adds the file and line. */
function withPlace(anomaly: Anomaly, places: readonly Place[]): Anomaly {
  const place = places[Number(objectIn(anomaly.details)['event'])];
  if (place === undefined) return anomaly;
  return { ...anomaly, summary: `${place.file}:${place.line}: ${anomaly.summary}` };
}
