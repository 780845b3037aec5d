// What is in files to which records are appended: a record that was acknowledged is at the place
// that was told, in every later read of that file (Ghemawat, Gobioff and Leung 2003, section 3.3).
// Others may be there as well, such as what was appended once more because nobody answered, but
// none that nobody appended. No counterpart in Jepsen.
//
// Operations, in a directory as their key. A file is known by what it was created as, whatever its
// name is by now:
//   append   {name, record}: ok {file, offset}
//   read     {name}: ok {file, records: [[offset, record] …]}

import { type Json, objectIn } from '../src/base/json.ts';
import type { History, Op } from '../src/history/types.ts';
import { type Anomaly, type Checker, type CheckResult, MALFORMED_OPERATION } from './checker.ts';
import { firstOfEachKind } from './first-of-each-kind.ts';
import { type OpNames, opNames } from './op-names.ts';
import { operationsOf } from './operations.ts';

type Records = readonly (readonly [offset: number, record: Json])[];

interface Append {
  readonly record: string;
  /** Null where nobody was told. */
  readonly told: { readonly file: string; readonly offset: number } | null;
  readonly hasFailed: boolean;
  readonly began: Op;
  readonly op: Op;
}

interface Read {
  readonly file: string;
  readonly records: Records;
  readonly began: Op;
  readonly op: Op;
}

interface Directory {
  readonly appends: Append[];
  readonly reads: Read[];
}

/**
 * Operations: `append` of `{name, record}` that returns `{file, offset}`; `read` of `{name}` that
 * returns `{file, records: [[offset, record] …]}`; no record is appended by two operations on a
 * key. Finds lost-record, moved-record and phantom-record. Statistics: records that were
 * acknowledged, and how many of them no later read has looked for.
 */
export const filesChecker: Checker = {
  name: 'files',
  needsCompleteRun: false,
  promise: 'a file keeps every acknowledged record, and contains only records appended to it',
  check(history): CheckResult {
    const directories = readDirectories(history);
    if ('index' in directories) {
      const reason = `operation ${directories.index}: the value of ${directories.f} is malformed`;
      return {
        verdict: 'unknown',
        reason,
        statistics: { [MALFORMED_OPERATION]: directories.index },
      };
    }
    const nameOf = opNames(history);
    const anomalies: Anomaly[] = [];
    const statistics = { acknowledged: 0, 'never-read': 0 };
    for (const [key, { appends, reads }] of directories) {
      for (const append of appends) {
        if (append.told === null) continue;
        const later = reads.filter((read) => isLater(read, append));
        statistics.acknowledged++;
        if (later.length === 0) statistics['never-read']++;
        anomalies.push(...firstOfEachKind(judgeAppend(key, append, later, nameOf)));
      }
      anomalies.push(...reads.flatMap((read) => phantoms(key, read, appends, nameOf)));
    }
    if (anomalies.length > 0) return { verdict: 'invalid', anomalies, statistics };
    if (statistics.acknowledged > statistics['never-read']) return { verdict: 'valid', statistics };
    return { verdict: 'unknown', reason: 'no appended record was read', statistics };
  },
};

/** Of the same file, and begun when the record was known to be there. */
function isLater({ file, began }: Read, { told, op }: Append): boolean {
  return file === told?.file && began.index > op.index;
}

function judgeAppend(
  key: string,
  { record, told, op }: Append,
  later: readonly Read[],
  nameOf: OpNames,
): Anomaly[] {
  return later.flatMap((read): Anomaly[] => {
    const places = read.records.filter(([, other]) => JSON.stringify(other) === record);
    if (told === null || places.some(([offset]) => offset === told.offset)) return [];
    const isLost = places.length === 0;
    const found = isLost ? 'did not find it' : `found it at ${places.map(([at]) => at).join(', ')}`;
    const summary =
      `${record} was at offset ${told.offset} of file ${told.file} when ${nameOf(op.index)} returned, but ` +
      `${nameOf(read.op.index)}, which began later, ${found}.`;
    const kind = isLost ? 'lost-record' : 'moved-record';
    return [{ kind, key, summary, ops: [op.index, read.op.index] }];
  });
}

/** What a read returned though nobody had appended it by then, or to another file. */
function phantoms(
  key: string,
  { file, records, op }: Read,
  appends: readonly Append[],
  nameOf: OpNames,
): Anomaly[] {
  const possible = new Set(
    appends.flatMap(({ record, told, hasFailed, began }) =>
      hasFailed || began.index > op.index || (told !== null && told.file !== file) ? [] : [record],
    ),
  );
  const [strange] = records.filter(([, record]) => !possible.has(JSON.stringify(record)));
  if (strange === undefined) return [];
  const [offset, record] = strange;
  const summary = `${nameOf(op.index)} found ${JSON.stringify(record)} at offset ${offset} of file ${file}, but that record was never appended to it.`;
  return [{ kind: 'phantom-record', key, summary, ops: [op.index] }];
}

/** By key; or the operation whose value is malformed, where there is one. */
function readDirectories(history: History): ReadonlyMap<string, Directory> | Op {
  const directories = new Map<string, Directory>();
  for (const { began, ended } of operationsOf(history, (f) => f === 'append' || f === 'read')) {
    const { f, key = '' } = began;
    const directory = directories.get(key) ?? { appends: [], reads: [] };
    directories.set(key, directory);
    const op = ended ?? began;
    const isOk = op.type === 'ok';
    const { file, offset, records } = isOk ? objectIn(op.value) : {};
    if (f === 'append') {
      const { record } = objectIn(began.value);
      if (record === undefined) return began;
      if (isOk && (file === undefined || typeof offset !== 'number')) return op;
      const told = isOk ? { file: JSON.stringify(file), offset: Number(offset) } : null;
      // Who never heard of an append may still have had it carried out.
      const hasFailed = op.type === 'fail';
      directory.appends.push({ record: JSON.stringify(record), told, hasFailed, began, op });
    } else if (isOk) {
      if (file === undefined || !areRecords(records)) return op;
      directory.reads.push({ file: JSON.stringify(file), records, began, op });
    }
  }
  return directories;
}

function areRecords(value: Json | undefined): value is Records & Json {
  return (
    Array.isArray(value) &&
    value.every((one) => Array.isArray(one) && one.length === 2 && typeof one[0] === 'number')
  );
}
