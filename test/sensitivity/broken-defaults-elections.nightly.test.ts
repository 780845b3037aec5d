// Textbook failures of elections are `invalid` with default flags.

import { it } from 'vitest';
import { flawsOf } from './flaw-topics.ts';
import { DEFAULTS, expectInvalid } from './matrix.ts';

it.each(flawsOf('elections'))('%s is invalid', (flaw) => expectInvalid(flaw, DEFAULTS));
