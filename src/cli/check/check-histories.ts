// `ordeal check FILES… --workload W`: histories by themselves, judged by the checkers of a
// workload.

import { basename } from 'node:path';
import { inconclusiveResults } from '../../check/history-results.ts';
import type { HistoryFileJudgement, JudgedHistoryFile } from '../../check/judge-history-file.ts';
import { eventsOfOperations } from '../../history/events.ts';
import { withProcessNames } from '../../history/import/process-names.ts';
import { findingsOf } from '../../report/failure/account.ts';
import { eventsOf } from '../../report/failure/anomaly-details.ts';
import { diagnosedFindings } from '../../report/failure/diagnoses.ts';
import { modelLines } from '../../report/failure/transactions.ts';
import { type Line, span } from '../../report/line.ts';
import { summaryLine } from '../../report/terminal/terminal.ts';
import { explain } from '../../report/terminal/terminal-failure.ts';
import { type ExitCode, exitCodeOfStatus, exitCodes, worstExitCode } from '../exit-codes.ts';
import type { CheckOptions } from '../options/check.ts';
import { printNotes, warningLines } from './notes.ts';
import { type CheckPlan, type CheckTask, converting } from './tasks/task.ts';

export type HistoryCheck = Omit<CheckTask<HistoryFileJudgement>, 'abandoned'>;

/** The output for one history: either `lines` or, with `--json`, `document`. */
interface Rendered {
  readonly exitCode: ExitCode;
  readonly notes: readonly string[];
  readonly lines: readonly Line[];
  readonly document: object | null;
}

/** If the only file is malformed, its task throws an `InputError`; among several, it gets a line. */
export function planHistories(
  checks: readonly HistoryCheck[],
  { explain: explains, json: asJson }: Pick<CheckOptions, 'explain' | 'json'>,
): CheckPlan<Rendered> {
  const isOneOfMany = checks.length > 1;
  const render = (judgement: HistoryFileJudgement): Rendered => {
    if ('error' in judgement && !isOneOfMany) throw judgement.error;
    return {
      exitCode: exitCodeOf(judgement),
      notes: 'warnings' in judgement ? judgement.warnings : [],
      lines: asJson ? [] : linesOf(judgement, isOneOfMany, explains),
      document: asJson ? documentOf(judgement) : null,
    };
  };
  return {
    unit: 'file',
    tasks: checks.map((check) => ({
      ...check,
      async run(context) {
        const judgement = await check.run(converting(context, render));
        if ('results' in judgement) {
          const { history: events, warnings: notes, workload } = judgement;
          context.onChecked?.({ ...judgement, events, notes, subject: `workload ${workload}` });
        }
        return render(judgement);
      },
      abandoned: (reason) => render(inconclusive(check.name, reason)),
    })),
    async print(output, results) {
      const all: Rendered[] = [];
      for await (const result of results) {
        all.push(result);
        printNotes(output, result.notes);
        if (!asJson) output.result(result.lines);
      }
      const exitCode = worstExitCode(all.map((result) => result.exitCode));
      const files = all.map(({ document }) => document);
      if (asJson) output.json(isOneOfMany ? { exitCode, files } : files[0]);
      return exitCode;
    },
  };
}

function inconclusive(name: string, reason: string): JudgedHistoryFile {
  const file = name === '-' ? 'standard input' : name;
  const results = inconclusiveResults(reason);
  return { file, workload: '', results, history: [], warnings: [], processNames: new Map() };
}

function exitCodeOf(judgement: HistoryFileJudgement): ExitCode {
  return 'error' in judgement ? exitCodes.usage : exitCodeOfStatus(judgement.results.verdict);
}

function linesOf(
  judgement: HistoryFileJudgement,
  isOneOfMany: boolean,
  explains: boolean,
): readonly Line[] {
  if ('error' in judgement) {
    return [[span('invalid', 'error'.padEnd(7)), `  ${judgement.error.message}`]];
  }
  return withProcessNames(linesOfVerdict(judgement, isOneOfMany, explains), judgement.processNames);
}

function linesOfVerdict(
  { file, results, history }: JudgedHistoryFile,
  isOneOfMany: boolean,
  explains: boolean,
): readonly Line[] {
  const first = summaryLine(isOneOfMany ? file : basename(file), results);
  const head = [first, ...warningLines(results.warnings)];
  if (isOneOfMany && !explains) return head;
  const findings = [...diagnosedFindings(results), ...findingsOf(results)];
  const indexes = new Set(findings.flatMap(({ anomaly }) => eventsOf(anomaly)));
  const shown = eventsOfOperations(history, indexes);
  const explanation = explain(results, shown, [], { showsAll: explains, rest: 'with --json' });
  if (explanation.length > 0) return [...head, [], ...explanation];
  return [...head, ...modelLines(results).map((line): Line => ['  ', ...line])];
}

function documentOf(judgement: HistoryFileJudgement): object {
  const exitCode = exitCodeOf(judgement);
  const { file } = judgement;
  if ('error' in judgement) {
    const { message, hint } = judgement.error;
    const error = { code: 'input', message, ...(hint === undefined ? {} : { hint }) };
    return { file, exitCode, error };
  }
  const { warnings: notes, processNames } = judgement;
  const results = withProcessNames(judgement.results, processNames);
  return { verdict: results.verdict, exitCode, file, notes, results };
}
