// Any recorded history, from any source, in the form that its checker wants.

import { assert, InputError } from '../../base/errors.ts';
import type { OperationColumns } from '../columns.ts';
import { HistoryError } from '../history-error.ts';
import type { PackedHistory } from '../packed/packed-history.ts';
import { badInput } from '../place.ts';
import type { Op } from '../types.ts';
import type { SinkOptions, SunkHistory } from './deciding-sink.ts';
import type { FormatName } from './formats.ts';
import type { HistorySource } from './history-source.ts';
import type { ProcessNames } from './process-names.ts';
import { readFormat } from './readers.ts';
import { recognise } from './recognise.ts';
import { openSource } from './source.ts';
import { type FileFacts, type HistorySummary, summaryOfColumns, summaryOfOps } from './summary.ts';

/** Options for `readHistory`. */
export interface ImportOptions {
  /** The file's format. Default: detected from the first lines. */
  readonly format?: FormatName | undefined;
  /**
   * `columns` for linearizability, `ops` for every other checker. Default: ops for transactions
   * only.
   */
  readonly as?: 'columns' | 'ops' | undefined;
  /**
   * Whether values are `[key, value]` pairs, as jepsen.independent writes them. Default: detected
   * from the first reads.
   */
  readonly isKeyed?: boolean | undefined;
  /** Skips a truncated last line of JSON with a warning. Otherwise such a line is an error. */
  readonly allowTruncated?: boolean | undefined;
}

/** A history in columnar form, in which `line` is the source line. */
export interface ImportedColumns {
  readonly as: 'columns';
  readonly columns: OperationColumns;
  /** The names of named processes, by process number. */
  readonly processNames: ProcessNames;
  readonly summary: HistorySummary;
}

/** A history as events. Each `index` is taken from the file if the file's indexes ascend. */
export interface ImportedOps {
  readonly as: 'ops';
  readonly history: readonly Op[];
  /** The source line of each event. Absent for the `operations` format. */
  readonly lines?: readonly number[];
  /** The names of named processes, by process number. */
  readonly processNames: ProcessNames;
  readonly summary: HistorySummary;
}

/** The result of `readHistory`, as columns or as events. */
export type ImportedHistory = ImportedColumns | ImportedOps;

/**
 * Reads a whole history. Throws `InputError` with `file:line` at the first error. An empty history
 * is accepted here; the checker decides whether it is allowed.
 */
export function readHistory(
  source: HistorySource,
  options: ImportOptions & { readonly as: 'ops' },
): Promise<ImportedOps>;
export function readHistory(
  source: HistorySource,
  options: ImportOptions & { readonly as: 'columns' },
): Promise<ImportedColumns>;
export function readHistory(
  source: HistorySource,
  options?: ImportOptions,
): Promise<ImportedHistory>;
export async function readHistory(
  source: HistorySource,
  options: ImportOptions = {},
): Promise<ImportedHistory> {
  return readAs(source, options, options.as, (sunk, processNames, facts) => {
    assert(sunk.as !== 'packed', 'the history was not read in the requested form');
    if (sunk.as === 'ops') {
      return { ...sunk, processNames, summary: summaryOfOps(sunk.history, facts) };
    }
    return { ...sunk, processNames, summary: summaryOfColumns(sunk.columns, facts) };
  });
}

/** The result of `readPackedHistory`. */
export interface ImportedPacked extends FileFacts {
  readonly history: PackedHistory;
  readonly processNames: ProcessNames;
}

/** Reads the same events as `readHistory` with `as: 'ops'`, and throws the same errors. */
export function readPackedHistory(
  source: HistorySource,
  options: Omit<ImportOptions, 'as'> = {},
): Promise<ImportedPacked> {
  return readAs(source, options, 'packed', (sunk, processNames, facts) => {
    assert(sunk.as === 'packed', 'the history was not read in the requested form');
    return { ...facts, history: sunk.history, processNames };
  });
}

type ReadOptions = Omit<ImportOptions, 'as'> & Pick<SinkOptions, 'replies'>;

/** Like `readHistory` with `as: 'columns'`, and passes each event to `replies`. */
export function readColumns(source: HistorySource, options: ReadOptions): Promise<ImportedColumns> {
  return readHistory(source, { ...options, as: 'columns' });
}

async function readAs<Result>(
  source: HistorySource,
  options: ReadOptions,
  as: SunkHistory['as'] | undefined,
  resultOf: (sunk: SunkHistory, processNames: ProcessNames, facts: FileFacts) => Result,
): Promise<Result> {
  const opened = await openSource(source);
  const format = options.format ?? recognise(opened.head, opened.name);
  const warnings: string[] = [];
  try {
    const { sunk, lineCount, ignoredCount, processNames } = await readFormat(format, opened, {
      as,
      isKeyed: options.isKeyed,
      replies: options.replies,
      allowTruncated: options.allowTruncated ?? false,
      onWarning: (sentence) => warnings.push(sentence),
    });
    const { name: file, isCompressed } = opened;
    const facts = { file, format, isCompressed, lineCount, ignoredCount, warnings };
    return resultOf(sunk, processNames, facts);
  } catch (error) {
    throw asInputError(error, opened.name);
  }
}

function asInputError(error: unknown, file: string): unknown {
  if (error instanceof HistoryError) {
    return badInput({ file, line: error.line }, error.message, undefined, error);
  }
  // Limits of the columns (256 functions), and of the engine (some 16 million different values).
  if (error instanceof RangeError) {
    return new InputError({
      message: `${file}: the history exceeds a size limit: ${error.message}`,
      cause: error,
    });
  }
  return error;
}
