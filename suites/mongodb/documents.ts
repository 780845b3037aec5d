// Where the workloads' data is stored: one document for each key, in one collection.

import type { Collection, CollectionOptions, MongoClient } from 'mongodb';

export const DATABASE = 'ordeal';
export const COLLECTION = 'values';

/**
 * The values of the hashed shard key. A workload uses about five consecutive keys at a time, whose
 * own hashes would often miss a shard. MongoDB's hash of entry `i` lies in part `5 * i % 13` of 13
 * equal parts of its range, so any five consecutive entries reach each of up to four shards.
 */
export const SLOTS: readonly number[] = [
  296, 564, 565, 455, 858, 281, 503, 416, 286, 477, 101, 863, 852,
];

export interface Stored {
  readonly _id: string;
  readonly slot: number;
  readonly value?: number;
  readonly elements?: number[];
}

export function filterOf(key: string): Pick<Stored, '_id' | 'slot'> {
  const number = Number(/\d*$/.exec(key)?.[0]);
  return { _id: key, slot: SLOTS[number % SLOTS.length] ?? 0 };
}

export function valuesOf(client: MongoClient, options: CollectionOptions = {}): Collection<Stored> {
  return client.db(DATABASE).collection<Stored>(COLLECTION, options);
}
