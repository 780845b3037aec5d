// The contract of every workload: the evidence that `valid` needs, and results that match requests.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ReplyCheck } from '../../src/history/replies.ts';
import { createWork } from '../../src/run/clients/create-work.ts';
import { doubtLoad, doubtReplies } from '../../src/verdict/untested/load.ts';
import { historyJudges } from '../../workloads/histories.ts';
import { findWorkload, workloads } from '../../workloads/index.ts';
import { runCommand } from '../support/command-line.ts';
import { runSpec } from '../support/run-spec.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** A successful operation. `end` has the fields in which its completion differs. */
const op = (f, value = null, result = value, key = undefined) => ({
  f,
  key,
  value,
  end: { value: result },
});
const keyed = (f, value = null, result = value) => op(f, value, result, 'x');
const ending = (operation, end) => ({ ...operation, end: { ...operation.end, ...end } });
const failed = (operation) => ending(operation, { type: 'fail', value: operation.value });
const step = (f, key, value = null) => [f, key, value];

/** `other` turns the completion of the first read into a reply for another key. */
const row = (writes, reads, other = { key: 'y' }) => ({ writes, reads, other });
const register = row([keyed('write', 1)], [keyed('read', null, 1)]);
const collection = (add) => row([keyed(add, 1)], [keyed('read', null, [1])]);
const queue = row([keyed('enqueue', 1)], [keyed('dequeue', null, 1)]);
/** These have a single object, so no reply can name another key. */
const single = (add, read) => row([op(add, 1)], [op('read', null, read)], null);
const transactions = (name, read, [writer, reader] = ['txn', 'txn']) =>
  row([op(writer, [step(name, 0, 1)])], [op(reader, [step('r', 0)], [step('r', 0, read)])], {
    value: [step('r', 1)],
  });
const owner = { owner: 'a', permits: 1 };
const granted = (f) => keyed(f, owner, { token: 1, leaseMs: 1000 });
const lock = row([granted('acquire')], [keyed('release', owner)]);
const fenced = { token: 1, value: 'v' };
const inspected = { participant: 'p', applied: ['t'], decisions: { t: 'committed' } };

const ROWS = {
  register,
  eventual: row(register.writes, [...register.reads, { ...register.reads[0], process: 1 }]),
  'bounded-staleness': register,
  caching: register,
  'causal-register': row(
    [{ ...keyed('write', 1), position: 1, link: 'init' }],
    [{ ...keyed('read', null, 1), position: 2, link: 1 }],
  ),
  rebalancing: row(register.writes, [
    ...register.reads,
    op('owners', null, { version: 1, isMoving: false, owners: [['n1']] }),
  ]),
  'json-kv': row([keyed('delete'), keyed('write', 1)], register.reads),
  'list-append': transactions('append', [1]),
  'rw-register': transactions('w', 1),
  'write-skew': transactions('w', 1),
  'long-fork': transactions('w', 1, ['write', 'read']),
  bank: row(
    [op('transfer', { from: 'a', to: 'b', amount: 1 })],
    [op('read', { accounts: ['a', 'b'] }, { a: 9, b: 11 })],
    { value: { a: 9, c: 11 } },
  ),
  'atomic-commit': row(
    [op('transact', { id: 't', participants: ['p'] })],
    [
      op('read', { participants: ['p'] }, { p: ['t'] }),
      op('inspect', { participant: 'p' }, inspected),
    ],
    { value: { q: [] } },
  ),
  saga: {
    ...row(
      [op('order', { id: 'o', takes: { p: 1 } })],
      [op('look', { place: 'p' }, { place: 'p', left: 49, taken: { o: 1 } })],
      { value: { place: 'q', left: 50, taken: {} } },
    ),
    between: [op('outcomes', null, { o: 'completed' })],
  },
  jobs: row(
    [op('submit', { id: 'j', kind: 'sort', input: [[1]] })],
    [op('result', { id: 'j' }, { id: 'j', state: 'done', output: [1] })],
    { value: { id: 'k', state: 'absent' } },
  ),
  lock,
  semaphore: lock,
  'fenced-register': row(
    [granted('acquire'), keyed('write', fenced)],
    [keyed('read', null, fenced)],
  ),
  'lock-queue': row([keyed('enqueue', owner)], [granted('await'), keyed('release', owner)]),
  lease: row([granted('acquire')], [granted('extend')]),
  set: collection('add'),
  'set-full': collection('add'),
  append: collection('append'),
  'causal-reverse': collection('write'),
  counter: row([keyed('add', 1)], register.reads),
  queue,
  'total-queue': queue,
  searching: row([keyed('log', { source: 's', id: 1 })], [keyed('search', null, [['s', 1]])]),
  watch: row(register.writes, [keyed('watch', null, { events: [1], next: 1 })]),
  kafka: row(
    [keyed('send', 7, 0)],
    [op('assign', { keys: ['x'], from: 'start' }, { x: null }), op('poll', null, { x: [[0, 7]] })],
    { value: { y: null } },
  ),
  files: row(
    [
      keyed('create', { name: 'a', file: 1 }),
      keyed('append', { name: 'a', record: 7 }, { file: 1, offset: 0 }),
    ],
    [keyed('read', { name: 'a' }, { file: 1, records: [[0, 7]] })],
  ),
  broadcast: single('broadcast', [1]),
  'g-set': single('add', [1]),
  'g-counter': single('add', 1),
  'pn-counter': single('add', 1),
  'adya-g2': row([], [op('insert', [0, [1, null]])], { value: [1, [1, null]] }),
  'unique-ids': row([], [op('generate', null, 1)], null),
  echo: row([], [op('echo', { text: 'a' })], null),
  balancing: row([], [op('request', 1, { value: 1, by: 'n1' })], null),
  recovery: row([], [keyed('health')]),
};

function historyOf(operations) {
  return operations
    .flatMap(({ end, ...request }) => [
      { ...request, type: 'invoke' },
      { ...request, type: 'ok', ...end },
    ])
    .map((event, index) => ({ index, time: index, process: 0, ...event }));
}

const folder = temporaryFolder('contract');

function runCheck(operations, ...flags) {
  const file = join(folder, 'history.jsonl');
  writeFileSync(
    file,
    historyOf(operations)
      .map((event) => `${JSON.stringify(event)}\n`)
      .join(''),
  );
  return runCommand(['check', file, ...flags, '--json']);
}

async function checkFile(operations, ...flags) {
  const { text, failure } = await runCheck(operations, ...flags);
  expect(failure).toBeNull();
  const checked = JSON.parse(text.split('\n').at(-1));
  return checked.files?.[0] ?? checked;
}

function doubtsOfRun(workload, history) {
  const { operations } = workload;
  const replies = new ReplyCheck(operations, 'event');
  for (const event of history) replies.push(event, event.index);
  const work = createWork(workload, runSpec());
  return [
    ...doubtReplies(replies),
    ...doubtLoad(history, { work, operations, rate: 1, phasesNs: {} }),
  ];
}

it('has a row for every workload', () => {
  const names = [...workloads, ...historyJudges].map(({ name }) => name);
  expect(new Set(Object.keys(ROWS))).toEqual(new Set(names));
});

describe.each(Object.entries(ROWS))('%s', (name, { writes, between = [], reads, other }) => {
  const all = [...writes, ...between, ...reads];
  const changing = (some, change) => all.map((each) => (some.includes(each) ? change(each) : each));
  const missing = 'required-operation-missing';

  it('is valid with a write and a read', async () => {
    const { verdict, results } = await checkFile(all, '--workload', name);
    expect([verdict, results.doubts]).toEqual(['valid', []]);
    if (findWorkload(name)) expect(doubtsOfRun(findWorkload(name), historyOf(all))).toEqual([]);
  });

  it('never takes a status or a message id for a violation', async () => {
    const wrong: string[] = [];
    for (const operation of all) {
      // These two accept data of every type, so only a known status stands out.
      const isAnyData = ['echo', 'json-kv'].includes(name) && reads.includes(operation);
      // A send returns an offset, so 200 is data there.
      const isUpdate = writes.includes(operation) && operation.f !== 'send';
      const others = isUpdate ? [null, 200, { status: 'ok' }] : [];
      for (const value of isAnyData ? ['exhausted'] : ['OK', 'timeout', 'm-1', true, ...others]) {
        const changed = changing([operation], (each) => ending(each, { value }));
        const { text, failure } = await runCheck(changed, '--workload', name);
        const line = `history.jsonl:${2 * all.indexOf(operation) + 2}: `;
        if (failure === null ? text.includes('"verdict":"invalid"') : !text.includes(line)) {
          wrong.push(`${operation.f} ${JSON.stringify(value)}: ${failure?.message ?? 'invalid'}`);
        }
      }
    }
    expect(wrong).toEqual([]);
  });

  it.each(
    [
      ['no successful read', changing(reads, failed), missing],
      writes.length > 0 && ['no successful write', changing(writes, failed), missing],
      other && [
        'a reply for another key',
        changing([reads[0]], (read) => ending(read, other)),
        'client-misspoke',
      ],
    ].filter(Boolean),
  )('is not valid with %s', async (_case, operations, code) => {
    const { verdict, results } = await checkFile(operations, '--workload', name);
    expect(verdict).not.toBe('valid');
    expect(results.doubts[0].code).toBe(code);
    if (findWorkload(name))
      expect(doubtsOfRun(findWorkload(name), historyOf(operations))[0].code).toBe(code);
  });
});

describe.each(['--workload=rw-register', '--model=multi-register'])('a transaction, %s', (flag) => {
  const [read, write] = [step('r', 1), step('w', 2, 1.5)];

  it.each([
    ['another number of steps', [write]],
    ['another function in step 2', [read, step('r', 2)]],
    ['another key in step 1', [step('r', 3), write]],
    ['another value in step 2', [read, step('w', 2, 2)]],
  ])('is unknown with %s', async (problem, result) => {
    const checked = await checkFile([op('txn', [read, write], result)], flag);
    expect(checked.verdict).toBe('unknown');
    expect(JSON.stringify(checked)).toContain(
      `line 2: the result does not match its request (${problem})`,
    );
  });

  it('may reorder its steps if it only reads', async () => {
    const reordered = op('txn', [read, step('r', 2)], [step('r', 2, 1.5), read]);
    expect((await checkFile([op('txn', [write]), reordered], flag)).verdict).toBe('valid');
  });
});

describe.each(['--workload=register', '--model=cas-register'])('a register, %s', (flag) => {
  const [write, read] = [keyed('write', 'a'), keyed('read', null, 'a')];

  it.each([
    ['valid', 'a plain acknowledgement', [ending(write, { value: 'OK' }), read]],
    ['unknown', 'another written value', [ending(write, { value: 'b' }), read]],
    ['unknown', 'another compare-and-set', [write, read, keyed('cas', ['a', 'b'], ['a', 'c'])]],
    ['unknown', 'another key', [write, ending(read, { key: 'y' })]],
    ['unknown', 'only failed writes', [failed(write), keyed('read', null)]],
    ['unknown', 'only failed reads', [write, failed(read)]],
  ])('is %s with %s', async (verdict, _case, operations) => {
    expect((await checkFile(operations, flag)).verdict).toBe(verdict);
  });
});

const refusedCas = [op('write', 1), failed(op('read')), failed(op('cas', [2, 3]))];

it.each([
  ['unknown', 'cas-register', refusedCas],
  ['valid', 'cas-register --strict', refusedCas],
  ['unknown', 'queue', [op('enqueue', 1), failed(op('dequeue'))]],
  ['unknown', 'multi-register', [op('txn', [step('w', 1, 1)]), failed(op('txn', [step('r', 1)]))]],
])('is %s with --model %s if only writes succeeded', async (verdict, model, operations) => {
  expect((await checkFile(operations, '--model', ...model.split(' '))).verdict).toBe(verdict);
});

it.each([
  ['valid', [7, 13]],
  ['invalid', [7, 10]],
])('is %s if a vector of balances changes from [10,10] to %j', async (verdict, balances) => {
  const transfer = op('transfer', { from: 0, to: 1, amount: 3 });
  const operations = [op('read', null, [10, 10]), transfer, op('read', null, balances)];
  expect((await checkFile(operations)).verdict).toBe(verdict);
});
