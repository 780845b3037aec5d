// Shapes that real Jepsen files have: whole logs, independent keys, events without a process.

import { describe, expect, it } from 'vitest';
import { readHistory } from '../../../../src/history/import/read-history.ts';
import { outcomeOf, sourceOf } from './sources.ts';

function logged(logger: string, message: string): string {
  return `2031-03-04 10:00:00,100{GMT}\tINFO\t[jepsen worker 0] ${logger}: ${message}\n`;
}

function call(f: string, value: string, process = ':process 0'): string {
  return `{:type :invoke ${process} :f :${f} :value ${value}}\n`;
}

describe('a jepsen.log', () => {
  it.each(['jepsen.util', 'jepsen.print'])('yields the operations of %s only', async (logger) => {
    const text = [
      logged('jepsen.core', `Running test:\n${' :option 1\n'.repeat(7000)}`),
      logged(logger, 'Relative time begins now'),
      logged(logger, '0\t:invoke\t:write\t1'),
      logged(logger, ':nemesis\t:info\t[:clock :bump]\t#error {\n :cause "no"}'),
      logged(logger, '0\t:info\t:write\t1\tERROR: timeout\n  Detail: none'),
      logged(logger, '1\t:invoke\t:write\t2'),
      logged(logger, '\t\tnil\tnil'),
      logged('jepsen.core', 'Process 1 crashed\n\tat jepsen.util$f.invoke(util.clj:1)'),
      logged(logger, '2\t:invoke\t:read\tnil'),
      logged(logger, '2\t:ok\t:read\t2'),
      logged('jepsen.core', 'Analysis:\n2\t:ok\t:read\t2\n\nEverything looks good!'),
    ].join('');
    expect(await outcomeOf(text)).toMatchObject([
      { process: 0, input: 1, return: Infinity },
      { process: 1, input: 2, return: Infinity },
      { process: 2, f: 'read', output: 2 },
    ]);
  });

  it('is refused if it holds two tests', async () => {
    const test =
      logged('jepsen.core', 'Running test:') + logged('jepsen.util', '0 :invoke :read nil');
    expect(await outcomeOf(test + test)).toContain('file:3: a second test starts here');
  });
});

describe('a history.txt', () => {
  it('may have errors of several lines', async () => {
    const text =
      '0\t:invoke\t:write\t1\n0\t:fail\t:write\t1\tno\n  Hint: retry\n1\t:invoke\t:read\tnil\n';
    expect(await outcomeOf(text)).toMatchObject([{ f: 'write' }, { f: 'read' }]);
  });
});

describe('independent keys', () => {
  it.each([
    ['acquire', '[7 nil]', 7, null],
    ['dequeue', '[7 nil]', 7, null],
    ['cas', '[7 1 2]', 7, 1],
    ['txn', '[7 [[:write 0 1]]]', 7, [['write', 0, 1]]],
    [
      'txn',
      '[[:read 0] [:read 1]]',
      undefined,
      [
        ['read', 0],
        ['read', 1],
      ],
    ],
    ['enqueue', '[7 nil]', undefined, [7, null]],
  ])('%s %s has the key %s', async (f, value, key, input) => {
    expect(await outcomeOf(call(f, value), { as: 'columns' })).toMatchObject([{ key, input }]);
  });

  it('apply to the enqueues before the first dequeue', async () => {
    const text = call('enqueue', '[7 3]') + call('dequeue', '[8 nil]', ':process 1');
    expect(await outcomeOf(text)).toMatchObject([{ key: 7, input: 3 }, { key: 8 }]);
  });
});

describe('events without a process', () => {
  const write = `${call('write', '1', '')}{:type :ok :f :write :value 1}\n`;

  it('are operations, also beside those of named clients', async () => {
    const { summary } = await readHistory(sourceOf(write + write + call('read', 'nil')));
    expect(summary).toMatchObject({ operationCount: 3, okCount: 2, processCount: 3 });
    expect(summary.warnings).toEqual([
      expect.stringContaining('4 events without a process are checked'),
    ]);
  });

  it('are skipped if they only inform', async () => {
    const { summary } = await readHistory(sourceOf(`{:type :info :f :kill}\n${write}`));
    expect(summary).toMatchObject({ operationCount: 1, ignoredCount: 1 });
  });

  it('are refused if their operations overlap', async () => {
    expect(await outcomeOf(call('write', '2', '') + write)).toContain(
      'file:2: "process" is missing, and the operation on line 1 has not returned yet',
    );
  });
});
