// `ordeal check RUN|FILE…`: checks a stored run again, or checks history files.

import { hostMonotonicMs } from '../../base/clock.ts';
import { ignoredFlagNotes, withoutAliases } from '../check/elle-cli.ts';
import { printNotes } from '../check/notes.ts';
import { planCheck } from '../check/plan-check.ts';
import { runTasks } from '../check/tasks/run-tasks.ts';
import type { CommandContext } from '../command.ts';
import type { ExitCode } from '../exit-codes.ts';
import type { CheckOptions } from '../options/check.ts';
import { interruptible } from '../signals.ts';

/** Nothing was started that would have to be healed or removed. */
const CHECKING = { doing: 'cancelling the check', left: 'no verdict' } as const;

export function run(
  { output }: CommandContext,
  names: readonly string[],
  options: CheckOptions,
): Promise<ExitCode> {
  const check = async (signal: AbortSignal): Promise<ExitCode> => {
    const startMs = hostMonotonicMs();
    const request = { names, options: withoutAliases(options) };
    const plan = await planCheck(request);
    printNotes(output, ignoredFlagNotes(options));
    return plan.print(output, runTasks(plan, request, output, signal, startMs));
  };
  return interruptible(output, check, CHECKING);
}
