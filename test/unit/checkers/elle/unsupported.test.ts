import { expect, it } from 'vitest';
import { checkRwRegister } from '../../../../checkers/elle/rw-register.ts';
import { oneAfterTheOther } from './transactions-of.ts';

/** Checks one operation, followed by a read of the initial state. */
function checkAfter(f, value) {
  const read = ['ok', [['r', 7, null]]];
  const history = oneAfterTheOther([read, read]);
  return checkRwRegister(history.map((op) => (op.process === 0 ? { ...op, f, value } : op)));
}

it.each([
  ['is an init', 'init', { 7: 0 }],
  ['contains a predicate read', 'txn', [['rp', 'true', { 7: 0 }]]],
  ['contains a delete', 'txn', [['delete', 7]]],
  ['is a transaction with the function write', 'write', [['w', 7, 1]]],
])('is unknown, not malformed, if an operation %s', (reason, f, value) => {
  const report = checkAfter(f, value);
  expect(report).toMatchObject({ verdict: 'unknown', reason: expect.stringContaining(reason) });
  expect(report.statistics).toEqual({});
});

it('skips an init that sets no value', () => {
  expect(checkAfter('init', null).verdict).toBe('valid');
});
