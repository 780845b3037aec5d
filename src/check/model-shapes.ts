// Checks the shape of each result of a history file before `--model` checks it.

import { type Json, objectIn } from '../base/json.ts';
import { type OperationColumns, OUTCOME_INFO, OUTCOME_OK } from '../history/columns.ts';
import { quoted } from '../history/place.ts';
import { isAcknowledgement, type ResultShape } from '../history/replies.ts';
import { type MalformedResults, reportsFailure, ShapeCheck } from '../history/result-shapes.ts';
import { ABSENT, FALSE, TRUE } from '../history/value-pool.ts';
import type { ModelChoice } from './model-names.ts';

/** Other functions are updates. `any`: the model itself refuses a result of the wrong type. */
const RESULTS: Readonly<Record<string, Readonly<Record<string, ResultShape>>>> = {
  register: { read: 'value' },
  'cas-register': { read: 'value' },
  'multi-register': { read: 'registers', txn: 'steps' },
  kv: { get: 'json' },
  'append-log': { read: 'elements' },
  queue: { dequeue: 'value' },
  stack: { pop: 'value' },
  'priority-queue': { 'delete-min': 'value' },
  deque: { 'pop-front': 'value', 'pop-back': 'value' },
  set: { contains: 'any' },
  counter: { read: 'any' },
  'owned-lock': { holder: 'value' },
};

/** Columns do not keep the result of a `cas`, so `casFailures` has those that matter, by line. */
export function checkModelShapes(
  columns: OperationColumns,
  { name, initial }: ModelChoice,
  file: string,
  casFailures: ReadonlyMap<number, Json | undefined>,
): MalformedResults | null {
  const { functions, values, input, input2, output, outcome, returnLine } = columns;
  // Most large files have only small integers, and a model refuses one where it needs a list.
  const hasOnlyIntegers = values.size === 0 && !output.includes(FALSE) && !output.includes(TRUE);
  if (hasOnlyIntegers && casFailures.size === 0) return null;
  const check = new ShapeCheck((row) => ({ file, line: returnLine[row] as number }));
  const results = new Map(Object.entries(RESULTS[name] ?? {}));
  const shapes = functions.map((f) => results.get(f) ?? 'update');
  const wrote = (value: Json | undefined): void => {
    if (name !== 'multi-register') check.wrote(value);
    else for (const each of Object.values(objectIn(value))) check.wrote(each);
  };
  wrote(initial);
  for (let row = 0; row < columns.size; row++) {
    const id = columns.f[row] as number;
    const f = functions[id] as string;
    const shape = shapes[id] as ResultShape;
    const request = values.value((f === 'cas' ? input2 : input)[row] as number);
    const failure = f === 'cas' ? casFailures.get(returnLine[row] as number) : undefined;
    const result = failure ?? values.value(output[row] as number);
    if (shape === 'update') wrote(request);
    else if (shape === 'steps') check.wroteSteps(result ?? request);
    if (name === 'kv' && f === 'append') check.appended(request);
    // In a set, `false` reports that an update changed nothing.
    const isRegular = (f !== 'cas' && result === request) || (name === 'set' && result === false);
    if (outcome[row] !== OUTCOME_OK || (shape === 'update' && isRegular)) continue;
    check.returned(f, shape, result, row);
  }
  return check.finish();
}

/** A note on the first result of an update that may reveal the state, but that the model ignores. */
export function uncheckedResultNotes(
  { functions, values, f, input, output, outcome, returnLine, size }: OperationColumns,
  { name, isStrict }: ModelChoice,
  file: string,
): readonly string[] {
  const isChecked = functions.map(
    (each) => RESULTS[name]?.[each] !== undefined || (name === 'owned-lock' && each === 'acquire'),
  );
  for (let row = 0; row < size; row++) {
    const id = f[row] as number;
    if (isChecked[id] || outcome[row] !== OUTCOME_OK || output[row] === input[row]) continue;
    const update = functions[id] as string;
    const result = values.value(output[row] as number) ?? null;
    const isSetResult = name === 'set' && typeof result === 'boolean';
    const isIgnored = isSetResult
      ? result && !isStrict
      : result !== null && !isAcknowledgement(result) && !reportsFailure(update, result);
    if (!isIgnored) continue;
    const remedy = isSetResult
      ? 'if true means that the set changed, use --strict'
      : 'checking them needs a custom model';
    return [
      `${file}:${returnLine[row]}: ${update} returned ${quoted(result)}, and such results were not checked; ${remedy}`,
    ];
  }
  return [];
}

/** A copy in which the operations in `rows` have an unknown outcome. */
export function withIndeterminateRows(
  columns: OperationColumns,
  rows: ReadonlySet<number>,
): OperationColumns {
  return {
    ...columns,
    outcome: columns.outcome.map((outcome, row) => (rows.has(row) ? OUTCOME_INFO : outcome)),
    output: columns.output.map((output, row) => (rows.has(row) ? ABSENT : output)),
    return: columns.return.map((time, row) => (rows.has(row) ? Infinity : time)),
  };
}
