import { expect, it } from 'vitest';
import { checkRwRegister } from '../../../../checkers/elle/rw-register.ts';
import { sessionChecks } from '../../../../checkers/sessions/index.ts';
import { oneAfterTheOther } from './transactions-of.ts';

const r = (value) => ['r', 'x', value];
const w = (value) => ['w', 'x', value];

it.each(Object.keys(sessionChecks))('%s allows the initial value to be written', (model) => {
  for (const consistency of [[model], [model, 'read-committed']]) {
    const verdictOf = (...mops) =>
      checkRwRegister(oneAfterTheOther([['ok', mops]]), { consistency, initialValue: 0 }).verdict;
    expect(verdictOf(r(0), w(0))).toBe('valid');
    expect(verdictOf(r(0), w(0), r(7))).toBe('invalid');
  }
});
