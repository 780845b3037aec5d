// `ordeal check FILE --report PATH`. The task builds the page, because only its process has the
// history. The command writes the page after it has printed the verdict.

import { existsSync, fstatSync, rmSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { UsageError } from '../../../base/errors.ts';
import { span } from '../../../report/line.ts';
import { writeWholeFile } from '../../../run/stored/stored-run.ts';
import { printNotes } from '../notes.ts';
import { type CheckPlan, type CheckTask, converting } from '../tasks/task.ts';
import { type CheckedHistory, historyPage } from './history-page.ts';

interface Reported {
  readonly result: unknown;
  readonly page?: string;
}

export function withReport(plan: CheckPlan, path: string): CheckPlan<Reported> {
  refuseUnusable(plan, path);
  return {
    ...plan,
    tasks: plan.tasks.map(withPage),
    async print(output, reported) {
      let page: string | undefined;
      async function* results(): AsyncGenerator<unknown> {
        for await (const each of reported) {
          page = each.page;
          yield each.result;
        }
      }
      const exitCode = await plan.print(output, results()).finally(() => {
        // An earlier report would be mistaken for the result of this check.
        if (page === undefined) rmSync(path, { force: true });
      });
      if (page === undefined) {
        printNotes(output, [`${path} was not written: the time or memory limit was reached`]);
      } else {
        writeWholeFile(path, page);
        output.progress([span('heading', 'Report'), `  ${path}`]);
      }
      return exitCode;
    },
  };
}

function withPage(task: CheckTask<unknown>): CheckTask<Reported> {
  return {
    ...task,
    abandoned: (reason) => ({ result: task.abandoned(reason) }),
    async run(context) {
      let checked: CheckedHistory | undefined;
      const result = await task.run({
        ...converting(context, (soFar: unknown) => ({ result: soFar })),
        onChecked(history) {
          checked = history;
        },
      });
      await context.checkpoints?.save({ result });
      return checked === undefined ? { result } : { result, page: historyPage(checked) };
    },
  };
}

function refuseUnusable({ unit, tasks }: CheckPlan, path: string): void {
  const isDirectory = (each: string): boolean => existsSync(each) && statSync(each).isDirectory();
  // The extension also protects a history that follows the flag by mistake.
  if (!/\.html?$/i.test(path) || isDirectory(path) || !isDirectory(dirname(path))) {
    throw new UsageError({
      message: `--report: expected an .html file in an existing directory, got '${path}'`,
      hint: 'for example, --report report.html',
    });
  }
  if (unit !== 'file' || tasks.length !== 1) {
    throw new UsageError({
      message: `--report: expected one history, got ${unit === 'file' ? tasks.length : 'a directory of tests'}`,
      hint: 'check each history with its own --report',
    });
  }
  if (tasks[0]?.paths.some((input) => isSameFile(input, path))) {
    throw new UsageError({
      message: `--report: '${path}' is the history to check`,
      hint: 'choose another name for the report',
    });
  }
}

function isSameFile(input: string, path: string): boolean {
  if (!existsSync(path) || (input !== '-' && !existsSync(input))) return false;
  const exact = { bigint: true } as const;
  const history = input === '-' ? fstatSync(0, exact) : statSync(input, exact);
  const report = statSync(path, exact);
  return history.dev === report.dev && history.ino === report.ino;
}
