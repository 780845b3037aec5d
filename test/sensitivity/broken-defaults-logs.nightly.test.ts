// Textbook failures of logs are `invalid` with default flags.

import { it } from 'vitest';
import { flawsOf } from './flaw-topics.ts';
import { DEFAULTS, expectInvalid } from './matrix.ts';

it.each(flawsOf('logs'))('%s is invalid', (flaw) => expectInvalid(flaw, DEFAULTS));
