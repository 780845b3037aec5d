// `ordeal check FILE --workload …` on histories of transactions, of banks and the like: verdicts
// under any model, cycles in words, and every way in which a file can be bad.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { ordeal } from './support/ordeal.ts';

const folder = temporaryFolder('cli');

function file(name: string, content: string): string {
  const path = join(folder, name);
  writeFileSync(path, content);
  return path;
}

interface Event {
  readonly type: string;
  readonly process: number;
  readonly value?: unknown;
  readonly f?: string;
}

function history(name: string, events: readonly Event[]): string {
  const lines = events.map((event, index) =>
    JSON.stringify({ index, time: index * 1000, f: 'txn', ...event }),
  );
  return file(name, lines.map((line) => `${line}\n`).join(''));
}

/** A transaction that is invoked and done before the next begins. */
function done(value: unknown, process = 0): Event[] {
  return [
    { type: 'invoke', process, value },
    { type: 'ok', process, value },
  ];
}

const appended = done([['append', 'x', 1]]);

/** Two transactions at the same time, each of which misses what the other appends: write skew. */
const skew = history('skew.jsonl', [
  {
    type: 'invoke',
    process: 0,
    value: [
      ['r', 'x', null],
      ['append', 'y', 1],
    ],
  },
  {
    type: 'invoke',
    process: 1,
    value: [
      ['r', 'y', null],
      ['append', 'x', 1],
    ],
  },
  {
    type: 'ok',
    process: 0,
    value: [
      ['r', 'x', null],
      ['append', 'y', 1],
    ],
  },
  {
    type: 'ok',
    process: 1,
    value: [
      ['r', 'y', null],
      ['append', 'x', 1],
    ],
  },
  ...done(
    [
      ['r', 'x', [1]],
      ['r', 'y', [1]],
    ],
    2,
  ),
]);

/** A read of the past: no anomaly of the data, only of real time. */
const stale = history('stale.jsonl', [
  ...appended,
  ...done([['r', 'x', []]], 1),
  ...done([['r', 'x', [1]]], 2),
]);

describe('models', () => {
  test('write skew breaks strict serializability, edge by edge', async () => {
    const { exitCode, stdout } = await ordeal(['check', skew, '--workload', 'list-append']);
    expect(exitCode).toBe(1);
    expect(stdout).toContain(`
  G2-item: no valid order exists for these transactions
    #0 (process 0): r x null, append y 1
    #1 (process 1): r y null, append x 1
    #0 comes before #1, because #0 did not see #1's append of 1 to key x: it read null.
    But #1 comes before #0, because #1 did not see #0's append of 1 to key y: it read null.
`);
    expect(stdout).toContain(
      'violated: repeatable-read by G2-item, update-serializable by no-version-order, and all stronger models\n',
    );
  });

  test('where no order of versions fits, it is said for each what should have been read', async () => {
    const halves = history('halves.jsonl', [
      ...done(
        [
          ['w', 'x', 1],
          ['w', 'y', 1],
        ],
        0,
      ),
      ...done(
        [
          ['w', 'x', 2],
          ['w', 'y', 2],
        ],
        1,
      ),
      ...done(
        [
          ['r', 'x', 1],
          ['r', 'y', 2],
        ],
        2,
      ),
    ]);
    const options = ['--workload', 'rw-register', '--consistency', 'serializable'];
    const { exitCode, stdout } = await ordeal(['check', halves, ...options]);
    expect(exitCode).toBe(1);
    expect(stdout).toContain(`
  no-version-order: No version order explains the reads of #0, #2 and #4 under serializable.
    #0 (process 0): w x 1, w y 1
    #2 (process 1): w x 2, w y 2
    #4 (process 2): r x 1, r y 2
    If #0 wrote before #2, #4 should have read 2 in key x, not 1: #4 read 2 in key y, which #2 wrote.
    If #2 wrote before #0, #4 should have read 1 in key y, not 2: #4 read 1 in key x, which #0 wrote.
`);
  });

  test.each([
    ['snapshot-isolation', 0],
    ['strong-session-snapshot-isolation', 0],
    ['PL-3', 1],
    ['read-committed,repeatable-read', 1],
  ])('write skew under %s: exit %i', async (model, code) => {
    const words = ['check', skew, '--workload', 'list-append', '--consistency', model];
    expect((await ordeal(words)).exitCode).toBe(code);
  });

  test.each([
    ['serializable', 0],
    ['strong-session-serializable', 0],
    ['strict-serializable', 1],
  ])('a stale read under %s: exit %i', async (model, code) => {
    const words = ['check', stale, '--workload', 'list-append', '--consistency', model];
    expect((await ordeal(words)).exitCode).toBe(code);
  });

  test('--json lists them too', async () => {
    const { stdout } = await ordeal(['check', skew, '--workload', 'list-append', '--json']);
    const { statistics } = JSON.parse(stdout).results.checkers['list-append'];
    expect(statistics.not).toEqual(['repeatable-read', 'update-serializable']);
    expect(statistics['also-not']).toContain('serializable');
    expect(statistics['may-hold']).toContain('strong-snapshot-isolation');
  });

  test('several histories: a line each, the worst exit code', async () => {
    const words = [
      'check',
      skew,
      stale,
      '--workload',
      'list-append',
      '--consistency',
      'serializable',
    ];
    const { exitCode, stdout } = await ordeal(words);
    expect(exitCode).toBe(1);
    expect(stdout.split('\n').map((line) => line.split(' ')[0])).toEqual(['invalid', 'valid', '']);
  });
});

describe('registers', () => {
  const registers = history('registers.jsonl', [
    ...done([['w', 'x', 1]]),
    ...done([['w', 'x', 2]], 1),
    ...done([['r', 'x', 1]], 2),
  ]);

  test('a stale read is found by the order of time, and speaks against models that keep it only', async () => {
    const { exitCode, stdout } = await ordeal(['check', registers, '--workload', 'rw-register']);
    expect(exitCode).toBe(1);
    expect(stdout).toMatch(
      /violated: linearizable-keys .*, strong-snapshot-isolation .*, and all stronger models\n/,
    );
  });

  test('weaker models allow it, and what is assumed changes nothing of that', async () => {
    const words = ['check', registers, '--workload', 'rw-register'];
    expect((await ordeal([...words, '--consistency', 'serializable'])).exitCode).toBe(0);
    expect((await ordeal([...words, '--assume', 'none'])).exitCode).toBe(1);
  });

  test('a value that nobody wrote', async () => {
    const path = history('unwritten.jsonl', [...done([['w', 'x', 1]]), ...done([['r', 'x', 9]])]);
    const words = ['check', path, '--workload', 'rw-register', '--consistency', 'read-uncommitted'];
    const { exitCode, stdout } = await ordeal(words);
    expect([exitCode, stdout]).toEqual([1, expect.stringContaining('garbage-read')]);
  });
});

test('operations that the checker does not look at are counted and said', async () => {
  const other = ['invoke', 'ok'].map((type) => ({ type, process: 3, f: 'read', value: 9 }));
  const path = history('others.jsonl', [
    ...done([
      ['r', 'x', null],
      ['w', 'x', 1],
    ]),
    ...other,
  ]);
  const { exitCode, stderr } = await ordeal(['check', path, '--workload', 'rw-register']);
  expect([exitCode, stderr]).toEqual([
    0,
    expect.stringContaining('ignored 1 read operation; rw-register checks only txn\n'),
  ]);
});

describe('other workloads', () => {
  test('a bank is known by its first read', async () => {
    const read = (balances: unknown): Event[] => [
      { type: 'invoke', process: 0, f: 'read' },
      { type: 'ok', process: 0, f: 'read', value: balances },
    ];
    const transfer = (amount: number): Event[] =>
      ['invoke', 'ok'].map((type) => ({
        type,
        process: 0,
        f: 'transfer',
        value: { from: 'b', to: 'a', amount },
      }));
    const good = history('bank.jsonl', [
      ...read({ a: 3, b: 7 }),
      ...transfer(7),
      ...read({ a: 10, b: 0 }),
    ]);
    const below = history('below.jsonl', [
      ...read({ a: 3, b: 7 }),
      ...transfer(8),
      ...read({ a: 11, b: -1 }),
    ]);
    expect((await ordeal(['check', good, '--workload', 'bank'])).exitCode).toBe(0);
    expect((await ordeal(['check', below, '--workload', 'bank'])).exitCode).toBe(1);
    const allowed = ['check', below, '--workload', 'bank', '--negative-balances'];
    expect((await ordeal(allowed)).exitCode).toBe(0);
  });

  test('EDN of a set-full test', async () => {
    const path = file(
      'set.edn',
      `{:type :invoke, :process 0, :f :add, :value 1}
{:type :ok, :process 0, :f :add, :value 1}
{:type :invoke, :process 1, :f :read, :value nil}
{:type :ok, :process 1, :f :read, :value #{}}
`,
    );
    const { exitCode, stdout } = await ordeal(['check', path, '--workload', 'set-full']);
    expect([exitCode, stdout]).toEqual([1, expect.stringContaining('lost')]);
  });
});

describe('bad input', () => {
  const invoked = (value: unknown, read: unknown): Event[] => [
    ...appended,
    { type: 'invoke', process: 0, value: read },
    { type: 'ok', process: 0, value },
  ];
  const same = (value: unknown) => invoked(value, value);

  test.each<[string, Event[], string]>([
    ['no list', same('hello'), 'expected a list of steps'],
    [
      'no value',
      [...appended, { type: 'invoke', process: 0 }, { type: 'ok', process: 0 }],
      'missing',
    ],
    [
      'a micro-operation that is none',
      same([5]),
      'micro-operation 0: expected [name, key, value], got 5',
    ],
    ['one that is too short', same([['r']]), 'expected [name, key, value], got'],
    ['one that is too long', same([['append', 'x', 2, 3]]), 'expected [name, key, value], got'],
    ['an unknown one', same([['remove', 'x', 2]]), '"remove"; valid values: append, r'],
    ['no key', same([['r', null, null]]), 'it has no key'],
    ['an append of null', same([['append', 'x', null]]), 'it writes null'],
    [
      'a read of no list',
      invoked([['r', 'x', 5]], [['r', 'x', null]]),
      'must return a list or null',
    ],
    ['keys of two types', same([['append', 5, 1]]), 'key 5 is a number'],
    ['values of two types', same([['append', 'x', 'two']]), 'it writes the string "two"'],
  ])('%s: exit 254, and the line', async (_, events, text) => {
    const path = history('bad.jsonl', events);
    const { exitCode, stdout, stderr } = await ordeal(['check', path, '--workload', 'list-append']);
    expect({ exitCode, stdout }).toEqual({ exitCode: 254, stdout: '' });
    expect(stderr).toMatch(/^error: .*bad\.jsonl:4: (operation 3: |expected a list)/);
    expect(stderr).toContain(text);
    expect(stderr).not.toMatch(/^ +at /m);
  });

  test.each([
    [0, [1, 1]],
    [1, [1]],
  ])('a value may be appended twice: exit %i where %j is read', async (exitCode, list) => {
    const events = [
      ...appended,
      ...same([['append', 'x', 1]]).slice(appended.length),
      ...invoked([['r', 'x', list]], [['r', 'x', null]]).slice(appended.length),
    ];
    const path = history('twice.jsonl', events);
    const result = await ordeal(['check', path, '--workload', 'list-append']);
    expect(result.exitCode, result.stdout).toBe(exitCode);
  });

  test('the line of an operation in EDN', async () => {
    const path = file(
      'bad.edn',
      `; two operations
{:type :invoke, :process 0, :f :txn, :value [[:append :x 1]]}
{:type :ok, :process 0, :f :txn, :value [[:append :x nil]]}
`,
    );
    const { exitCode, stderr } = await ordeal(['check', path, '--workload', 'list-append']);
    expect([exitCode, stderr]).toEqual([254, expect.stringContaining('bad.edn:3: operation 1:')]);
  });

  test.each([
    ['a value that nobody appended', [['r', 'x', [1, 7]]]],
    ['a value of another type', [['r', 'x', [1, 'a']]]],
  ])('a read of %s is an anomaly', async (_, value) => {
    const path = history('garbage.jsonl', invoked(value, [['r', 'x', null]]));
    const { exitCode, stdout } = await ordeal(['check', path, '--workload', 'list-append']);
    expect([exitCode, stdout]).toEqual([1, expect.stringContaining('garbage-read')]);
  });

  test.each(['list-append', 'rw-register', 'bank', 'atomic-commit', 'set', 'queue', 'counter'])(
    'nothing at all shows nothing: %s',
    async (workload) => {
      const { exitCode } = await ordeal([
        'check',
        history('empty.jsonl', []),
        '--workload',
        workload,
      ]);
      expect(exitCode).toBe(2);
    },
  );

  test('atomic commits without participants', async () => {
    const event = { process: 0, f: 'transact', value: { id: 't1' } };
    const path = history('commit.jsonl', [
      { ...event, type: 'invoke' },
      { ...event, type: 'ok' },
    ]);
    const { exitCode, stderr } = await ordeal(['check', path, '--workload', 'atomic-commit']);
    expect([exitCode, stderr]).toEqual([
      254,
      expect.stringContaining('commit.jsonl:1: operation 0'),
    ]);
  });

  test.each([
    [['--consistency', 'snapshot-isolaton'], 'did you mean snapshot-isolation?'],
    [['--assume', 'nothing'], 'is not a valid assumption'],
    [['--negative-balances'], 'it applies to bank'],
    [['--linearizable'], 'it applies to set-full'],
    [['--real-time-edges', 'some'], 'is not a valid value'],
  ])('%j is refused', async (flags, text) => {
    const { exitCode, stderr } = await ordeal([
      'check',
      skew,
      '--workload',
      'list-append',
      ...flags,
    ]);
    expect([exitCode, stderr]).toEqual([254, expect.stringContaining(text)]);
  });

  test('--consistency means nothing to a counter', async () => {
    const words = ['check', skew, '--workload', 'counter', '--consistency', 'serializable'];
    const { exitCode, stderr } = await ordeal(words);
    expect(exitCode).toBe(254);
    expect(stderr).toContain('it applies to list-append, rw-register, write-skew');
  });
});

test('only the terminal output of a long history omits models that were not requested', async () => {
  const writes = Array.from({ length: 5000 }, (_, value) => done([['w', 'x', value]]));
  const path = history('long.jsonl', [...writes.flat(), ...done([['r', 'x', 4999]])]);
  const words = ['check', path, '--consistency', 'read-committed'];
  expect((await ordeal(words)).stdout).toContain('holds: read-committed');
  const { results } = JSON.parse((await ordeal([...words, '--json'])).stdout);
  expect(results.checkers['rw-register'].statistics.strongest).toEqual(['strict-serializable']);
});

const register = (f, value) => done(value).map((event) => ({ ...event, f }));
const startsAtZero = [...register('read', 0), ...register('write', 0)];

test.each([
  [
    'transactions that start at 0',
    done([
      ['r', 'x', 0],
      ['w', 'x', 1],
    ]),
    [],
  ],
  ['a register that starts at 0', startsAtZero, []],
  ['a model that starts at 0', startsAtZero, ['--model', 'register']],
  [
    'buffered writes',
    done([
      ['append', 'x', 1],
      ['r', 'x', []],
    ]),
    [],
  ],
])('a note names the flag that is missing for %s', async (name, events, flags) => {
  const words = ['check', history(`${name}.jsonl`, events), ...flags];
  const { exitCode, stderr } = await ordeal(words);
  expect(exitCode).toBe(1);
  const suggested = /, use (--.*)/.exec(stderr)[1].split(' ');
  expect((await ordeal([...words, ...suggested])).exitCode).toBe(0);
});
