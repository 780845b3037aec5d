// The remaining cells of broken.test.ts with client functions: flaws of reads and forwarding.

import { it } from 'vitest';
import { remainingCellsOf } from './flaw-topics.ts';
import { expectInvalidEarly } from './matrix.ts';

it.each(remainingCellsOf('other', 'functions'))('%s is invalid: %s', expectInvalidEarly);
