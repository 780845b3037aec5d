// Lists as values of keys. A transaction of etcd cannot write what depends on what it read: one
// reads all, and a second appends on condition that nothing has changed since.

import { type Append, fail, ok, type Read } from 'ordeal';
import { base64, post, prefixed, put, valueIn } from './gateway.ts';
import type { MemberLinks } from './transport.ts';

export async function appendTo(
  links: MemberLinks,
  operations: readonly (Read | Append)[],
  signal: AbortSignal,
  serializable?: boolean,
) {
  const keys = [...new Set(operations.map(([, key]) => key))];
  const reads = keys.map((key) => ({
    request_range: { key: base64(prefixed(links, key)), serializable },
  }));
  const { responses = [] } = await post(links, 'kv/txn', { success: reads }, signal);
  const found = responses.map(({ response_range }) => response_range?.kvs?.[0]);
  const lists = new Map(
    keys.map((key, place) => [key, found[place] && valueIn<number[]>(found[place])]),
  );
  const done = operations.map((operation) => performed(operation, lists));
  const appended = new Set(operations.flatMap(([f, key]) => (f === 'append' ? key : [])));
  if (appended.size === 0) return ok(done);
  const compare = keys.map((key, place) => {
    const mod_revision = found[place]?.mod_revision ?? 0;
    return { key: base64(prefixed(links, key)), target: 'MOD', mod_revision };
  });
  const success = [...appended].map((key) => ({
    request_put: put(prefixed(links, key), lists.get(key)),
  }));
  const { succeeded } = await post(links, 'kv/txn', { compare, success }, signal);
  return succeeded ? ok(done) : fail('conflict');
}

/** Does it to the lists that were read; the result of a read is a list of that moment. */
function performed(operation: Read | Append, lists: Map<string, number[] | undefined>) {
  const [f, key, element] = operation;
  const list = lists.get(key);
  if (f === 'r') return [f, key, list ?? null] as const;
  lists.set(key, [...(list ?? []), element]);
  return operation as Append;
}
