// Turns the command line of `ordeal check` into tasks. Loading all of Ordeal takes longer than
// checking 100,000 operations, so workloads and systems are imported only if they are needed.

import { findEtcdReports } from '../../check/etcd-reports.ts';
import { modelNames } from '../../check/model-names.ts';
import { findRun, isRun } from '../../run/stored/stored-run.ts';
import { planFiles } from './check-files.ts';
import { judgeSettings } from './check-options.ts';
import { refuseMeaningless } from './meaningful.ts';
import { histories, historiesOf, storedTests } from './operands.ts';
import type { CheckPlan, CheckRequest } from './tasks/task.ts';

const loadWorkloadPlans = () => import('./plan-workloads.ts');

/** Throws a `UsageError` or an `InputError` for invalid operands or options. */
export async function planCheck(request: CheckRequest): Promise<CheckPlan> {
  const plan = await planTasks(request);
  const { report } = request.options;
  return report === null ? plan : (await import('../actions.ts')).withReport(plan, report);
}

async function planTasks({ names, options }: CheckRequest): Promise<CheckPlan> {
  const { model } = options;
  const reports = names.some((name) => isRun(name)) ? [] : findEtcdReports(names);
  if (reports.length > 0) {
    refuseMeaningless('etcd', options);
    return (await loadWorkloadPlans()).planEtcdReports(reports, options);
  }
  if (model !== null) {
    refuseMeaningless('model', options);
    // `semaphore` is also a workload, and the model's name includes the number of permits.
    const isModel = modelNames().some((name) => name.split(':')[0] === model.split(':')[0]);
    if (!isModel) (await loadWorkloadPlans()).refuseOtherThanModel(model);
    const paths = names.flatMap((name) => historiesOf(name, options.out));
    const settings = judgeSettings(model, options, paths.length);
    return planFiles(paths, settings, options.json);
  }
  if (names.every((name) => storedTests(name).length > 0)) {
    refuseMeaningless('workload', options);
    return (await loadWorkloadPlans()).planStoredTests(names, options);
  }
  const paths = histories(names);
  if (paths === null) {
    refuseMeaningless('run', options);
    const { planRunCheck } = await import('../actions.ts');
    return planRunCheck(findRun(options.out, names[0] ?? ''), options);
  }
  refuseMeaningless('workload', options);
  return (await loadWorkloadPlans()).planHistoryFiles(paths, options);
}
