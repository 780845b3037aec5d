// One reader for each format: from an opened source to columns or ops.

import { LIMITS } from '../../base/input/limits.ts';
import { readStream } from '../../base/input/read-file.ts';
import { ColumnsBuilder } from '../columns.ts';
import { historyOfColumns, packColumns } from '../columns-events.ts';
import { HistoryError } from '../history-error.ts';
import { readCobra } from './cobra.ts';
import { readDbcop } from './dbcop.ts';
import { DecidingSink, type SinkOptions, type SunkHistory } from './deciding-sink.ts';
import { FormSplitter } from './form-splitter.ts';
import type { FormatName, Notation } from './formats.ts';
import { readJepsenBinary } from './jepsen-binary.ts';
import { ednReader, JepsenJsonLines, jsonReader } from './jepsen-forms.ts';
import { JepsenLog } from './jepsen-log.ts';
import { JsonLines, type LineReader, type TruncationOptions } from './json-lines.ts';
import { feedLines } from './line-blocks.ts';
import { OperationLines } from './operation-lines.ts';
import { OrdealLines } from './ordeal-lines.ts';
import { type ProcessNames, withProcessNames } from './process-names.ts';
import { beginsWithList } from './recognise.ts';
import { AwditLines, PlumeLines } from './session-lines.ts';
import type { OpenSource } from './source.ts';
import { TransactionScanner } from './transaction-scanner.ts';

export interface ReadOptions extends TruncationOptions, Pick<SinkOptions, 'replies'> {
  readonly as: SunkHistory['as'] | undefined;
  readonly isKeyed: boolean | undefined;
}

export interface ReadResult {
  readonly sunk: SunkHistory;
  readonly lineCount: number;
  readonly ignoredCount: number;
  readonly processNames: ProcessNames;
}

/** For other formats, the first events show whether values are `[key, value]` pairs. */
const KEYED_BY_FORMAT: { readonly [Format in FormatName]?: boolean } = {
  plume: false,
  awdit: false,
  dbcop: false,
};

/** Reads `source` to its end. Throws `InputError` or `HistoryError`. */
export async function readFormat(
  format: FormatName,
  source: OpenSource,
  options: ReadOptions,
): Promise<ReadResult> {
  if (format === 'operations') return readOperations(source, options);
  const sink = new DecidingSink({
    file: source.name,
    as: options.as,
    replies: options.replies,
    isKeyed: format === 'ordeal' ? false : (options.isKeyed ?? KEYED_BY_FORMAT[format]),
  });
  const { remarks, processNames } = sink;
  const { sunk, lineCount } = await namingProcesses(processNames, async () => {
    const count = await readEvents(format, source, sink, options);
    return { sunk: sink.finish(), lineCount: count };
  });
  for (const sentence of remarks.sentences(source.name)) options.onWarning(sentence);
  const ignoredCount =
    remarks.count('nemesis') + remarks.count('no-process') + remarks.count('log');
  return { sunk, lineCount, ignoredCount, processNames };
}

async function readOperations(source: OpenSource, options: ReadOptions): Promise<ReadResult> {
  const reader = new OperationLines(new ColumnsBuilder());
  const { processNames } = reader;
  const { columns, lineCount } = await namingProcesses(processNames, async () => {
    const count = await readJsonLines(source, reader, options);
    return { columns: reader.finish(), lineCount: count };
  });
  let sunk: SunkHistory = { as: 'columns', columns };
  if (options.as === 'ops') sunk = { as: 'ops', history: historyOfColumns(columns) };
  if (options.as === 'packed') {
    sunk = { as: 'packed', history: packColumns(columns) };
  }
  return { sunk, lineCount, ignoredCount: 0, processNames };
}

/** Does `read`; what it complains of calls processes by their names. */
async function namingProcesses<T>(names: ProcessNames, read: () => Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    throw new HistoryError(error.code, error.line, withProcessNames(error.message, names));
  }
}

/** Hands the events of `source` to `sink`, and gives the number of lines. */
async function readEvents(
  format: Exclude<FormatName, 'operations'>,
  source: OpenSource,
  sink: DecidingSink,
  options: ReadOptions,
): Promise<number> {
  const { name } = source;
  switch (format) {
    case 'ordeal':
      return readJsonLines(source, new OrdealLines(sink), options);
    case 'jepsen-json':
      if (isOneOnALine(source.head)) {
        return readJsonLines(source, new JepsenJsonLines(name, sink), options);
      }
      return readForms(source, 'json', sink, options);
    case 'jepsen-edn':
    case 'porcupine-kv':
      return readForms(source, 'edn', sink, options);
    case 'jepsen-binary':
      return readJepsenBinary(
        await readStream(source.chunks, name, LIMITS.wholeHistory),
        name,
        sink,
      );
    case 'cobra':
      return readCobra(source.chunks, name, sink);
    case 'dbcop':
      return readDbcop(await readStream(source.chunks, name, LIMITS.wholeHistory), name, sink);
    case 'plume':
    case 'awdit': {
      const lines = format === 'plume' ? new PlumeLines(name, sink) : new AwditLines(name, sink);
      await feedLines(source.chunks, lines, name);
      lines.finish();
      return lines.lineCount;
    }
    case 'jepsen-txt':
    case 'jepsen-log': {
      const { allowTruncated, onWarning } = options;
      const how = { isBare: format === 'jepsen-txt', allowTruncated, onWarning };
      const log = new JepsenLog(name, sink, sink.remarks, how);
      await feedLines(source.chunks, log, name);
      return log.lineCount;
    }
  }
}

async function readJsonLines(
  source: OpenSource,
  reader: LineReader,
  options: TruncationOptions,
): Promise<number> {
  const lines = new JsonLines(source.name, reader, options);
  await feedLines(source.chunks, lines, source.name);
  return lines.lineCount;
}

async function readForms(
  source: OpenSource,
  notation: Notation,
  sink: DecidingSink,
  { allowTruncated, onWarning }: TruncationOptions,
): Promise<number> {
  const isList = beginsWithList(source.head);
  const scanner = new TransactionScanner(notation, sink);
  const options = { notation, isList, allowTruncated, onWarning, scanner };
  const emit = (notation === 'edn' ? ednReader : jsonReader)(source.name, sink);
  const splitter = new FormSplitter(source.name, options, emit);
  await feedLines(source.chunks, splitter, source.name);
  splitter.finish();
  return splitter.lineCount;
}

/** False for an array, and for objects that are spread over several lines. */
function isOneOnALine(head: Buffer): boolean {
  const text = head.toString('utf8').trimStart();
  if (!text.startsWith('{')) return false;
  const newline = text.indexOf('\n');
  return newline < 0 || text.slice(0, newline).trimEnd().endsWith('}');
}
