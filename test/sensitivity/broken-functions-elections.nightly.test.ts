// The remaining cells of broken.test.ts with client functions: flaws of elections.

import { it } from 'vitest';
import { remainingCellsOf } from './flaw-topics.ts';
import { expectInvalidEarly } from './matrix.ts';

it.each(remainingCellsOf('elections', 'functions'))('%s is invalid: %s', expectInvalidEarly);
