// What answers of clients must be for those who judge them: a `'5'` where 5 was written is another
// value, and would make a right system look wrong.

import type { Json } from '../src/base/json.ts';

export const isNumber = (value: Json): boolean => typeof value === 'number';

export const isNumberOrNull = (value: Json): boolean => value === null || isNumber(value);

export const isNumbers = (value: Json): boolean => Array.isArray(value) && value.every(isNumber);

export const isNumbersOrNull = (value: Json): boolean => value === null || isNumbers(value);
