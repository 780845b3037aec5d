// Checks the shape of each result of a history file before `--model` checks it.

import { type Json, objectIn } from '../base/json.ts';
import { type OperationColumns, OUTCOME_OK } from '../history/columns.ts';
import type { ResultShape } from '../history/replies.ts';
import type { ShapeCheck } from '../history/result-shapes.ts';
import { FALSE, TRUE } from '../history/value-pool.ts';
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

/** Throws an `InputError` with the line. */
export function checkModelShapes(
  columns: OperationColumns,
  { name, initial }: ModelChoice,
  check: ShapeCheck,
): void {
  const { functions, values, input, input2, output, outcome, returnLine } = columns;
  // Most large files have only small integers, and a model refuses one where it needs a list.
  if (values.size === 0 && !output.includes(FALSE) && !output.includes(TRUE)) return;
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
    const result = values.value(output[row] as number);
    if (shape === 'update') wrote(request);
    else if (shape === 'steps') check.wroteSteps(result ?? request);
    if (name === 'kv' && f === 'append') check.appended(request);
    if (outcome[row] !== OUTCOME_OK || (shape === 'update' && result === request)) continue;
    check.returned(f, shape, result, returnLine[row] as number);
  }
  check.finish();
}
