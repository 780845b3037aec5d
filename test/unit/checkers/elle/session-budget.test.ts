import { expect, it } from 'vitest';
import { Stopped } from '../../../../checkers/elle/limit.ts';
import { judgeSessionsAlone } from '../../../../checkers/elle/sessions-alone.ts';
import { readTransactions } from '../../../../checkers/elle/transactions.ts';
import { oneAfterTheOther } from './transactions-of.ts';

it('keeps the violation of a session model when the budget ends before the next model', () => {
  const table = readTransactions(oneAfterTheOther([['ok', [['r', 'x', 7]]]]), 'rw-register');
  const check = (models, pulse) => judgeSessionsAlone(table, 'rw-register', models, {}, pulse);
  let left = 0;
  check(['read-your-writes'], () => left++);
  const report = check(['read-your-writes', 'monotonic-reads'], () => {
    if (left-- <= 0) throw new Stopped('timed out');
  });
  expect(report.verdict).toBe('invalid');
  expect(report.notExamined).toContain('monotonic-reads');
});
