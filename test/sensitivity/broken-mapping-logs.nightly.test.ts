// The remaining cells of broken.test.ts with an HTTP mapping: flaws of logs.

import { it } from 'vitest';
import { remainingCellsOf } from './flaw-topics.ts';
import { expectInvalidEarly } from './matrix.ts';

it.each(remainingCellsOf('logs', 'mapping'))('%s is invalid: %s', expectInvalidEarly);
