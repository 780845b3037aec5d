// The etcd model against its brute-force twin, which tries every order and keeps every revision.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { answeredIn } from '../../../checkers/etcd/exchanges.ts';
import { etcdModel } from '../../../checkers/etcd/model.ts';
import { checkSync } from '../../../checkers/linearizable/check.ts';
import { readEtcdHistory } from '../../../src/history/import/etcd/read-report.ts';
import {
  del,
  done,
  found,
  get,
  kv,
  operationsOf,
  put,
  putStep,
  textOf,
  timeout,
  txn,
} from '../../support/etcd-report.ts';

/** `past` has the keys of each revision, from 1. Returns it after the request, and the response. */
function perform(past, { kind, key, value, revision }) {
  const now = past.at(-1);
  if (kind === 'get' || kind === 'list') {
    const keys = revision === 0 ? now : past[revision - 1];
    if (keys === undefined) return [past, timeout];
    const kvs = (kind === 'get' ? [key] : ['a', 'b']).flatMap((each) => keys[each] ?? []);
    return [past, found(past.length, kvs)];
  }
  if (kind === 'delete') {
    if (now[key] === undefined) return [past, done(past.length)];
    return [[...past, { ...now, [key]: undefined }], done(past.length + 1, [{ Deleted: 1 }])];
  }
  if (kind === 'swap' && (now[key]?.ModRevision ?? 0) !== revision) {
    return [past, done(past.length, [], true)];
  }
  const entry = kv(key, value, past.length + 1, (now[key]?.Version ?? 0) + 1);
  return [[...past, { ...now, [key]: entry }], done(past.length + 1)];
}

function isLinearizable(past, left) {
  const required = left.filter(({ response }) => response !== timeout);
  if (required.length === 0) return true;
  return left.some((next) => {
    if (required.some(({ end }) => end < next.start)) return false;
    const [after, response] = perform(past, next);
    const fits =
      next.response === timeout || JSON.stringify(response) === JSON.stringify(next.response);
    return (
      fits &&
      isLinearizable(
        after,
        left.filter((each) => each !== next),
      )
    );
  });
}

function requestOf({ kind, key, value, revision }) {
  if (kind === 'get') return get(key, { Revision: revision });
  if (kind === 'list') return get('a', { End: 'c', Revision: revision });
  if (kind === 'swap')
    return txn([{ Key: key, ExpectedRevision: revision }], [putStep(key, value)]);
  return kind === 'put' ? put(key, value) : del(key);
}

const step = fc.record({
  kind: fc.constantFrom('get', 'list', 'put', 'put', 'swap', 'delete'),
  key: fc.constantFrom('a', 'b'),
  value: fc.constantFrom('', '1', '2', '3'),
  revision: fc.constantFrom(0, 0, 2, 3),
  fails: fc.constantFrom(false, false, true),
  isLost: fc.constantFrom(false, false, false, true),
  slack: fc.constantFrom(0, 5, 12),
});

it('agrees with brute force on histories with failed and lost writes', async () => {
  const verdicts = { valid: 0, invalid: 0 };
  for (const steps of await fc.sample(fc.array(step, { minLength: 5, maxLength: 7 }), {
    seed: 1,
    numRuns: 500,
  })) {
    let past = [{}];
    const operations = steps.map((each, at) => {
      const [after, response] = perform(past, each);
      if (!each.isLost) past = after;
      const [start, end] = [20 + 10 * at - each.slack, 20 + 10 * at + each.slack];
      return { ...each, start, end, response: each.fails ? timeout : response };
    });
    const rows = operations.map((each) => [requestOf(each), each.response, each.start, each.end]);
    const chunks = [Buffer.from(textOf(operationsOf(rows)))];
    const { history } = await readEtcdHistory([{ name: 'operations.json', chunks }]);
    const { verdict } = checkSync(history, etcdModel(answeredIn(history)));
    expect(verdict, JSON.stringify(operations)).toBe(
      isLinearizable([{}], operations) ? 'valid' : 'invalid',
    );
    verdicts[verdict]++;
  }
  expect(Math.min(verdicts.valid, verdicts.invalid)).toBeGreaterThan(50);
});
