// The option that makes a journal small enough for short runs to compact it.

import type { JsonObject } from '../../src/base/json.ts';
import type { SystemOption } from '../../src/system/system.ts';
import { numbersOf } from '../option-values.ts';

export const JOURNAL_OPTIONS: readonly SystemOption[] = [
  {
    name: 'compactCharacters',
    summary: 'minimum size of a journal before it is compacted',
    default: 65_536,
    minimum: 1,
  },
];

export function compactCharactersOf(options: JsonObject): number {
  return numbersOf(JOURNAL_OPTIONS, options)('compactCharacters');
}
