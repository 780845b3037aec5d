// What was found in a file, in numbers: enough for one line of output, and to notice that the wrong
// file was read.

import { type OperationColumns, OUTCOME_INFO, OUTCOME_OK } from '../columns.ts';
import type { Op } from '../types.ts';
import type { FormatName } from './formats.ts';

/** Statistics about a history file. */
export interface FileFacts {
  readonly file: string;
  readonly format: FormatName;
  readonly isCompressed: boolean;
  /** The number of lines read, whether they hold a list or single operations. */
  readonly lineCount: number;
  /** The number of nemesis events and unrelated log lines. */
  readonly ignoredCount: number;
  /** Warnings as complete sentences, each with its location. */
  readonly warnings: readonly string[];
}

/** Statistics about a file and the history in it. */
export interface HistorySummary extends FileFacts {
  readonly operationCount: number;
  readonly okCount: number;
  /** The number of operations that definitely had no effect. */
  readonly failCount: number;
  /** The number of indeterminate operations, including those that never returned. */
  readonly infoCount: number;
  readonly processCount: number;
  /** The number of distinct keys; 0 if operations have no keys. */
  readonly keyCount: number;
  /** The operation names, in order of first appearance. */
  readonly functions: readonly string[];
}

export function summaryOfColumns(columns: OperationColumns, facts: FileFacts): HistorySummary {
  let okCount = 0;
  let infoCount = 0;
  for (let row = 0; row < columns.size; row++) {
    const outcome = columns.outcome[row];
    if (outcome === OUTCOME_OK) okCount++;
    else if (outcome === OUTCOME_INFO) infoCount++;
  }
  const processes = distinctCodes(columns.process);
  const keys = distinctCodes(columns.key);
  // The code of no key at all.
  keys.delete(-1);
  return {
    ...facts,
    operationCount: columns.size,
    okCount,
    failCount: columns.size - okCount - infoCount,
    infoCount,
    processCount: processes.size,
    keyCount: keys.size,
    functions: [...columns.functions],
  };
}

/** A small cache of recent codes avoids most calls of `Set.add`. */
function distinctCodes(column: Int32Array): Set<number> {
  const codes = new Set<number>(column.subarray(0, 1));
  const recent = new Int32Array(1024).fill(column[0] ?? 0);
  for (let row = 0; row < column.length; row++) {
    const code = column[row] as number;
    if (recent[code & 1023] === code) continue;
    recent[code & 1023] = code;
    codes.add(code);
  }
  return codes;
}

export function summaryOfOps(history: readonly Op[], facts: FileFacts): HistorySummary {
  const counts = { invoke: 0, ok: 0, fail: 0, info: 0 };
  const processes = new Set<number>();
  const keys = new Set<string>();
  const functions = new Set<string>();
  for (const op of history) {
    if (op.process === 'nemesis') continue;
    counts[op.type]++;
    processes.add(op.process);
    functions.add(op.f);
    if (op.key !== undefined) keys.add(op.key);
  }
  // A history of returns only has fewer calls than operations.
  const operationCount = Math.max(counts.invoke, counts.ok + counts.fail + counts.info);
  return {
    ...facts,
    operationCount,
    okCount: counts.ok,
    failCount: counts.fail,
    infoCount: operationCount - counts.ok - counts.fail,
    processCount: processes.size,
    keyCount: keys.size,
    functions: [...functions],
  };
}
