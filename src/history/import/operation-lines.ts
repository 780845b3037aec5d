// One whole operation on a line, with its call and its return:
//   {"client":3,"key":"k0","f":"cas","arg":[4,17],"ret":true,"call":812345,"return":934567}
// `return` is null where nobody knows whether it happened; a compare-and-set tells by true or false
// whether it did, and so may what acquires, extends or releases a lock. Fields may come in any
// order, and `key` may be missing. Times are whole nanoseconds on one scale.

import type { Json, JsonObject } from '../../base/json.ts';
import {
  type ColumnsBuilder,
  type OperationColumns,
  OUTCOME_INFO,
  OUTCOME_OK,
  OUTCOME_REFUSED,
  PAIR_FUNCTIONS,
} from '../columns.ts';
import { isObject } from '../op-shape.ts';
import { badInput, type Place, quoted } from '../place.ts';
import { REFUSED_BY_FALSE } from '../refusal.ts';
import { ABSENT } from '../value-pool.ts';
import { type FieldValues, ObjectLines } from './object-lines.ts';
import { hasName, type ProcessNames, ProcessNumbers } from './process-names.ts';
import { narrowing, wideTimeOf } from './wide-times.ts';

const FIELDS = ['client', 'key', 'f', 'arg', 'ret', 'call', 'return'];

/** Reads operations straight into columns. */
export class OperationLines extends ObjectLines {
  readonly #builder: ColumnsBuilder;
  readonly #numbers = new ProcessNumbers();
  /** Exact times beyond 2^53, by row; the builder has them rounded until `finish`. */
  readonly #wideCalls: (bigint | undefined)[] = [];
  readonly #wideReturns: (bigint | undefined)[] = [];

  constructor(builder: ColumnsBuilder) {
    super(FIELDS);
    this.#builder = builder;
  }

  get processNames(): ProcessNames {
    return this.#numbers.names;
  }

  /** The columns, after the last line. Throws `HistoryError`. */
  finish(): OperationColumns {
    if (this.#wideCalls.length > 0 || this.#wideReturns.length > 0) this.#narrowTimes();
    return this.#builder.finish();
  }

  #narrowTimes(): void {
    const builder = this.#builder;
    const exact = Array.from({ length: builder.size }, (_, row): readonly [bigint, bigint?] => {
      const [call, returned] = builder.timesOf(row);
      const exactCall = this.#wideCalls[row] ?? BigInt(call);
      if (returned === Infinity) return [exactCall];
      return [exactCall, this.#wideReturns[row] ?? BigInt(returned)];
    });
    const narrow = narrowing(exact.flat() as bigint[]);
    for (const [row, [call, returned]] of exact.entries()) {
      builder.setTimes(row, narrow(call), returned === undefined ? Infinity : narrow(returned));
    }
  }

  override read(json: Json, place: Place): void {
    if (!isObject(json)) throw badInput(place, `expected an operation {…}, found ${quoted(json)}`);
    const { builder, f } = { builder: this.#builder, f: json['f'] };
    if (typeof f !== 'string' || f === '') throw wrong(place, 'f', 'a name', f);
    const { key, arg } = json;
    if (key !== undefined && key !== null && typeof key !== 'string') {
      throw wrong(place, 'key', 'a string', key);
    }
    const isPair = PAIR_FUNCTIONS.has(f);
    if (isPair && !(Array.isArray(arg) && arg.length === 2)) {
      throw wrong(place, 'arg', `a pair [from, to] for ${f}`, arg);
    }
    const returned =
      json['return'] === null ? null : this.#moment(json, 'return', this.#wideReturns, place);
    builder.append(
      this.#clientOf(json, place),
      builder.functionId(f),
      builder.keys.intern(key ?? undefined),
      builder.values.intern(isPair ? (arg as Json[])[0] : arg),
      isPair ? builder.values.intern((arg as Json[])[1]) : ABSENT,
      this.#outputOf(json, returned),
      this.#moment(json, 'call', this.#wideCalls, place),
      returned ?? Infinity,
      outcomeOf(json, isPair, returned, place),
      place.line,
    );
  }

  protected override accept(values: FieldValues, line: number): boolean {
    const { 0: client, 1: key = null, 2: f, 3: arg, 4: ret, 5: call, 6: returned } = values;
    if (typeof client !== 'number' || hasName(client)) return false;
    if (typeof f !== 'string' || f === '' || typeof call !== 'number' || call < 0) return false;
    if (key !== null && typeof key !== 'string') return false;
    const hasReturned = typeof returned === 'number' && returned >= 0;
    if (!hasReturned && (returned !== null || ret !== null)) return false;
    const isPair = PAIR_FUNCTIONS.has(f);
    if (isPair && !(Array.isArray(arg) && arg.length === 2)) return false;
    if (isPair && hasReturned && typeof ret !== 'boolean') return false;
    const isStatus = typeof ret === 'boolean' && REFUSED_BY_FALSE.has(f);
    const outcome = isStatus && !ret ? OUTCOME_REFUSED : OUTCOME_OK;
    const builder = this.#builder;
    builder.append(
      client,
      builder.functionId(f),
      key === null ? ABSENT : builder.keys.internString(key),
      builder.values.intern(isPair ? (arg as Json[])[0] : arg),
      isPair ? builder.values.intern((arg as Json[])[1]) : ABSENT,
      isStatus || !hasReturned ? ABSENT : builder.values.intern(ret),
      call,
      hasReturned ? returned : Infinity,
      hasReturned ? outcome : OUTCOME_INFO,
      line,
    );
    return true;
  }

  #moment(json: JsonObject, field: string, wide: (bigint | undefined)[], place: Place): number {
    const value = json[field];
    if (typeof value === 'number' && Number.isSafeInteger(value) && value >= 0) return value;
    // A wide integer is a string by now. A number such as 1.7e18 may have lost digits.
    const time = typeof value === 'string' ? wideTimeOf(value) : undefined;
    if (time === undefined) throw wrong(place, field, 'an integer from 0 to 2^64', value);
    wide[this.#builder.size] = time;
    return Number(time);
  }

  #clientOf(json: JsonObject, place: Place): number {
    const { client } = json;
    if (typeof client === 'string' && client !== '') return this.#numbers.of(client);
    if (typeof client === 'number' && Number.isSafeInteger(client)) return this.#numbers.of(client);
    throw wrong(place, 'client', 'an integer or a name', client);
  }

  #outputOf({ f, ret }: JsonObject, returned: number | null): number {
    const isTold = typeof ret === 'boolean' && REFUSED_BY_FALSE.has(f as string);
    return isTold || returned === null ? ABSENT : this.#builder.values.intern(ret);
  }
}

function outcomeOf(
  json: JsonObject,
  isPair: boolean,
  returned: number | null,
  place: Place,
): number {
  const { ret } = json;
  if (returned === null) {
    if (ret === null || ret === undefined) return OUTCOME_INFO;
    throw wrong(place, 'ret', 'null if the operation did not return', ret);
  }
  if (isPair && typeof ret !== 'boolean') throw wrong(place, 'ret', 'true or false', ret);
  return ret === false && REFUSED_BY_FALSE.has(json['f'] as string) ? OUTCOME_REFUSED : OUTCOME_OK;
}

function wrong(place: Place, field: string, expected: string, found: Json | undefined): Error {
  return badInput(place, `"${field}" must be ${expected}, got ${quoted(found)}`);
}
