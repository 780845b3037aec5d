// `ordeal check FILES… --model M`: one line for each file, the worst exit code of all.

import { InputError } from '../../base/errors.ts';
import { formatNumber } from '../../base/text.ts';
import {
  type FileJudgement,
  type JudgedFile,
  type JudgeSettings,
  judgeFile,
} from '../../check/judge-file.ts';
import { checkModelChoice } from '../../check/model-names.ts';
import type { ImportedColumns } from '../../history/import/read-history.ts';
import { occurrencesText } from '../../report/failure/diagnoses.ts';
import { type Line, span } from '../../report/line.ts';
import { type ExitCode, exitCodeOfStatus, exitCodes, worstExitCode } from '../exit-codes.ts';
import { printNotes, warningLines } from './notes.ts';
import { refuseRepeatedStdin } from './operands.ts';
import type { CheckPlan, TaskContext } from './tasks/task.ts';

/** A file whose check ran out of memory or time. */
interface AbandonedFile {
  readonly outcome: 'abandoned';
  readonly file: string;
  readonly detail: string;
}

type FileResult = FileJudgement | AbandonedFile;

/** If the only file is malformed, `print` throws an `InputError`; among several, it gets a line. */
export function planFiles(
  paths: readonly string[],
  settings: JudgeSettings,
  asJson: boolean,
): CheckPlan<FileResult> {
  checkModelChoice(settings.model);
  refuseRepeatedStdin(paths);
  return {
    unit: 'file',
    tasks: paths.map((path) => ({
      name: path,
      paths: [path],
      run: (context) => checkFile(path, settings, context),
      abandoned: (detail) => ({
        outcome: 'abandoned',
        file: path === '-' ? 'stdin' : path,
        detail,
      }),
    })),
    async print(output, results) {
      const all: FileResult[] = [];
      for await (const result of results) {
        all.push(result);
        if (result.outcome === 'judged') printNotes(output, result.summary.warnings);
        if (result.outcome === 'refused' && paths.length === 1) {
          throw errorOf(result.message, result.hint);
        }
        if (!asJson) output.result(linesOf(result, paths.length === 1 || settings.explains));
      }
      const exitCode = worstExitCode(all.map(exitCodeOf));
      if (asJson) output.json({ exitCode, files: all.map(documentOf) });
      return exitCode;
    },
  };
}

async function checkFile(
  path: string,
  settings: JudgeSettings,
  { onChecked, ...tools }: TaskContext<FileResult>,
): Promise<FileJudgement> {
  if (onChecked === undefined) return judgeFile(path, settings, tools);
  let imported: ImportedColumns | undefined;
  const onRead = (history: ImportedColumns): void => {
    imported = history;
  };
  const judged = await judgeFile(path, { ...settings, explains: true }, { ...tools, onRead });
  if (judged.outcome === 'refused' || imported === undefined) return judged;
  const { modelHistory } = await import('../actions.ts');
  onChecked(modelHistory(judged, imported, settings.model.name));
  return settings.explains ? judged : { ...judged, explanation: null, explanationText: null };
}

function exitCodeOf(judgement: FileResult): ExitCode {
  if (judgement.outcome === 'abandoned') return exitCodes.unknown;
  return judgement.outcome === 'judged' ? exitCodeOfStatus(judgement.verdict) : exitCodes.usage;
}

function errorOf(message: string, hint: string | null): InputError {
  return new InputError(hint === null ? { message } : { message, hint });
}

function linesOf(judgement: FileResult, isDetailed: boolean): readonly Line[] {
  if (judgement.outcome === 'abandoned') {
    return [[span('unknown', 'unknown'), `  ${judgement.file}  `, span('dim', judgement.detail)]];
  }
  if (judgement.outcome === 'refused') {
    return [[span('invalid', 'error'.padEnd(7)), `  ${judgement.message}`]];
  }
  const { verdict, file, detail, explanationText } = judgement;
  const facts = [countsOf(judgement), idsOf(judgement), detail, placesOf(judgement)].filter(
    (fact) => fact !== '',
  );
  const first: Line = [
    span(verdict, verdict.padEnd(7)),
    `  ${file}  `,
    span('dim', facts.join('; ')),
  ];
  const head = [
    first,
    ...(isDetailed ? diagnosisLines(judgement) : []),
    ...warningLines(judgement.warnings),
  ];
  if (explanationText === null) return head;
  return [...head, [], ...explanationText.split('\n').map((line) => [line]), []];
}

function idsOf({ diagnoses = [], unclassified = [] }: JudgedFile): string {
  const others = unclassified.map(({ kind }) => `linearizable/${kind}`);
  return [...diagnoses.map(({ id }) => id), ...others].join(', ');
}

function diagnosisLines({ diagnoses = [], unclassified = [] }: JudgedFile): Line[] {
  const diagnosed = diagnoses.flatMap((diagnosis): Line[] => {
    const { id, title, summary, key } = diagnosis;
    const where = `${key === undefined ? '' : `key ${JSON.stringify(key)}, `}${placesOf(diagnosis)}`;
    return [
      ['  ', span('invalid', id), `: ${title} `, span('dim', `(${occurrencesText(diagnosis)})`)],
      [`    ${summary} `, span('dim', `See ${where}.`)],
    ];
  });
  return [
    ...diagnosed,
    ...unclassified.map(({ summary }): Line => [`  not classified: ${summary}`]),
  ];
}

function countsOf({ summary }: JudgedFile): string {
  const { operationCount, keyCount } = summary;
  const operations = `${formatNumber(operationCount)} ${operationCount === 1 ? 'operation' : 'operations'}`;
  return keyCount < 2 ? operations : `${operations} on ${formatNumber(keyCount)} keys`;
}

/** At most eight, so that it stays one line: those from either end. */
function placesOf({ lines }: Pick<JudgedFile, 'lines'>): string {
  if (lines.length === 0) return '';
  if (lines.length <= 8) return `${lines.length === 1 ? 'line' : 'lines'} ${lines.join(', ')}`;
  return `lines ${[...lines.slice(0, 3), '…', ...lines.slice(-5)].join(', ')}`;
}

function documentOf(judgement: FileResult): object {
  const { file } = judgement;
  const exitCode = exitCodeOf(judgement);
  if (judgement.outcome === 'abandoned') {
    return { file, verdict: 'unknown', exitCode, detail: judgement.detail };
  }
  if (judgement.outcome === 'refused') {
    const { message, hint } = judgement;
    return {
      file,
      exitCode,
      error: { code: 'input', message, ...(hint === null ? {} : { hint }) },
    };
  }
  const { verdict, detail, summary, statistics, lines, explanation, readMs, checkMs } = judgement;
  const { diagnoses, unclassified = [] } = judgement;
  return {
    file,
    verdict,
    exitCode,
    ...(detail === '' ? {} : { detail }),
    ...(lines.length === 0 ? {} : { lines }),
    ...(diagnoses && { diagnoses, unclassified }),
    ...(explanation === null ? {} : { explanation }),
    ...(judgement.warnings.length === 0 ? {} : { warnings: judgement.warnings }),
    history: summary,
    statistics,
    durationsMs: { read: readMs, check: checkMs },
  };
}
