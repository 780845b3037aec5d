// Reads one history and decides whether it is linearizable. What goes in and what comes out is
// plain data, so that it can be done in another thread.

import type { CheckBudget } from '../../checkers/checker.ts';
import {
  checkAsync as checkLinearizable,
  type LinearizabilityResult,
} from '../../checkers/linearizable/check.ts';
import { unlessNothingCompleted } from '../../checkers/linearizable/completed.ts';
import { undecidedText } from '../../checkers/linearizable/decision.ts';
import {
  contradictionOf,
  type Explanation,
  explain,
  failingRowOf,
  type InvalidResult,
} from '../../checkers/linearizable/explain/explain.ts';
import { explanationText } from '../../checkers/linearizable/explain/text.ts';
import { type Model, ModelError, withArticle } from '../../checkers/linearizable/model.ts';
import { timeLeft } from '../../checkers/time-left.ts';
import { InputError, messageOf, OrdealError } from '../base/errors.ts';
import type { Json } from '../base/json.ts';
import { formatNumber } from '../base/text.ts';
import type { OperationColumns } from '../history/columns.ts';
import { HistoryError } from '../history/history-error.ts';
import type { ImportedEvent } from '../history/import/event.ts';
import type { FormatName } from '../history/import/formats.ts';
import { withProcessNames } from '../history/import/process-names.ts';
import { type ImportedColumns, readColumns } from '../history/import/read-history.ts';
import type { HistorySummary } from '../history/import/summary.ts';
import { badInput } from '../history/place.ts';
import { ReplyCheck } from '../history/replies.ts';
import { reportsFailure } from '../history/result-shapes.ts';
import type { RunWarning } from '../results/run.ts';
import { type DiagnosedFile, diagnoseFile } from './diagnose-file.ts';
import { initialHintOfColumns } from './initial-hint.ts';
import {
  compareTransactions,
  failedReads,
  failedWrites,
  MODEL_CONTRACT,
} from './model-contract.ts';
import { hintForFunctions, type ModelChoice, modelFor } from './model-names.ts';
import { checkModelShapes, uncheckedResultNotes, withIndeterminateRows } from './model-shapes.ts';
import { failureWarningsOfColumns } from './mostly-failed.ts';
import {
  type CheckObserver,
  type Checkpoints,
  USUAL_EFFORT,
  watchedSource,
} from './watched-source.ts';

/** How every file is judged; plain data. */
export interface JudgeSettings {
  readonly model: ModelChoice;
  /** `undefined`: recognised. */
  readonly format: FormatName | undefined;
  /** `undefined`: found out. */
  readonly isKeyed: boolean | undefined;
  readonly allowTruncated: boolean;
  readonly allowEmpty: boolean;
  readonly explains: boolean;
  /** Threads for a search that takes long; 0 where other files have the threads. */
  readonly searchJobs: number;
}

/** What a judge gets from the thread that it works in. */
export interface JudgeTools {
  readonly budget: CheckBudget;
  readonly checkpoints?: Checkpoints<JudgedFile> | undefined;
  readonly observer?: CheckObserver | undefined;
  readonly onRead?: (history: ImportedColumns) => void;
}

export interface JudgedFile extends Partial<DiagnosedFile> {
  readonly outcome: 'judged';
  readonly file: string;
  readonly verdict: LinearizabilityResult['verdict'];
  /** One line: what was decided, or why not. */
  readonly detail: string;
  readonly summary: HistorySummary;
  readonly warnings: readonly RunWarning[];
  readonly statistics: Json;
  /** Source lines of operations that contradict one another, or of the one at which it breaks. */
  readonly lines: readonly number[];
  readonly explanation: Explanation | null;
  readonly explanationText: string | null;
  readonly readMs: number;
  readonly checkMs: number;
}

/** A file that has no history in it that could be judged. */
export interface RefusedFile {
  readonly outcome: 'refused';
  readonly file: string;
  readonly message: string;
  readonly hint: string | null;
}

export type FileJudgement = JudgedFile | RefusedFile;

/**
 * Judges the history at `path`; `-` is standard input. Throws nothing that the file is to blame
 * for.
 */
export async function judgeFile(
  path: string,
  settings: JudgeSettings,
  tools: JudgeTools,
): Promise<FileJudgement> {
  const file = path === '-' ? 'stdin' : path;
  try {
    return await judge(path, file, settings, tools);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { outcome: 'refused', file, message: error.message, hint: error.hint ?? null };
  }
}

async function judge(
  path: string,
  file: string,
  settings: JudgeSettings,
  tools: JudgeTools,
): Promise<JudgedFile> {
  const { format, isKeyed, allowTruncated } = settings;
  const { budget, checkpoints } = tools;
  const started = budget.now();
  const source = watchedSource(path, file, tools.observer);
  const replies = new ReplyCheck(MODEL_CONTRACT, 'line');
  const casFailures = new Map<number, Json | undefined>();
  const nodes: string[] = [];
  const push = (event: ImportedEvent, line: number): void => {
    if (event.node !== undefined) nodes[line] = event.node;
    replies.push(event, line);
    if (event.f === 'cas' && event.type === 'ok' && reportsFailure('cas', event.value))
      casFailures.set(line, event.value);
  };
  const imported = await readColumns(source, {
    format,
    isKeyed,
    allowTruncated,
    replies: { push },
  });
  const { columns, summary, processNames } = imported;
  if (summary.format === 'operations') compareTransactions(columns, replies);
  const malformed = checkModelShapes(columns, settings.model, file, casFailures);
  const notes = [...summary.warnings, ...(malformed === null ? [] : [malformed.note])];
  tools.onRead?.(imported);
  const read = budget.now();
  tools.observer?.judging(summary.operationCount, USUAL_EFFORT);
  const judged = (decided: Decided): JudgedFile => {
    const named = withProcessNames(decided, processNames);
    const { name, initial } = settings.model;
    const startsEmpty = initial === undefined && ['register', 'cas-register'].includes(name);
    const hints = startsEmpty && named.verdict === 'invalid' ? initialHintOfColumns(columns) : [];
    const mismatches = named.verdict === 'invalid' && replies.mismatch ? [replies.mismatch] : [];
    return {
      outcome: 'judged',
      file,
      summary: { ...summary, warnings: [...notes, ...mismatches, ...hints] },
      warnings: failureWarningsOfColumns(columns, summary),
      ...named,
      explanationText: named.explanation === null ? null : explanationText(named.explanation),
      readMs: read - started,
      checkMs: budget.now() - read,
    };
  };
  const model = modelFor(settings.model, summary.format);
  const limits = { ...budget, deadline: read + timeLeft(budget) };
  const save = (decided: Decided) => checkpoints?.save(judged(decided));
  const diagnosed = async (checked: OperationColumns, violation: Decided): Promise<JudgedFile> => {
    const result = judged(violation);
    await checkpoints?.save(result);
    const invalid = { columns: checked, model, detail: result.detail, nodes };
    return { ...result, ...(await diagnoseFile(invalid, budget)), checkMs: budget.now() - read };
  };
  const decided = await decide(columns, model, settings, limits, file, (violation) =>
    malformed === null ? save(violation) : undefined,
  );
  if (malformed !== null && decided.verdict !== 'valid') {
    // A violation counts only if it remains without the malformed results.
    const rest = withIndeterminateRows(columns, malformed.positions);
    const remaining = await decide(rest, model, settings, limits, file, save);
    if (remaining.verdict !== 'invalid') throw malformed.error;
    return diagnosed(rest, remaining);
  }
  if (decided.verdict === 'invalid') return diagnosed(columns, decided);
  if (decided.verdict === 'unknown') return judged(decided);
  notes.push(...uncheckedResultNotes(columns, settings.model, file));
  const detail =
    replies.mismatch ??
    (settings.allowEmpty ? null : (failedReads(columns, model) ?? failedWrites(columns)));
  return judged(detail === null ? decided : { ...decided, verdict: 'unknown', detail });
}

type Decided = Pick<JudgedFile, 'verdict' | 'detail' | 'statistics' | 'lines' | 'explanation'>;

const NOTHING_TO_EXPLAIN = { lines: [], explanation: null } as const;

async function decide(
  columns: OperationColumns,
  model: Model<unknown>,
  settings: JudgeSettings,
  budget: CheckBudget,
  file: string,
  save: (unexplained: Decided) => Promise<void> | undefined,
): Promise<Decided> {
  const { allowEmpty, searchJobs } = settings;
  try {
    const decided = await checkLinearizable(columns, model, {
      ...budget,
      allowEmpty,
      jobs: searchJobs,
    });
    const result = unlessNothingCompleted(decided, columns, model, settings);
    if (result.verdict === 'invalid') await save(unexplained(columns, model, result));
    return decidedOf(columns, model, result, settings, budget);
  } catch (error) {
    const fault = faultOf(error, file, columns.functions);
    if (fault !== null) throw fault;
    const detail = `the checker crashed: ${messageOf(error)}`;
    return { verdict: 'unknown', detail, statistics: null, ...NOTHING_TO_EXPLAIN };
  }
}

/** The user's error, where it is the history or the model that is at fault and not the checker. */
function faultOf(error: unknown, file: string, functions: readonly string[]): OrdealError | null {
  if (error instanceof OrdealError) return error;
  if (error instanceof HistoryError && error.code === 'empty-history') {
    return new InputError({
      message: `${file}: ${error.message}`,
      hint: 'an empty history is valid only with --allow-empty',
      cause: error,
    });
  }
  if (error instanceof HistoryError || error instanceof ModelError) {
    const hint = /, not \S+$/.test(error.message) ? hintForFunctions(functions) : undefined;
    return badInput({ file, line: error.line }, error.message, hint, error);
  }
  return null;
}

function decidedOf(
  columns: OperationColumns,
  model: Model<unknown>,
  result: LinearizabilityResult,
  settings: JudgeSettings,
  limits: CheckBudget,
): Decided {
  const statistics = result.statistics as unknown as Json;
  const { verdict } = result;
  switch (result.verdict) {
    case 'valid':
      return { verdict, detail: '', statistics, ...NOTHING_TO_EXPLAIN };
    case 'unknown': {
      const [done, all] = [result.decided, result.statistics.partitions].map(formatNumber);
      const detail = undecidedText(result.reason, done ?? '', all ?? '');
      return { verdict, detail, statistics, ...NOTHING_TO_EXPLAIN };
    }
    case 'invalid': {
      const located =
        result.conflict.length > 0
          ? result
          : { ...result, failingRow: failingRowOf(columns, model, result, limits) };
      const explanation = settings.explains ? explain(columns, model, located, limits) : null;
      const told = explanation?.core ?? contradictionOf(columns, model, located, limits);
      const lines = told?.operations.map(({ line }) => line) ?? [
        columns.line[located.failingRow] as number,
      ];
      return {
        verdict,
        detail: violationText(model, result, told?.reason),
        statistics,
        lines,
        explanation,
      };
    }
  }
}

function unexplained(
  columns: OperationColumns,
  model: Model<unknown>,
  result: InvalidResult,
): Decided {
  const { verdict, conflict, failingRow, reason } = result;
  const rows = conflict.length > 0 || failingRow < 0 ? conflict : [failingRow];
  return {
    verdict,
    detail: violationText(model, result, reason),
    statistics: result.statistics as unknown as Json,
    lines: rows.map((row) => columns.line[row] as number),
    explanation: null,
  };
}

function violationText(model: Model<unknown>, { key }: InvalidResult, reason = ''): string {
  const where = key === undefined ? '' : `key ${JSON.stringify(key)}: `;
  return `${where}${reason || `no valid order for ${withArticle(model.name)}`}`;
}
