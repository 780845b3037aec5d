import { expect, it } from 'vitest';
import { CopyRequests } from '../../../src/run/replicas/copy-requests.ts';
import { register } from '../../../workloads/register.ts';

it('compares a key that is only written once, and keeps a retired key that was read', () => {
  const requests = new CopyRequests(register, { read: ['register'] });
  const keysAfter = (...ops) =>
    requests
      .next(ops.map(([f, key]) => ({ type: 'invoke', process: 0, f, key })))
      .map(({ invocation }) => invocation.key);
  expect(keysAfter(['read', 'k1'], ['write', 'k2'])).toEqual(['k2', 'k1']);
  expect(keysAfter(['write', 'k1'])).toEqual(['k1']);
  expect(keysAfter(['read', 'k3'])).toEqual(['k3', 'k1']);
});
