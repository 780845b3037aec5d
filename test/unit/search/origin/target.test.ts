import { expect, it } from 'vitest';
import { Target } from '../../../../src/search/origin/target.ts';

const shown = { signature: 'linearizable/nonlinearizable', key: 'k6', summary: '', time: 6e9 };
const other = { ...shown, key: 'k2', time: 5.5e9 };
const target = new Target(shown, [other, shown]);

it.each([
  ['the violation itself', shown, [true, true, true]],
  ['another violation of the run', other, [false, false, false]],
  ['another kind', { ...shown, signature: 'liveness/no-progress' }, [false, false, false]],
  ['another key at that time', { ...shown, key: 'k7' }, [true, false, true]],
  ['a much later violation', { ...shown, time: 9e9 }, [true, false, false]],
])('classifies %s', (_, found, expected) => {
  expect([
    target.failsIn([found], false),
    target.failsIn([found], true),
    target.recursIn([found]),
  ]).toEqual(expected);
});
