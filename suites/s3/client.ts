// The workloads. A register is one object, and a set has one object for each element.

import {
  attempt,
  type Call,
  type ClientDefinition,
  fail,
  type Links,
  type Outcome,
  ok,
} from 'ordeal';
import { Bucket, type StoredObject } from './bucket.ts';
import { hasCode } from './errors.ts';

/** Reads a set within one operation's timeout, without a burst of connections. */
const PARALLEL_READS = 8;
/** Stands for corrupt contents. No client writes it, so the checker reports it. */
const CORRUPT = -1;

export async function client(links: Links): Promise<ClientDefinition<'set' | 'register'>> {
  const bucket = await Bucket.open(links);
  // An error response is indeterminate: the write may have reached some drives.
  const put = (key: string, value: number, { signal }: Call) =>
    attempt(() => bucket.put(key, String(value), signal));
  return {
    set: {
      add: (set, element, call) => put(`sets/${set}/${element}`, element, call),
      read: (set, call) => orLost(readSet(bucket, `sets/${set}/`, call), [], call),
    },
    register: {
      read: (key, call) =>
        orLost(bucket.get(`registers/${key}`, call.signal).then(valueIn), null, call),
      write: (key, value, call) => put(`registers/${key}`, value, call),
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

/** A listing shows only metadata, so a final read also downloads each object. */
async function readSet(
  bucket: Bucket,
  folder: string,
  { signal, isFinal }: Call,
): Promise<number[]> {
  const listed = (await bucket.list(folder, signal)).map(numberIn);
  if (!isFinal) return listed;
  const intact: number[] = [];
  for (let start = 0; start < listed.length; start += PARALLEL_READS) {
    const batch = listed.slice(start, start + PARALLEL_READS);
    const objects = await Promise.all(batch.map((element) => bucket.get(folder + element, signal)));
    intact.push(...batch.filter((element, index) => objects[index]?.text === String(element)));
  }
  return intact;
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
