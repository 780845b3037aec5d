// An example client for the register workload, for a store with an HTTP API.

import { Fail, serve } from './ordeal-client.mjs';

/** Handles an HTTP error with this status by calling `other`. Rethrows any other error. */
const unless = (status, other) => (error) => {
  if (error.status !== status) throw error;
  return other();
};

serve(({ request }) => ({
  read: (key) =>
    request('GET', `/kv/${key}`).then(
      ({ value }) => value,
      unless(404, () => null),
    ),
  write: (key, value) => request('PUT', `/kv/${key}`, { value }),
  cas: (key, [from, to]) =>
    request('POST', `/kv/${key}/cas`, { from, to }).catch(
      unless(409, () => {
        throw new Fail('precondition');
      }),
    ),
}));
