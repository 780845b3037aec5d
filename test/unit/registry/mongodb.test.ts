// The MongoDB client reports a write as failed only if the server did not apply it.

import { MongoNetworkError, MongoServerError, MongoWriteConcernError } from 'mongodb';
import { expect, it } from 'vitest';
import { unlessAborted } from '../../../suites/mongodb/connection.ts';
import { isRejected } from '../../../suites/mongodb/errors.ts';

const notPrimary = { code: 10_107, errmsg: 'not primary' };

it('a write that a secondary refused is a definite failure', () => {
  expect(isRejected(new MongoServerError(notPrimary))).toBe(true);
});

it.each([
  ['a write concern error', new MongoWriteConcernError({ ok: 1, writeConcernError: notPrimary })],
  ['a step-down', new MongoServerError({ code: 11_602, errmsg: 'interrupted' })],
  ['a lost connection', new MongoNetworkError('connection closed')],
])('a write is indeterminate after %s', (_, error) => {
  expect(isRejected(error)).toBe(false);
});

it('abandons an operation at its timeout, even if the driver keeps waiting', async () => {
  const timeout = new AbortController();
  expect(await unlessAborted(timeout.signal, Promise.resolve(1))).toBe(1);
  const pending = unlessAborted(timeout.signal, new Promise(() => undefined));
  timeout.abort(new Error('timeout'));
  await expect(pending).rejects.toThrow('timeout');
});
