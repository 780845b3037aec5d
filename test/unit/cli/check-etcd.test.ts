// `ordeal check` on reports of etcd's robustness tests.

import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { runCommand } from '../../support/command-line.ts';
import {
  compact,
  compacted,
  del,
  deleteStep,
  done,
  found,
  get,
  getStep,
  grant,
  granted,
  kv,
  operationsOf,
  put,
  putStep,
  revoke,
  revoked,
  textOf,
  timeout,
  txn,
  writeReport,
} from '../../support/etcd-report.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

async function check(...words) {
  const { text, failure } = await runCommand(['check', ...words, '--json']);
  expect(failure).toBeNull();
  return JSON.parse(text.split('\n').at(-1));
}

const fileOf = (report, id) => join(report, `client-${id}`, 'operations.json');
const reasonOf = ({ results }) => results.checkers.linearizable.reason;

const [a, b] = [kv('a', '1', 2), kv('b', '2', 3)];
const putA = [put('a', '1'), done(2)];
const putB = [put('b', '2'), done(3)];
const overwrite = [put('a', '2'), done(3)];
const swap = (condition) => txn([{ Key: 'a', ...condition }], [putStep('a', '2')], [getStep('a')]);
const swapFailed = done(2, [{ KVs: [a], Count: 1 }], true);
const wasCompacted = { ClientError: 'mvcc: required revision has been compacted' };
const isFuture = { ClientError: 'mvcc: required revision is a future revision' };
// These two IDs are the same double.
const [lease, otherLease] = [7587869753142519301n, 7587869753142519302n];
const leased = [
  [grant(lease), granted(1)],
  [put('a', '1', lease), done(2)],
];
const long = 'abcdefghijklmnopqrstuvwxyz';

describe('the model', () => {
  // Each row: what happened before, a request, its right response, and a wrong one.
  it.each([
    [
      'a read after a write',
      [putA, overwrite],
      get('a'),
      found(3, [kv('a', '2', 3)]),
      found(2, [a]),
    ],
    ['the revision of a write', [putA], put('b', '2'), done(3), done(2)],
    ['the revision of a read', [putA, putB], get('a'), found(3, [a]), found(2, [a])],
    ['a modification revision', [putA, putB], get('a'), found(3, [a]), found(3, [kv('a', '1', 3)])],
    [
      'a version',
      [putA, overwrite],
      get('a'),
      found(3, [kv('a', '2', 3, 2)]),
      found(3, [kv('a', '2', 3, 1)]),
    ],
    ['the end of a range', [putA, putB], get('a', { End: 'b' }), found(3, [a]), found(3, [a, b])],
    ['a range without an end', [putA, putB], get('a', { End: '\0' }), found(3, [a, b]), found(3)],
    ['a limit', [putA, putB], get('a', { End: 'c', Limit: 1 }), found(3, [a], 2), found(3, [a], 1)],
    [
      'keys only',
      [putA],
      get('a', { End: 'b', KeysOnly: true }),
      found(2, [kv('a', '', 2)]),
      found(2, [a]),
    ],
    [
      'the byte order of keys',
      [
        [put('😀', '1'), done(2)],
        [put('～', '2'), done(3)],
      ],
      get('a', { End: '\0', Limit: 1 }),
      found(3, [kv('～', '2', 3)], 2),
      found(3, [kv('😀', '1', 2)], 2),
    ],
    [
      'a hashed value',
      [[put('a', long), done(2)]],
      get('a'),
      found(2, [kv('a', 0xb0bc0c82, 2)]),
      found(2, [kv('a', 1, 2)]),
    ],
    ['a delete', [putA], del('a'), done(3, [{ Deleted: 1 }]), done(2)],
    ['a delete of nothing', [putA], del('b'), done(2), done(3)],
    ['a true compare', [putA], swap({ ExpectedRevision: 2 }), done(3), swapFailed],
    ['a false compare', [putA], swap({ ExpectedRevision: 0 }), swapFailed, done(3)],
    ['a compare of versions', [putA], swap({ ExpectedVersion: 2 }), swapFailed, done(3)],
    [
      'one revision for a transaction',
      [putA],
      txn([], [deleteStep('a'), putStep('b', '2')]),
      done(3, [{ Deleted: 1 }, {}]),
      done(4, [{ Deleted: 1 }, {}]),
    ],
    [
      'a past revision',
      [putA, overwrite],
      get('a', { Revision: 2 }),
      found(3, [a]),
      found(3, [kv('a', '2', 3)]),
    ],
    ['the first revision', [putA], get('a', { Revision: 1 }), found(2), found(2, [a])],
    ['a future revision', [putA], get('a', { Revision: 3 }), timeout, found(2, [a])],
    [
      'a compacted revision',
      [putA, putB, [compact(3), compacted]],
      get('a', { Revision: 2 }),
      wasCompacted,
      found(3, [a]),
    ],
    ['a compaction', [putA], compact(2), compacted, wasCompacted],
    ['a repeated compaction', [putA, [compact(2), compacted]], compact(2), wasCompacted, compacted],
    ['a compaction of the future', [putA], compact(3), isFuture, compacted],
    [
      'a defragmentation',
      [
        putA,
        [
          { Type: 'defragment', Defragment: {} },
          { Revision: -1, Defragment: {} },
        ],
      ],
      get('a'),
      found(2, [a]),
      found(2),
    ],
    [
      'a revoked lease',
      [...leased, [revoke(lease), revoked(3)]],
      get('a'),
      found(3),
      found(3, [a]),
    ],
    ['a key that left its lease', [...leased, overwrite], revoke(lease), revoked(3), revoked(4)],
    [
      '64-bit lease IDs',
      [...leased, [grant(otherLease), granted(2)]],
      revoke(otherLease),
      revoked(2),
      revoked(3),
    ],
    [
      'a put with a revoked lease',
      [...leased, [revoke(lease), revoked(3)]],
      put('b', '2', lease),
      timeout,
      done(4),
    ],
    [
      'a failed write that was lost',
      [putA, [put('b', '2'), timeout]],
      get('b'),
      found(2),
      found(3),
    ],
    [
      'a failed write that takes effect late',
      [putA, [put('b', '2'), timeout], [get('b'), found(2)]],
      get('b'),
      found(3, [b]),
      found(4, [kv('b', '2', 4)]),
    ],
    ['a failed revoke', [...leased, [revoke(lease), timeout]], get('a'), found(3), found(2)],
  ])('checks %s', async (_, before, request, right, wrong) => {
    expect((await check(writeReport([...before, [request, right]]))).verdict).toBe('valid');
    expect((await check(writeReport([...before, [request, wrong]]))).verdict).toBe('invalid');
  });

  it('takes a call at the time of a return as concurrent', async () => {
    const readAt = (call) =>
      writeReport([
        [...putA, 1, 5],
        [get('a'), found(1), call, 9],
      ]);
    expect((await check(readAt(5))).verdict).toBe('valid');
    expect((await check(readAt(6))).verdict).toBe('invalid');
  });

  it('decides a history with hundreds of failed writes', async () => {
    const failed = Array.from({ length: 200 }, (_, at) => [put('a', `v${at}`), timeout]);
    const seen = [get('a'), found(12, [kv('a', 'v7', 12, 11)])];
    expect((await check(writeReport([putA, ...failed, seen]))).verdict).toBe('valid');
  });

  it('explains a stale read by the revisions around it', async () => {
    const { results } = await check(writeReport([putA, overwrite, [get('a'), found(2, [a])]]));
    const [{ summary, ops }] = results.checkers.linearizable.anomalies;
    expect(summary.split('; ').slice(1)).toEqual([
      'before its call, a client had already completed put "a" "2" → revision 3',
      'revision 2 was created by put "a" "1" → revision 2',
    ]);
    expect(ops).toEqual([0, 1, 2, 3, 4, 5]);
  });

  it.each([
    ['stale-read', [overwrite, [get('a'), found(2, [a])], [put('b', '2'), done(4)]]],
    ['lost-write', [overwrite, putB, [get('a'), found(3, [a])]]],
    [
      'write-applied-twice',
      [
        [put('a', '2'), timeout],
        [get('a'), found(4, [kv('a', '2', 4)])],
      ],
    ],
  ])('diagnoses %s', async (id, rows) => {
    const { results } = await check(writeReport([putA, ...rows]));
    expect(results.checkers.linearizable).toMatchObject({ diagnoses: [{ id }], unclassified: [] });
  });

  it('blames the second write of a revision, by file and line', async () => {
    const report = writeReport([
      putA,
      [put('b', '2'), timeout],
      [get('b'), found(3, [b])],
      [put('c', '3'), done(3)],
    ]);
    const { results } = await check(report);
    const line = readFileSync(fileOf(report, 2), 'utf8').split('\n').lastIndexOf('{') + 1;
    expect(results.checkers.linearizable.anomalies[0].summary).toContain(
      `${fileOf(report, 2)}:${line}: put "c" "3" → revision 3 is inconsistent with every order`,
    );
  });
});

describe('watches', () => {
  const event = (Key, Value, Revision, more = {}) => ({
    Type: 'put-operation',
    Key,
    Value: { Value },
    Revision,
    IsCreate: true,
    ...more,
  });
  const replacing = (Value) => ({
    IsCreate: false,
    PrevValue: { Value: { Value }, ModRevision: 2 },
  });
  const [a2, b3, c3] = [event('a', '1', 2), event('b', '2', 3), event('c', '3', 3)];
  const [a4, d5] = [event('a', '4', 4, replacing('1')), event('d', '5', 5)];
  const rows = [
    putA,
    [txn(null, [putStep('b', '2'), putStep('c', '3')]), done(3, [{}, {}])],
    [put('a', '4'), done(4)],
    [put('d', '5'), timeout],
  ];
  const all = { Key: '', WithPrefix: true, Revision: 1 };

  // A list is a response with events, and a number is a progress notification.
  it.each([
    ['valid', 'every change', all, [[a2], 2, [b3, c3, a4], [d5], 5]],
    ['valid', 'one key, from the current revision', { Key: 'a' }, [[a4]]],
    ['watch-missed-event', 'a late start', all, [[b3, c3]]],
    ['watch-missed-event', 'half a revision', all, [[a2, b3, a4]]],
    ['watch-missed-event', 'early progress', { Key: 'a' }, [[a2], 4]],
    ['watch-missed-event', 'an empty revision', all, [[a2, b3, c3, a4], 5]],
    ['watch-duplicate', 'a repeated event', all, [[a2], [a2]]],
    ['watch-duplicate,watch-missed-event', 'both', all, [[a2], [a2], [b3, a4]]],
    ['watch-out-of-order', 'an older event', all, [[b3, c3, a2]]],
    ['watch-split-revision', 'a revision in two responses', all, [[a2, b3], [c3]]],
    ['watch-progress', 'an event behind the progress', all, [2, [a2]]],
    ['watch-wrong-event', 'another key', { Key: 'b' }, [[a2]]],
    ['watch-wrong-event', 'another value', all, [[event('a', '9', 2)]]],
    ['watch-wrong-event', 'an unwritten value', { Key: 'd' }, [[event('d', '9', 5)]]],
    ['watch-wrong-previous', 'PrevValue', { Key: 'a' }, [[event('a', '4', 4, replacing('9'))]]],
    ['watch-wrong-previous', 'IsCreate', { Key: 'a' }, [[event('a', '4', 4)]]],
    ['unknown', 'a revision that no client saw', { Key: 'd', Revision: 1 }, [5]],
    ['unknown', 'an unsupported option', { Key: 'a', WithFilterPut: true }, []],
  ])('%s: %s', async (expected, _name, Request, responses) => {
    const report = writeReport(rows);
    const Responses = responses.map((each) =>
      Array.isArray(each) ? { Events: each } : { IsProgressNotify: true, Revision: each },
    );
    writeFileSync(join(report, 'client-2/watch.json'), textOf([{ Request, Responses }]));
    const { verdict, results } = await check(report);
    expect(results.checkers.linearizable.verdict).toBe('valid');
    const kinds = results.checkers.watch?.anomalies?.map(({ kind }) => kind).join();
    expect(verdict === 'invalid' ? kinds : verdict).toBe(expected);
  });

  it.each([
    ['has no watches', []],
    ['responses: ', [{ Request: all, responses: [{ Events: [a4] }] }]],
    ['Responses[0].events: ', [{ Request: all, Responses: [{ events: [a4] }] }]],
  ])('does not take unread events for an idle watch: %s', async (reason, watches) => {
    const report = writeReport(rows);
    writeFileSync(join(report, 'client-2/watch.json'), textOf(watches));
    const { verdict, results } = await check(report);
    expect(verdict).toBe('unknown');
    expect(results.checkers.watch.reason).toContain(reason);
  });
});

describe('the arguments', () => {
  const rows = [putA, [get('a'), found(2, [a])], putB, [get('b'), found(3, [b])]];
  const stale = [putA, [get('a'), found(1)]];

  it('may be a folder or its files, and the output says what is not checked', async () => {
    const report = writeReport(rows);
    const watch = join(report, 'client-1/watch.json');
    writeFileSync(watch, '{"Request":{}}\n');
    const whole = await check(report);
    expect(whole).toMatchObject({ verdict: 'valid', exitCode: 0, file: report });
    expect(whole.results.operations.ok).toBe(4);
    expect(whole.notes.join('\n')).toContain('not checked: lease expiry');
    expect(await check(fileOf(report, 1), watch, fileOf(report, 2), report)).toEqual(whole);
  });

  it('may be a folder of reports', async () => {
    const results = temporaryFolder('etcd');
    writeReport(rows, [1, 2], join(results, 'TestA/1'));
    writeReport(stale, [1, 2], join(results, 'TestB/1'));
    const { exitCode, files } = await check(results);
    expect([exitCode, ...files.map(({ verdict }) => verdict)]).toEqual([1, 'valid', 'invalid']);
  });

  it('may have compressed files, and files with one operation on a line', async () => {
    const report = writeReport(rows);
    const lines = readFileSync(fileOf(report, 1), 'utf8').replace(/\n(?!\{)\s*/g, '');
    writeFileSync(`${fileOf(report, 1)}.gz`, gzipSync(lines));
    rmSync(fileOf(report, 1));
    expect((await check(report)).verdict).toBe('valid');
  });

  it.each([1, 2])('give unknown for the file of client %d alone', async (id) => {
    const report = writeReport(rows);
    const result = await check(fileOf(report, id));
    expect(result.exitCode).toBe(2);
    expect(reasonOf(result)).toContain(`only 1 of 2 clients; pass the folder ${report}`);
  });

  it('give unknown for a copied file that lacks the writes, and merge several', async () => {
    const report = writeReport(rows);
    const folder = temporaryFolder('etcd');
    const copies = [1, 2].map((id) => join(folder, `${id}.json`));
    for (const [at, copy] of copies.entries()) copyFileSync(fileOf(report, at + 1), copy);
    expect(reasonOf(await check(copies[1]))).toContain('other clients may be missing');
    expect((await check(...copies)).verdict).toBe('valid');
  });

  it('give invalid for a single file that accounts for every revision', async () => {
    const path = join(temporaryFolder('etcd'), 'operations.json');
    writeFileSync(path, textOf(operationsOf(stale)));
    expect((await check(path)).verdict).toBe('invalid');
  });

  it.each([[[1]], [[1, 3]]])(
    'give unknown where only the clients %j have folders',
    async (clients) => {
      const report = writeReport([putA, [get('b'), found(3, [b])]], clients);
      expect(reasonOf(await check(report))).toContain('no folder client-2');
      mkdirSync(join(report, 'client-2'));
      expect((await check(report)).verdict).toBe('invalid');
    },
  );

  it.each([
    ['that the store was empty', [[put('a', '1'), done(9)]]],
    ['for a lease to expire', [...leased, [get('a'), found(3), 8000e9, 8001e9]]],
    [
      'no read, write or transaction succeeded',
      [
        [put('a', '1'), timeout],
        [grant(1), granted(1)],
      ],
    ],
  ])('give unknown with the reason "%s"', async (reason, history) => {
    expect(reasonOf(await check(writeReport(history)))).toContain(reason);
  });

  it.each([
    ['Input.Type: "moveLeader" is not supported', [{ Type: 'moveLeader' }, {}]],
    [
      'Input.Range.Serializable: true is not supported',
      [get('a', { Serializable: true }), found(1)],
    ],
    ['Output.Persisted: true is not supported', [put('a', '1'), { Persisted: true }]],
    ['Output.ClientError: "no space" is not supported', [compact(1), { ClientError: 'no space' }]],
    ['Output.Txn is missing', [put('a', '1'), { Revision: 2 }]],
    ['Output.Revision: expected an integer below 2^53, got "2"', [put('a', '1'), done('2')]],
    ['Return 3 is before Call 4', [...putA, 4, 3]],
  ])('are refused with "%s"', async (message, row) => {
    const report = writeReport([row]);
    const { failure } = await runCommand(['check', report]);
    expect(failure).toMatchObject({ code: 'input', message: `${fileOf(report, 1)}:1: ${message}` });
  });

  it('are refused where a file is cut short, or copied to another client', async () => {
    const report = writeReport(rows);
    const text = readFileSync(fileOf(report, 1), 'utf8');
    writeFileSync(fileOf(report, 2), text);
    expect((await runCommand(['check', report])).text).toContain('ClientId 0 starts a request');
    writeFileSync(fileOf(report, 2), text.slice(0, 100));
    expect((await runCommand(['check', report])).text).toContain('unterminated operation');
  });

  it('are refused with a model, or with another kind of history', async () => {
    const report = writeReport(rows);
    const withModel = await runCommand(['check', report, '--model', 'kv']);
    expect(withModel.text).toContain('--model does not apply to an etcd robustness test report');
    const mixed = await runCommand(['check', report, 'history.edn']);
    expect(mixed.text).toContain('history.edn is not part of an etcd robustness test report');
  });
});
