// The workloads. A register is one object, and a set has one object for each element.

import {
  attempt,
  type Call,
  type ClientDefinition,
  type ClientLinks,
  fail,
  type Outcome,
  ok,
} from 'ordeal';
import { Bucket, type StoredObject } from './bucket.ts';
import { hasCode } from './errors.ts';
import { Sets } from './sets.ts';

/** Stands for corrupt contents. No client writes it, so the checker reports it. */
const CORRUPT = -1;

export async function client(links: ClientLinks): Promise<ClientDefinition<'set' | 'register'>> {
  const bucket = await Bucket.open(links);
  const sets = new Sets(bucket, links);
  // An error response to a write is indeterminate: the object may have reached some drives.
  return {
    set: {
      add: (set, element, call) => attempt(() => sets.add(set, String(element), call)),
      read: async (set, call) => (await orLost(sets.read(set, call), [], call)).map(numberIn),
    },
    register: {
      read: (key, call) =>
        orLost(bucket.get(`registers/${key}`, call.signal).then(valueIn), null, call),
      write: (key, value, { signal }) =>
        attempt(() => bucket.put(`registers/${key}`, String(value), signal)),
      cas: (key, change, { signal }) =>
        attempt(() => compareAndSet(bucket, `registers/${key}`, change, signal)),
    },
    close: () => bucket.close(),
  };
}

/** A starting server may not know the bucket yet. After the recovery, a missing one is lost data. */
async function orLost<T>(read: Promise<T>, empty: T, { isFinal }: Call): Promise<T> {
  try {
    return await read;
  } catch (error) {
    if (isFinal && hasCode(error, 'NoSuchBucket')) return empty;
    throw error;
  }
}

async function compareAndSet(
  bucket: Bucket,
  key: string,
  [from, to]: readonly [number | null, number],
  signal: AbortSignal,
): Promise<Outcome> {
  let current: StoredObject | null;
  try {
    current = from === null ? null : await bucket.get(key, signal);
  } catch (error) {
    return fail('read-failed', Object(error).message);
  }
  if (valueIn(current) !== from) return fail('precondition');
  try {
    await bucket.put(
      key,
      String(to),
      signal,
      current ? { IfMatch: current.etag } : { IfNoneMatch: '*' },
    );
    return ok();
  } catch (error) {
    if (hasCode(error, 'ConditionalRequestConflict')) return fail('concurrent-write');
    if (!hasCode(error, 'PreconditionFailed')) throw error;
    // With encryption, another ETag does not prove another value.
    return fail(current ? 'etag-changed' : 'precondition');
  }
}

function valueIn(object: StoredObject | null): number | null {
  return object && numberIn(object.text);
}

function numberIn(text: string): number {
  return /^\d+$/.test(text) ? Number(text) : CORRUPT;
}
