// JSON values as 32-bit codes, for storage only. Unlike a ValuePool, this table returns exactly the
// value that it was given and never serializes one, so equal values may have different codes.

import type { Json } from '../../base/json.ts';

const ABSENT_CODE = ~0;
const NULL_CODE = ~1;

/** So many distinct strings are stored once; any others are stored each time they occur. */
const SHARED_STRINGS_MAX = 1 << 17;

/** An integer from 0 to 2^31 - 1 is its own code. All other codes are negative. */
export class ValueCodes {
  readonly #values: (Json | undefined)[] = [undefined, null];
  readonly #strings = new Map<string, number>();

  /** Whether every value so far is absent, null or its own code. */
  get hasOnlyIntegers(): boolean {
    return this.#values.length === ~NULL_CODE + 1;
  }

  code(value: Json | undefined): number {
    if (typeof value === 'number' && Object.is(value & 0x7fffffff, value)) return value;
    return value === null ? NULL_CODE : this.#store(value);
  }

  #store(value: Json | undefined): number {
    if (value === undefined) return ABSENT_CODE;
    const known = typeof value === 'string' ? this.#strings.get(value) : undefined;
    if (known !== undefined) return known;
    const code = ~this.#values.length;
    this.#values.push(value);
    if (typeof value === 'string' && this.#strings.size < SHARED_STRINGS_MAX) {
      this.#strings.set(value, code);
    }
    return code;
  }

  value(code: number): Json | undefined {
    return code >= 0 ? code : this.#values[~code];
  }
}
