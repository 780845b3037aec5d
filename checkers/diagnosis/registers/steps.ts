// The operations of one key as objects that a diagnosis can edit, with the values that they read and
// write. Values are codes of the history's value pool.

import type { Json } from '../../../src/base/json.ts';
import {
  type OperationColumns,
  OUTCOME_FAIL,
  OUTCOME_OK,
  OUTCOME_REFUSED,
} from '../../../src/history/columns.ts';
import { ABSENT } from '../../../src/history/value-pool.ts';
import type { Model } from '../../linearizable/model.ts';
import { operationOf } from '../../linearizable/tables/classes.ts';

export interface Step {
  /** Its row in the history. An assumed step has the row of the step that it derives from. */
  readonly row: number;
  readonly f: string;
  readonly input: number;
  readonly input2: number;
  readonly output: number;
  readonly call: number;
  readonly end: number;
  readonly outcome: number;
  readonly isRead: boolean;
  /** The whole state that it requires if it takes effect, or `ABSENT`. */
  readonly sees: number;
  /** The whole state that it leaves if it takes effect, or `ABSENT`. */
  readonly sets: number;
  /** Whether it is an assumed write of a value that the key had before. */
  readonly isRepeat: boolean;
}

/** An assumption, as a change to a history. */
export interface Edit {
  readonly remove: readonly Step[];
  readonly add: readonly Step[];
}

export const NO_EDIT: Edit = { remove: [], add: [] };

export function bothEdits(a: Edit, b: Edit): Edit {
  return { remove: [...a.remove, ...b.remove], add: [...a.add, ...b.add] };
}

export function isOk({ outcome }: Step): boolean {
  return outcome === OUTCOME_OK;
}

export function isFailed({ outcome }: Step): boolean {
  return outcome === OUTCOME_FAIL || outcome === OUTCOME_REFUSED;
}

type Family = 'register' | 'kv' | 'set' | 'counter' | 'log' | 'lock' | 'etcd';

/** The hypotheses do not describe the anomalies of other models, such as a queue's wrong order. */
const FAMILIES: ReadonlyMap<string, Family> = new Map([
  ['register', 'register'],
  ['cas-register', 'register'],
  ['json-register', 'register'],
  ['kv', 'kv'],
  ['set', 'set'],
  ['counter', 'counter'],
  ['append-log', 'log'],
  ['etcd store', 'etcd'],
  ['mutex', 'lock'],
  ['semaphore', 'lock'],
  ['owned-lock', 'lock'],
]);

const READS: ReadonlySet<string> = new Set(['read', 'get', 'contains', 'holder']);

/** What the operations of a history mean under a bundled model. */
export class Semantics {
  readonly columns: OperationColumns;
  readonly model: Model<unknown>;
  readonly family: Family;
  readonly initial: number;
  /** Whether one operation can set the whole state. */
  readonly canAssign: boolean;

  static of(columns: OperationColumns, model: Model<unknown>): Semantics | undefined {
    const family = FAMILIES.get(model.name);
    return family && new Semantics(columns, model, family);
  }

  private constructor(columns: OperationColumns, model: Model<unknown>, family: Family) {
    this.columns = columns;
    this.model = model;
    this.family = family;
    this.canAssign = family === 'register' || family === 'kv' || family === 'set';
    this.initial = this.canAssign ? columns.values.intern(model.initial() as Json) : ABSENT;
  }

  stepAt(row: number): Step {
    const { columns } = this;
    const f = columns.functions[columns.f[row] as number] as string;
    const input = columns.input[row] as number;
    const input2 = columns.input2[row] as number;
    const output = columns.output[row] as number;
    const isRead =
      this.family === 'etcd'
        ? this.model.observes?.(operationOf(columns, row)) === true
        : READS.has(f);
    return {
      row,
      f,
      input,
      input2,
      output,
      call: columns.call[row] as number,
      end: columns.return[row] as number,
      outcome: columns.outcome[row] as number,
      isRead,
      isRepeat: false,
      sees: isRead ? output : f === 'cas' ? input : ABSENT,
      sets: isRead || !this.canAssign ? ABSENT : this.#stateAfter(f, input, input2),
    };
  }

  /** A successful step that sets the state, during the interval of `at`. Requires `canAssign`. */
  assignment(value: number, at: Step): Step {
    const step = { ...at, outcome: OUTCOME_OK, isRead: false, sees: ABSENT, sets: value };
    const as = (f: string, input: number): Step => ({
      ...step,
      f,
      input,
      input2: ABSENT,
      output: ABSENT,
    });
    if (this.family === 'register') return as('write', value);
    if (this.family === 'set') return as(value === this.initial ? 'remove' : 'add', at.input);
    return value === this.initial ? as('delete', ABSENT) : as('put', value);
  }

  #stateAfter(f: string, input: number, input2: number): number {
    if (f === 'write' || f === 'put') return input;
    if (f === 'cas') return input2;
    if (f === 'delete' || f === 'remove') return this.initial;
    return f === 'add' ? this.columns.values.intern(true) : ABSENT;
  }
}
