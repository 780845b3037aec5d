// The driver of etcd, for the suite and for users' clusters.

import { attempt, fail, ok, type ServerDriver } from 'ordeal';
import { base64, post, put, valueIn } from './gateway.ts';
import { appendTo } from './lists.ts';
import { Locks } from './locks.ts';
import { revisionsClient } from './revisions/client.ts';
import { status } from './status.ts';
import { watch } from './watches.ts';

export const driver = {
  status,
  // A status needs no login, so a read tests it.
  async logIn(node, signal) {
    await post(node, 'kv/range', { key: base64('ordeal-login'), serializable: true }, signal);
    return null;
  },
  client(links) {
    const serializable = links.options['reads'] === 'serializable';
    const isTrusting = links.options['locks'] === 'trusted';
    const leased = new Locks(links, { isRenewed: false });
    const locks = isTrusting ? new Locks(links, { isRenewed: true }) : leased;
    return {
      register: {
        async read(key, { signal }) {
          const request = { key: base64(key), serializable };
          const { kvs } = await post(links, 'kv/range', request, signal);
          return kvs === undefined ? null : valueIn<number>(kvs[0]);
        },
        // Where no connection came to be, nothing was written; after any other error nobody knows.
        write: (key, value, { signal }) =>
          attempt(async () => {
            await post(links, 'kv/put', put(key, value), signal);
          }),
        cas: (key, [from, to], { signal }) =>
          attempt(async () => {
            const held = from === null ? { target: 'CREATE' } : { value: put(key, from).value };
            const compare = [{ key: base64(key), target: 'VALUE', ...held }];
            const success = [{ request_put: put(key, to) }];
            const { succeeded } = await post(links, 'kv/txn', { compare, success }, signal);
            return succeeded ? ok() : fail('precondition');
          }),
      },
      'list-append': {
        txn: (operations, { signal }) => attempt(() => appendTo(links, operations, signal)),
      },
      lock: locks,
      lease: leased,
      'fenced-register': {
        acquire: (...request) => leased.acquire(...request),
        release: (...request) => leased.release(...request),
        write: (key, { token, value }, { signal }) =>
          attempt(async () => {
            const compare = isTrusting ? [] : [leased.stillHeld(token)];
            const success = [{ request_put: put(`stores/${key}`, { token, value }) }];
            const { succeeded } = await post(links, 'kv/txn', { compare, success }, signal);
            return succeeded ? ok() : fail('not-held');
          }),
        async read(key, { signal }) {
          const request = { key: base64(`stores/${key}`) };
          const { kvs } = await post(links, 'kv/range', request, signal);
          return kvs === undefined ? null : valueIn<{ token: number; value: string }>(kvs[0]);
        },
      },
      watch: {
        write: (key, value, { signal }) =>
          attempt(async () => {
            await post(links, 'kv/put', put(key, value), signal);
          }),
        watch: (key, place, { signal }) => watch(links, key, place, signal),
      },
      set: {
        add: (set, element, { signal }) =>
          attempt(async () => {
            await post(links, 'kv/put', put(`sets/${set}/${element}`, element), signal);
          }),
        async read(set, { signal }) {
          // '0' is the character after '/'.
          const range = { key: base64(`sets/${set}/`), range_end: base64(`sets/${set}0`) };
          const { kvs = [] } = await post(links, 'kv/range', { ...range, serializable }, signal);
          return kvs.map((pair) => valueIn<number>(pair));
        },
      },
      revisions: revisionsClient(links),
      close: () => locks.close(),
    };
  },
} satisfies ServerDriver<
  'register' | 'list-append' | 'lock' | 'lease' | 'fenced-register' | 'watch' | 'set' | 'revisions'
>;
