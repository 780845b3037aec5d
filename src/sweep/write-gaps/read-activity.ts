// Reads when the operations of a stored run began and ended, and assigns them to its scenarios.

import { join } from 'node:path';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { ScenarioRecord } from '../../faults/vocabulary/scenario.ts';
import { parseJsonLine } from '../../history/jsonl.ts';
import { opOfJson } from '../../history/op-shape.ts';
import { completeLines } from '../../history/text-lines.ts';
import type { Op, OpType } from '../../history/types.ts';
import { changesState } from '../../history/writes.ts';
import { RunFile } from '../../run/stored/stored-run.ts';

/** Times are in nanoseconds since the start of the run. */
export interface TimedOperation {
  readonly from: number;
  /** Infinite if it never completed. */
  to: number;
  isOk: boolean;
  readonly isWrite: boolean;
  readonly key?: string | undefined;
}

export interface RunActivity {
  /** In the order of their invocations. */
  readonly operations: readonly TimedOperation[];
  /** The time of each event of the history. */
  readonly times: readonly number[];
  /** The operation of each event; undefined for the events of faults. */
  readonly operationsOfEvents: readonly (TimedOperation | undefined)[];
}

export interface ScenarioActivity {
  readonly span: { readonly from: number; readonly to: number };
  /** Those that overlap the span. */
  readonly operations: readonly TimedOperation[];
  /** In the order of injection. */
  readonly faults: readonly FaultRecord[];
}

/** Throws an `InputError` if the history is missing or corrupt. */
export function readActivity(directory: string, writes: readonly string[]): RunActivity {
  const file = join(directory, RunFile.history);
  const operations: TimedOperation[] = [];
  const times: number[] = [];
  const operationsOfEvents: (TimedOperation | undefined)[] = [];
  const open = new Map<Op['process'], TimedOperation>();
  for (const { text } of completeLines(file)) {
    const place = { file, line: times.length + 1 };
    const op = headOf(text) ?? opOfJson(parseJsonLine(text, place), place);
    const { time, type, process, f, key } = op;
    times.push(time);
    const invoked = open.get(process);
    if (type === 'invoke' && process !== 'nemesis') {
      const isWrite = writes.includes(f) && changesState(op, {});
      const operation = { from: time, to: Number.POSITIVE_INFINITY, isOk: false, isWrite, key };
      open.set(process, operation);
      operations.push(operation);
    } else if (invoked !== undefined) {
      invoked.to = time;
      invoked.isOk = type === 'ok';
    }
    operationsOfEvents.push(open.get(process));
  }
  return { operations, times, operationsOfEvents };
}

/** How `formatOp` starts a client's event. Matching it avoids parsing the value. */
const HEAD =
  /^\{"index":\d+,"time":(\d+),"type":"(\w+)","process":(\d+),"f":"([^"\\]*)"(?:,"key":"([^"\\]*)"|(?!,"key"))/;

function headOf(text: string): Pick<Op, 'time' | 'type' | 'process' | 'f' | 'key'> | null {
  const [, time, type, process, f, key] = HEAD.exec(text) ?? [];
  // Only its value shows whether a transaction writes.
  if (f === undefined || (f === 'txn' && type === 'invoke')) return null;
  const head = { time: Number(time), type: type as OpType, process: Number(process), f };
  return key === undefined ? head : Object.assign(head, { key });
}

/** Null if the scenario has no events, or the history has lost some of them. */
export function activityOf(
  record: ScenarioRecord,
  { operations, times }: RunActivity,
  all: readonly FaultRecord[],
): ScenarioActivity | null {
  const [from, to] = [times[record.from], times[record.until - 1]];
  if (from === undefined || to === undefined || to <= from) return null;
  return {
    span: { from, to },
    operations: operations.filter((each) => each.from <= to && each.to >= from),
    faults: all
      .filter(({ id }) => id.startsWith(`${record.id}.`))
      .sort((a, b) => a.injectedAt - b.injectedAt),
  };
}
