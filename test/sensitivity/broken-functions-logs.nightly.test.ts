// The remaining cells of broken.test.ts with client functions: flaws of logs.

import { it } from 'vitest';
import { remainingCellsOf } from './flaw-topics.ts';
import { expectInvalidEarly } from './matrix.ts';

it.each(remainingCellsOf('logs', 'functions'))('%s is invalid: %s', expectInvalidEarly);
