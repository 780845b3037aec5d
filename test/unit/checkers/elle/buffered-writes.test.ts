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

  it('finds a stale read among overlapping calls of one process', () => {
    const [slow, slowEnd, writer, writerEnd, reader, readerEnd] = oneAfterTheOther([
      ok([write, 'y', 1], ['r', 'y', null]),
      ok(w(1)),
      ok(r()),
    ]);
    const events = [slow, writer, writerEnd, reader, slowEnd, readerEnd];
    const history = events.map((op, index) => ({ ...op, index, process: 0 }));
    expect(buffered(history).verdict).toBe('invalid');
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

describe('with bufferedWrites, a list that ends in a repeated element', () => {
  const append = ['append', 'x', 1];
  const read = (length) => ['r', 'x', Array(length).fill(1)];

  it('refutes no stronger model by one reading', () => {
    const history = oneAfterTheOther([ok(append), ok(append, read(1))]);
    const options = { bufferedWrites: true, consistency: ['read-committed'], everyModel: true };
    expect(checkListAppend(history, options)).toMatchObject({ verdict: 'valid', refuted: [] });
  });

  it.each([
    ['may miss its own append', [ok(append, read(1))], 'valid'],
    ['may show its own append', [ok(append, read(2))], 'valid'],
    ['is no violation if both occur', [ok(append, read(1)), ok(append, read(3))], 'unknown'],
    ['hides no stale read', [ok(append, read(1)), ok(read(1))], 'invalid'],
  ])('%s', (_name, txns, verdict) => {
    const history = oneAfterTheOther([ok(append), ...txns]);
    expect(checkListAppend(history, { bufferedWrites: true }).verdict).toBe(verdict);
  });
});

it('pairs a reordered completion with its call where the calls of a process overlap', () => {
  const write = [
    ['w', 'x', 1],
    ['r', 'x', null],
  ];
  const history = [
    ['invoke', 0, write],
    ['invoke', 1, [['r', 'x', null]]],
    ['ok', 1, [['r', 'x', 1]]],
    ['invoke', 0, [['w', 'y', 1]]],
    ['ok', 0, write],
    ['ok', 0, [['w', 'y', 1]]],
  ].map(([type, process, value], index) => ({
    index,
    time: index,
    type,
    process,
    f: 'txn',
    value,
  }));
  expect(checkRegisterModels(history, { bufferedWrites: true }).verdict).toBe('valid');
});
