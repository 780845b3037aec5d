// `ordeal check` consists of one task per history. A task runs in the command's process or in a
// child process, so its result must be plain data.

import type { CheckBudget } from '../../../../checkers/checker.ts';
import { hostMonotonicMs } from '../../../base/clock.ts';
import type { CheckObserver, Checkpoints } from '../../../check/watched-source.ts';
import { DEFAULT_CHECK_TIME_MS } from '../../../run/judging/run-checkers.ts';
import type { ExitCode } from '../../exit-codes.ts';
import type { CheckOptions } from '../../options/check.ts';
import type { Output } from '../../output.ts';
import { searchMemoryBytes } from '../check-options.ts';
import type { CheckedHistory } from '../report/history-page.ts';

export interface TaskContext<Result> {
  readonly output: Output;
  readonly budget: CheckBudget;
  readonly observer: CheckObserver | undefined;
  /** Only with `--report`. */
  readonly onChecked?: (history: CheckedHistory) => void;
  /** Only with `--budget`. */
  readonly checkpoints?: Checkpoints<Result> | undefined;
}

export interface CheckTask<Result> {
  /** Identifies the task within its plan. */
  readonly name: string;
  /** The files that it reads; `-` is standard input. */
  readonly paths: readonly string[];
  run(context: TaskContext<Result>): Promise<Result>;
  /** The `unknown` result to report if `run` exhausts the memory or the time. */
  abandoned(reason: string): Result;
}

export interface CheckPlan<Result = unknown> {
  readonly tasks: readonly CheckTask<Result>[];
  /** What one task checks, for messages. */
  readonly unit: 'file' | 'test' | 'run';
  /** Operands for a child process, if the user's may change their meaning, as `latest` does. */
  readonly resolvedNames?: readonly string[];
  /** Prints the results, which arrive in the order of `tasks`. */
  print(output: Output, results: AsyncIterable<Result>): Promise<ExitCode>;
}

/** The command line from which a plan is made. */
export interface CheckRequest {
  readonly names: readonly string[];
  readonly options: CheckOptions;
}

/** The context for a step of a task, whose result `convert` turns into that of the task. */
export function converting<Step, Result>(
  { checkpoints, ...context }: TaskContext<Result>,
  convert: (result: Step) => Result,
): TaskContext<Step> {
  if (checkpoints === undefined) return context;
  const save = (result: Step): Promise<void> => checkpoints.save(convert(result));
  return { ...context, checkpoints: { ...checkpoints, save } };
}

export function budgetOf(options: CheckOptions): CheckBudget {
  const memoryBytesMax = searchMemoryBytes(options);
  return {
    timeMsMax: options.budget ?? DEFAULT_CHECK_TIME_MS,
    memoryBytesMax,
    now: hostMonotonicMs,
  };
}
