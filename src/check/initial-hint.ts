// Registers start as null unless `--initial` is given, but many tests start them at 0. A history of
// such a test is invalid for that reason alone, so the result gets a hint.

import type { Json } from '../base/json.ts';
import { type OperationColumns, OUTCOME_OK } from '../history/columns.ts';
import type { Events } from '../history/events.ts';

/** Initial values show early, so only this many events or operations are examined. */
const EXAMINED_MAX = 2_000;

/** A write when it is invoked, or a read when it returns. */
type Access = readonly [isWrite: boolean, key: Json | undefined, value: Json | undefined];

/** The hint for a register or rw-register history, if it applies. `flags` is the remedy. */
export function initialHintOfEvents(history: Events, flags: string): readonly string[] {
  const accesses: Access[] = [];
  for (let position = 0; position < Math.min(history.length, EXAMINED_MAX); position++) {
    const { f, type, key = null, value } = history.at(position)!;
    const items: readonly Json[] = Array.isArray(value) ? value : [];
    if (f === 'read' && type === 'ok') accesses.push([false, key, value]);
    else if (f === 'write') accesses.push([true, key, value]);
    else if (f === 'cas') accesses.push([true, key, items[1]]);
    for (const mop of f === 'txn' ? items : []) {
      if (!Array.isArray(mop) || (mop[0] === 'r' && type !== 'ok')) continue;
      accesses.push([mop[0] !== 'r', [key, mop[1]], mop[2]]);
    }
  }
  return hintFor(accesses, flags);
}

/** The same for a history that a register model checked. */
export function initialHintOfColumns(columns: OperationColumns): readonly string[] {
  const timed: { readonly time: number; readonly access: Access }[] = [];
  for (let row = 0; row < Math.min(columns.size, EXAMINED_MAX); row++) {
    const f = columns.functions[columns.f[row]!];
    const isWrite = f !== 'read';
    if (!isWrite && columns.outcome[row] !== OUTCOME_OK) continue;
    const written = f === 'cas' ? columns.input2 : columns.input;
    const value = columns.values.value((isWrite ? written : columns.output)[row]!);
    const time = (isWrite ? columns.call : columns.return)[row]!;
    timed.push({ time, access: [isWrite, columns.key[row], value] });
  }
  const accesses = timed.sort((a, b) => a.time - b.time).map(({ access }) => access);
  return hintFor(accesses, '--initial 0');
}

function hintFor(accesses: readonly Access[], flags: string): readonly string[] {
  const zeroed = new Set<string>();
  let startsAtZero = false;
  for (const [isWrite, key, value = null] of accesses) {
    if (!isWrite && value === null) return [];
    if (value !== 0) continue;
    if (isWrite) zeroed.add(JSON.stringify(key));
    else startsAtZero ||= !zeroed.has(JSON.stringify(key));
  }
  return startsAtZero
    ? [`a read returned 0 before any write of 0; if registers start at 0, use ${flags}`]
    : [];
}
