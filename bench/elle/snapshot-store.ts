// Register histories of a store with snapshot isolation, in which the first committer wins.

import type { Json } from '../../src/base/json.ts';
import type { Random } from '../../src/base/random.ts';
import type { History, Op } from '../../src/history/types.ts';
import { defaultLoad, KeyPool } from './simulate.ts';

/**
 * A snapshot misses up to `lag` of the latest commits, but none that its client has seen. With a
 * lag, strong-session-snapshot-isolation holds; without, strong-snapshot-isolation does too.
 */
export function snapshotHistory(transactions: number, random: Random, lag: number = 0): History {
  const load = defaultLoad('rw-register', transactions);
  const keys = new KeyPool(load, random);
  const history: Op[] = [];
  const versions = new Map<number, { readonly commit: number; readonly value: Json }[]>();
  let commits = 0;
  let begun = 0;

  /** Other clients run at each `yield`. */
  function* client(process: number): Generator<void> {
    const record = (type: Op['type'], value: Json): void => {
      const index = history.length;
      history.push({ index, time: index * 1000, type, process, f: 'txn', value });
    };
    let snapshot = 0;
    while (begun++ < transactions) {
      const request = keys.drawTransaction();
      record('invoke', request);
      yield;
      snapshot = Math.max(snapshot, commits - random.int(lag + 1));
      const writes = new Map<number, Json>();
      const result = request.map(([f, key, value]): Json => {
        if (f === 'w') writes.set(key, value);
        const visible = versions.get(key)?.findLast(({ commit }) => commit <= snapshot);
        return [f, key, writes.get(key) ?? visible?.value ?? null];
      });
      yield;
      const hasConflict = [...writes.keys()].some(
        (key) => (versions.get(key)?.at(-1)?.commit ?? 0) > snapshot,
      );
      if (!hasConflict) {
        snapshot = ++commits;
        for (const [key, value] of writes) {
          versions.set(key, [...(versions.get(key) ?? []), { commit: commits, value }]);
        }
      }
      yield;
      record(hasConflict ? 'fail' : 'ok', hasConflict ? request : result);
      yield;
    }
  }

  const clients = Array.from({ length: load.concurrency }, (_, process) => client(process));
  while (clients.length > 0) {
    const next = random.int(clients.length);
    if (clients[next]?.next().done === true) clients.splice(next, 1);
  }
  return history;
}
