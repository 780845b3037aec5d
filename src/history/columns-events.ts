// Back from columns to events, for the checkers and formats that want ops. Times of the columns
// become times of the events; where a call and a return fall on the same moment the call comes
// first, because they are concurrent.

import { canonicalJson, type Json } from '../base/json.ts';
import {
  type OperationColumns,
  OUTCOME_INFO,
  OUTCOME_OK,
  OUTCOME_REFUSED,
  PAIR_FUNCTIONS,
} from './columns.ts';
import { PackedHistory } from './packed/packed-history.ts';
import { PRECONDITION_FAILED } from './refusal.ts';
import type { Op, OpType } from './types.ts';

/**
 * Converts columns to events. An indeterminate operation gets an `info` event only if its process
 * continues; otherwise it stays open. Does not throw for valid columns.
 */
export function historyOfColumns(columns: OperationColumns): Op[] {
  return [...eventsOfColumns(columns)];
}

/** The same events for a file with one line per operation, each with its line. */
export function packColumns(columns: OperationColumns): PackedHistory {
  const history = new PackedHistory();
  history.repeatsRequests = false;
  const lines = new Map<Op['process'], number>();
  let row = 0;
  for (const op of eventsOfColumns(columns)) {
    if (op.type === 'invoke') lines.set(op.process, columns.line[row++] as number);
    history.push(op, lines.get(op.process) as number);
  }
  return history;
}

/** The same events, one at a time. */
export function* eventsOfColumns(columns: OperationColumns): Generator<Op> {
  const outstanding = new Map<number, number>();
  let index = 0;
  for (const event of orderedEvents(columns)) {
    const row = event >> 1;
    const process = columns.process[row] as number;
    const open = outstanding.get(process) ?? -1;
    if ((event & 1) === 0) {
      const time = columns.call[row] as number;
      if (open >= 0) yield returnOf(columns, open, index++, time);
      outstanding.set(process, row);
      yield eventOf(columns, row, index++, time, 'invoke');
    } else if (open === row) {
      outstanding.set(process, -1);
      yield returnOf(columns, row, index++, columns.return[row] as number);
    }
  }
}

/** Calls that are ordered at once, unless more operations than this are outstanding. */
const BATCH_ROWS = 1024;

/** Twice the row for a call, one more for a return; in order of time. */
function* orderedEvents({
  size,
  call,
  return: returned,
  outcome,
}: OperationColumns): Generator<number> {
  const pending: number[] = [];
  for (let row = 0; row < size;) {
    const end = Math.min(size, row + Math.max(BATCH_ROWS, pending.length));
    for (let next = row; next < end; next++) if (outcome[next] !== OUTCOME_INFO) pending.push(next);
    // The earliest return comes last.
    pending.sort((a, b) => (returned[b] as number) - (returned[a] as number) || b - a);
    while (row < end) {
      const earliest = pending.at(-1);
      const isReturn =
        earliest !== undefined && (returned[earliest] as number) < (call[row] as number);
      yield isReturn ? (pending.pop() as number) * 2 + 1 : row++ * 2;
    }
  }
  for (const row of pending.reverse()) yield row * 2 + 1;
}

type MutableOp = { -readonly [Field in keyof Op]: Op[Field] };

function eventOf(
  columns: OperationColumns,
  row: number,
  index: number,
  time: number,
  type: OpType,
): MutableOp {
  const process = columns.process[row] as number;
  const f = columns.functions[columns.f[row] as number] as string;
  const op: MutableOp = { index, time, type, process, f };
  const key = columns.keys.value(columns.key[row] as number);
  if (key !== undefined) op.key = typeof key === 'string' ? key : canonicalJson(key);
  const value = eventValue(columns, row, type);
  if (value !== undefined) op.value = value;
  return op;
}

function eventValue(columns: OperationColumns, row: number, type: OpType): Json | undefined {
  const { values, input, input2, output } = columns;
  if (!isPair(columns, row)) return values.value((type === 'ok' ? output : input)[row] as number);
  return [values.value(input[row] as number) ?? null, values.value(input2[row] as number) ?? null];
}

function returnOf(columns: OperationColumns, row: number, index: number, time: number): Op {
  const outcome = columns.outcome[row];
  const type = outcome === OUTCOME_OK ? 'ok' : outcome === OUTCOME_INFO ? 'info' : 'fail';
  const op = eventOf(columns, row, index, time, type);
  if (outcome === OUTCOME_REFUSED) {
    op.error = { code: PRECONDITION_FAILED, text: 'the precondition did not hold' };
  }
  return op;
}

function isPair(columns: OperationColumns, row: number): boolean {
  return PAIR_FUNCTIONS.has(columns.functions[columns.f[row] as number] as string);
}
