// Checks the shape of each result of a history file before the checkers of a workload run.

import type { Json } from '../base/json.ts';
import { MICRO_OP_WIDTH, READ_NAME } from '../history/packed/micro-op-layout.ts';
import { PackedHistory } from '../history/packed/packed-history.ts';
import type { ResultShape } from '../history/replies.ts';
import { type MalformedResults, ShapeCheck } from '../history/result-shapes.ts';
import type { Op, Process } from '../history/types.ts';

/** `hasReceipts` is true if any update may not repeat its request. */
export function checkFileShapes(
  history: PackedHistory,
  file: string,
  shapes: ReadonlyMap<string, ResultShape>,
  initial: Json | undefined,
): { readonly hasReceipts: boolean; readonly malformed: MalformedResults | null } {
  const check = new ShapeCheck((at) => ({ file, line: history.lineAt(at) }));
  check.wrote(initial);
  const requests = new Map<Process, Json | undefined>();
  const hasOnlyIntegers = history.transactions.codes.hasOnlyIntegers;
  let hasReceipts = false;
  for (let at = 0; at < history.length; at++) {
    const { type, f, isClient, form } = history.kindAt(at);
    const shape = isClient ? shapes.get(f) : undefined;
    if (shape === undefined) continue;
    if (shape === 'steps' && form === 'transaction') {
      if (!hasOnlyIntegers) checkPackedSteps(check, history, at);
      continue;
    }
    const value = history.valueAt(at);
    if (shape === 'steps') check.wroteSteps(value);
    else if (shape === 'json' && type === 'invoke') check.wrote(value);
    else if (shape === 'update' || shape === 'message') {
      if (type === 'invoke') requests.set(history.processAt(at), value);
      // Jepsen's clients may fill in what a request leaves `nil`.
      const request = requests.get(history.processAt(at)) ?? value;
      check.requested(f, request);
      if (value === request && value !== false) continue;
      hasReceipts = true;
    }
    if (type === 'ok') check.returned(f, shape, value, at);
  }
  return { hasReceipts, malformed: check.finish() };
}

/** A copy in which the operations that end at `positions` have another outcome. */
export function withOutcome(
  history: PackedHistory,
  positions: ReadonlySet<number>,
  type: 'info' | 'fail',
): PackedHistory {
  const copy = new PackedHistory();
  copy.repeatsRequests = history.repeatsRequests;
  const requests = new Map<Process, Json | undefined>();
  for (let at = 0; at < history.length; at++) {
    let op = history.at(at) as Op;
    if (op.type === 'invoke') requests.set(op.process, op.value);
    if (positions.has(at))
      op = {
        ...op,
        type,
        value: (requests.has(op.process) ? requests.get(op.process) : op.value) ?? null,
      };
    copy.push(op, history.lineAt(at));
  }
  return copy;
}

/** Reads the codes, because unpacking a transaction copies each of its lists. */
function checkPackedSteps(check: ShapeCheck, history: PackedHistory, position: number): void {
  const { transactions } = history;
  const { type, f } = history.kindAt(position);
  const handle = history.transactionAt(position);
  const page = transactions.pageOf(handle);
  let at = transactions.startOf(handle);
  for (let left = transactions.sizeOf(handle); left > 0; left--, at += MICRO_OP_WIDTH) {
    const name = page[at] as number;
    const value = transactions.codes.value(page[at + 2] as number);
    if (name > READ_NAME) check.wrote(value);
    else if (name === READ_NAME && type === 'ok') check.read(f, value, position);
  }
}
