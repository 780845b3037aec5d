import { describe, expect, it } from 'vitest';
import { checkListAppend } from '../../../../checkers/elle/list-append.ts';
import { checkRegisterModels } from '../../../../checkers/elle/register-soundness.ts';
import { checkRwRegister } from '../../../../checkers/elle/rw-register.ts';
import { allAtOnce, oneAfterTheOther } from './transactions-of.ts';

const ok = (...mops) => ['ok', mops];
const last = (values) => values.at(-1) ?? null;

describe.each([
  ['checkListAppend', checkListAppend, 'append', (values) => values],
  ['checkRwRegister', checkRwRegister, 'w', last],
  ['checkRegisterModels', checkRegisterModels, 'w', last],
])('%s with bufferedWrites', (_name, check, write, state) => {
  const w = (value) => [write, 'x', value];
  const r = (...values) => ['r', 'x', state(values)];
  const buffered = (history) => check(history, { bufferedWrites: true });

  it('allows reads that miss their own writes, and reads that see them', () => {
    const history = oneAfterTheOther([
      ok(w(1), r()),
      ok(r(1), w(2), r(1), w(3), r(1)),
      ok(w(4), r(1, 2, 3, 4)),
    ]);
    expect(check(history).counts).toHaveProperty('internal');
    expect(buffered(history).verdict).toBe('valid');
  });

  it.each([
    ['a stale read', oneAfterTheOther([ok(w(1)), ok(w(2)), ok(w(3), r(1))])],
    ['a lost update', allAtOnce([ok(w(1), r()), ok(w(2), r())])],
    ['an aborted read', allAtOnce([['fail', [w(1)]], ok(w(2), r(1))])],
    ['a non-repeatable read', allAtOnce([ok(w(1)), ok(r(), w(2), r(1))])],
    ['a value that was never written', allAtOnce([ok(w(1), r(7))])],
  ])('still finds %s', (_anomaly, history) => {
    expect(buffered(history).verdict).toBe('invalid');
  });
});
