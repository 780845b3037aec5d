// Watches one MongoDB collection: a small one by snapshots, and a large one by the oplog or its tail.

import { isDeepStrictEqual } from 'node:util';
import type { Document } from 'mongodb';
import type { MongoConnection } from '../databases/mongodb.ts';
import { SCAN_ROWS, SMALL_ROWS } from './server.ts';

export interface Collection {
  readonly database: string;
  readonly name: string;
  readonly namespace: string;
  /** Not capped, clustered or a time series. */
  readonly isOrdinary: boolean;
}

/** Reads both versions of at least the changed documents. */
export type Comparison = (
  connection: MongoConnection,
) => Promise<Record<'before' | 'after', readonly Document[]>>;

/** MongoDB 5.0, the first version that reads at a past time. */
const SNAPSHOT_WIRE_VERSION = 13;
const NEWEST_FIRST = { $natural: -1 };

/** Resolves to the reason if the collection is too large. `calls` are those that may change it. */
export async function watchCollection(
  collection: Collection,
  calls: readonly string[],
  connection: MongoConnection,
): Promise<Comparison | string> {
  const { isOrdinary } = collection;
  const order = isOrdinary && { sort: NEWEST_FIRST };
  const tail = await find(collection, connection, { ...order, limit: SMALL_ROWS + 1 });
  if (tail.length <= SMALL_ROWS) return compareWith(tail, collection);
  const canFollow = isOrdinary && !calls.some((call) => /^(drop|rename|aggregate)/.test(call));
  if (canFollow) {
    const [{ lastWrite, maxWireVersion } = {}] = await connection.command('admin', { isMaster: 1 });
    if (lastWrite !== undefined && maxWireVersion >= SNAPSHOT_WIRE_VERSION) {
      return compareByOplog(lastWrite.opTime.ts, collection);
    }
    if (calls.every((call) => call.startsWith('insert '))) return compareTail(tail, collection);
  }
  const all = await find(collection, connection, { limit: SCAN_ROWS + 1 });
  if (all.length <= SCAN_ROWS) return compareWith(all, collection);
  return canFollow
    ? 'only a replica set of MongoDB 5.0 or later logs its updates and deletes'
    : 'the oplog does not list its changed documents';
}

export function compareWith(before: readonly Document[], collection: Collection): Comparison {
  return async (connection) => ({ before, after: await find(collection, connection, {}) });
}

/** Documents are stored in the order of their insertion, whatever their `_id`. */
function compareTail(tail: readonly Document[], collection: Collection): Comparison {
  const oldest: unknown = tail.at(-1)!['_id'];
  return async (connection) => {
    for (const limit of [2 * SMALL_ROWS, SCAN_ROWS]) {
      const newest = await find(collection, connection, { sort: NEWEST_FIRST, limit });
      const end = newest.findIndex(({ _id }) => isDeepStrictEqual(_id, oldest));
      if (end >= 0) return { before: tail, after: newest.slice(0, end + 1) };
    }
    throw new Error(`${collection.name} changed too much to compare without a replica set`);
  };
}

/** The oplog names the documents, and a read at `start` returns their old versions. */
function compareByOplog(start: unknown, collection: Collection): Comparison {
  const { namespace: ns } = collection;
  return async (connection) => {
    const entries = await connection.command('local', {
      find: 'oplog.rs',
      filter: { ts: { $gt: start }, $or: [{ ns }, { 'o.applyOps.ns': ns }] },
    });
    const ids = entries
      .flatMap((entry): Document[] => (entry['op'] === 'c' ? entry['o'].applyOps : [entry]))
      .filter((entry) => entry['ns'] === ns && entry['op'] !== 'n')
      .map(({ o, o2 }) => (o2 ?? o)._id);
    const filter = { _id: { $in: ids } };
    const readConcern = { level: 'snapshot', atClusterTime: start };
    return {
      before: await find(collection, connection, { filter, readConcern }),
      after: await find(collection, connection, { filter }),
    };
  };
}

function find(
  { database, name }: Collection,
  connection: MongoConnection,
  options: Document,
): Promise<readonly Document[]> {
  return connection.command(database, { find: name, batchSize: SCAN_ROWS, ...options });
}
