// Which recorded calls an explanation shows.

import { expect, it } from 'vitest';
import { activeSecrets } from '../../../src/base/secrets/active.ts';
import { Secrets } from '../../../src/base/secrets/secrets.ts';
import { CallTrace } from '../../../src/search/call-sites/call-trace.ts';

function traceOf(...calls) {
  const trace = new CallTrace({ config: { path: '/project/ordeal.yaml' } });
  for (const id of ['a', 'b']) trace.listeners.observer.op({ value: { id } });
  const stack = [{ file: '/project/api/app.js', line: 1 }];
  const usual = { kind: 'request', time: 1, node: 'app', directory: '/project/api', stack };
  for (const call of calls) trace.listeners.onCall({ ...usual, ids: [], servedIds: [], ...call });
  return trace;
}

it("leaves out a call that contains another request's id", () => {
  const trace = traceOf(
    { name: 'own', ids: ['a'], servedIds: ['b'] },
    { name: 'other', ids: ['b'], servedIds: ['a'] },
    { name: 'timestamp', ids: ['1700000000'], servedIds: ['a'] },
  );
  expect(trace.ofRequest({ id: 'a' }, 1).map(({ name }) => name)).toEqual(['own', 'timestamp']);
});

it('names no line for a point that two lines reached at once', () => {
  const point = { kind: 'calls', call: { from: 'app', name: 'COMMIT' } };
  const first = { name: 'COMMIT' };
  const second = { name: 'COMMIT', stack: [{ file: '/project/job.js', line: 2 }] };
  expect(traceOf(first).atPoint(point, 1).stack).toEqual([{ file: 'api/app.js', line: 1 }]);
  expect(traceOf(first, second).atPoint(point, 1)).toBeUndefined();
});

it('finds a file point by its operation and its pattern', () => {
  const point = { kind: 'files', node: 'app', operation: 'create', file: 'data/log-*' };
  const calls = ['open log-12', 'open index', 'write log-12'].map((name) => ({
    kind: 'file',
    name,
  }));
  expect(traceOf(...calls).atPoint(point, 1).name).toBe('open log-12');
});

it('hides the secrets of the run', () => {
  const secrets = new Secrets({ values: ['correct-horse-battery'], names: [] });
  activeSecrets.add(secrets);
  const trace = traceOf({ name: 'POST /hooks/correct-horse-battery' });
  activeSecrets.delete(secrets);
  expect(trace.before(['app'], 1)[0].name).not.toContain('horse');
});
