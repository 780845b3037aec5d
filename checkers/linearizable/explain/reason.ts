// Why a few operations contradict one another, in words that name them.

import {
  type OperationColumns,
  OUTCOME_FAIL,
  OUTCOME_OK,
  OUTCOME_REFUSED,
} from '../../../src/history/columns.ts';
import { ABSENT, NULL } from '../../../src/history/value-pool.ts';
import { sameJson } from '../models/same-json.ts';

/**
 * What a few operations tell, where it can be told of them by name; `undefined` where it is none of
 * the common stories.
 */
export function storyOf(
  part: OperationColumns,
  rows: readonly number[],
  textOf: (row: number) => string,
): string | undefined {
  return pastSeen(part, rows, textOf) ?? missed(part, rows, textOf) ?? grantedTwice(part, rows);
}

/**
 * A lock was taken too often. Where it gives out tokens, these may be what is wrong, and nothing is
 * told.
 */
function grantedTwice(part: OperationColumns, rows: readonly number[]): string | undefined {
  const isGrant = (row: number) =>
    fOf(part, row) === 'acquire' &&
    part.outcome[row] === OUTCOME_OK &&
    [NULL, ABSENT].includes(part.output[row] as number);
  if (rows.length < 2 || !rows.every(isGrant)) return undefined;
  const all = rows.length === 2 ? 'both' : `all ${rows.length}`;
  return `${all} acquires were granted with no release in between`;
}

/** Something was appended, and what was read afterwards does not have it. */
function missed(
  part: OperationColumns,
  rows: readonly number[],
  textOf: (row: number) => string,
): string | undefined {
  const append = rows.find((row) => fOf(part, row) === 'append');
  const read = rows.find((row) => fOf(part, row) === 'read' || fOf(part, row) === 'get');
  if (rows.length !== 2 || append === undefined || read === undefined) return undefined;
  const isOver = (part.return[append] as number) < (part.call[read] as number);
  if (!isOver || shows(part, part.output[read] as number, part.input[append] as number))
    return undefined;
  return `${textOf(read)} is missing ${textOf(append)}, which completed before the read began`;
}

/**
 * The story of three operations: one wrote a value, another one after it, and then the first value
 * was read. `undefined` where it is another story.
 */
function pastSeen(
  part: OperationColumns,
  rows: readonly number[],
  textOf: (row: number) => string,
): string | undefined {
  const { call, return: returned } = part;
  const read = rows.findLast((row) => fOf(part, row) === 'read' || fOf(part, row) === 'get');
  if (read === undefined || rows.length > 4 || part.outcome[read] !== OUTCOME_OK) return undefined;
  const seen = part.output[read];
  const old = rows.find((row) => row !== read && writtenBy(part, row) === seen);
  const before = old === undefined ? -Infinity : (returned[old] as number);
  const newer = rows.find(
    (row) =>
      row !== old &&
      (writtenBy(part, row) ?? part.output[row]) !== seen &&
      (call[row] as number) > before &&
      (returned[row] as number) < (call[read] as number),
  );
  if (newer === undefined || (old === undefined && seen !== NULL)) return undefined;
  const first = old === undefined ? 'the initial value' : textOf(old);
  return `${textOf(read)} is stale: ${textOf(newer)} followed ${first} and completed before the read began`;
}

function writtenBy(part: OperationColumns, row: number): number | undefined {
  const f = fOf(part, row);
  if (f === 'write' || f === 'put') return part.input[row];
  return f === 'cas' ? part.input2[row] : undefined;
}

function fOf(part: OperationColumns, row: number): string {
  return part.functions[part.f[row] as number] as string;
}

/**
 * The last operation that is recorded as failed and would have made what one of `rows` observed; -1
 * where there is none.
 */
export function failedMaker(part: OperationColumns, rows: readonly number[]): number {
  for (const reader of rows) {
    if (part.outcome[reader] !== OUTCOME_OK || MAKERS.has(fOf(part, reader))) continue;
    const seen = part.output[reader] as number;
    if (seen === NULL || seen === ABSENT) continue;
    const found = part.outcome.findLastIndex((outcome, row) => {
      if (outcome !== OUTCOME_FAIL && outcome !== OUTCOME_REFUSED) return false;
      if (!MAKERS.has(fOf(part, row))) return false;
      const code = (fOf(part, row) === 'cas' ? part.input2[row] : part.input[row]) as number;
      return (
        (part.call[row] as number) <= (part.return[reader] as number) && shows(part, seen, code)
      );
    });
    if (found >= 0) return found;
  }
  return -1;
}

/**
 * The rows, and a writer of each value that one of them observed and none of them wrote. A minimal
 * conflict omits a writer whose timing is irrelevant, and the value then seems to have no source.
 * The values that these writers observed are not traced, since that chain may span the history.
 */
export function withWriters(part: OperationColumns, rows: readonly number[]): readonly number[] {
  const all = [...rows];
  for (const reader of rows) {
    const seen = observedBy(part, reader);
    if (seen === NULL || seen === ABSENT) continue;
    const wrote = (row: number): boolean =>
      row !== reader &&
      MAKERS.has(fOf(part, row)) &&
      (writtenBy(part, row) ?? part.input[row]) === seen &&
      part.outcome[row] !== OUTCOME_FAIL &&
      part.outcome[row] !== OUTCOME_REFUSED;
    if (all.some(wrote)) continue;
    const returned = part.return[reader] as number;
    const writer = part.call.findLastIndex((call, row) => call <= returned && wrote(row));
    if (writer >= 0) all.push(writer);
  }
  return all.length === rows.length ? rows : all.sort((a, b) => a - b);
}

function observedBy(part: OperationColumns, row: number): number {
  if (part.outcome[row] !== OUTCOME_OK) return ABSENT;
  if (fOf(part, row) === 'cas') return part.input[row] as number;
  return MAKERS.has(fOf(part, row)) ? ABSENT : (part.output[row] as number);
}

/** Functions that leave a value behind which others can observe. */
const MAKERS: ReadonlySet<string> = new Set(['write', 'cas', 'put', 'append', 'enqueue', 'push']);

/** Whether an answer is a value, or a list or a text that has it in it. */
function shows({ values }: OperationColumns, answer: number, made: number): boolean {
  if (answer === made) return true;
  const [whole, part] = [values.value(answer), values.value(made)];
  if (Array.isArray(whole)) return whole.some((element) => sameJson(element, part));
  return (
    typeof whole === 'string' && typeof part === 'string' && part !== '' && whole.includes(part)
  );
}
