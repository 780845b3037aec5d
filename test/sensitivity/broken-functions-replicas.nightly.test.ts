// The remaining cells of broken.test.ts with client functions: flaws of replicas.

import { it } from 'vitest';
import { remainingCellsOf } from './flaw-topics.ts';
import { expectInvalidEarly } from './matrix.ts';

it.each(remainingCellsOf('replicas', 'functions'))('%s is invalid: %s', expectInvalidEarly);
