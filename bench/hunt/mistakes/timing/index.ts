// The mistakes that bench/hunt/timing.ts measures. Do not read them while you tune the search.

import type { Mistake } from '../mistake.ts';
import { lateMistakes } from './late.ts';
import { leaderMistakes } from './leaders.ts';
import { unsyncedMistakes } from './unsynced.ts';
import { unusedMistakes } from './unused.ts';

export const timingMistakes: readonly Mistake[] = [
  ...lateMistakes,
  ...unsyncedMistakes,
  ...leaderMistakes,
  ...unusedMistakes,
];
