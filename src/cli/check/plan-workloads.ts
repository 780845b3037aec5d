// The plans of `ordeal check` that need the checkers of workloads.

import { modelNamed } from '../../../checkers/elle/models.ts';
import { UsageError } from '../../base/errors.ts';
import type { EtcdReport } from '../../check/etcd-reports.ts';
import { readRecordedResults } from '../../check/jepsen-results.ts';
import type { StoredTest } from '../../check/jepsen-store.ts';
import { judgeEtcdReport } from '../../check/judge-etcd-report.ts';
import { judgeHistoryFile } from '../../check/judge-history-file.ts';
import type { CheckOptions } from '../options/check.ts';
import { type HistoryCheck, planHistories } from './check-histories.ts';
import { type FileSettings, planStore, recordedText } from './check-store.ts';
import { judgingBy } from './judge-named.ts';
import { judgingOfStored } from './judge-stored.ts';
import { printNotes } from './notes.ts';
import { historiesIn, storedTests } from './operands.ts';
import type { CheckPlan } from './tasks/task.ts';
import { judgedNames } from './workload-names.ts';

export function planHistoryFiles(
  paths: readonly string[],
  options: CheckOptions,
  settings: FileSettings = fileSettings(options),
): CheckPlan {
  const checks = paths.map(
    (path): HistoryCheck => ({
      name: path,
      paths: [path],
      run: ({ budget, observer, checkpoints }) =>
        judgeHistoryFile(path, { ...settings, observer }, budget, checkpoints),
    }),
  );
  return planHistories(checks, options);
}

export function planEtcdReports(reports: readonly EtcdReport[], options: CheckOptions): CheckPlan {
  const checks = reports.map(
    (report): HistoryCheck => ({
      name: report.name,
      paths: report.files,
      run: ({ budget, observer, checkpoints }) =>
        judgeEtcdReport(report, budget, observer, checkpoints),
    }),
  );
  return planHistories(checks, options);
}

/** The directory of a single test is checked like its history; several tests give a table. */
export function planStoredTests(names: readonly string[], options: CheckOptions): CheckPlan {
  const common = fileSettings(options);
  const settingsOf = (test: StoredTest): FileSettings => ({
    ...common,
    judging: judgingOfStored(test, options),
  });
  const tests = names.flatMap(storedTests);
  const paths = historiesIn(tests, names);
  const [first] = tests;
  if (tests.length > 1 || first === undefined || first.folder !== names[0]) {
    return planStore(tests, settingsOf, options.json);
  }
  const plan = planHistoryFiles(paths, options, settingsOf(first));
  return {
    ...plan,
    print(output, results) {
      if (first.results !== null) {
        printNotes(output, [`results.edn: ${recordedText(readRecordedResults(first.results))}`]);
      }
      return plan.print(output, results);
    },
  };
}

/** Throws a `UsageError` for a `--model` that is known, but as something else. */
export function refuseOtherThanModel(name: string): void {
  const message = `unknown model '${name}'`;
  if (judgedNames().includes(name)) {
    throw new UsageError({ message, hint: `${name} is a workload: use --workload ${name}` });
  }
  if (modelNamed(name) !== undefined) {
    const hint = `${name} is a transactional consistency model: use --consistency ${name}`;
    throw new UsageError({ message, hint });
  }
}

function fileSettings(options: CheckOptions): FileSettings {
  const { format, keyed, allowTruncated } = options;
  return {
    judging: judgingBy(options),
    format: format ?? undefined,
    isKeyed: keyed === 'auto' ? undefined : keyed === 'yes',
    allowTruncated,
  };
}
