// etcd's key-value store at one revision, and what each request does to it.

import type {
  EtcdKeyValue,
  EtcdRange,
  EtcdRequest,
  EtcdResponse,
  EtcdResult,
  EtcdTxn,
  LeaseId,
} from '../../src/history/etcd-types.ts';

export type Entry = EtcdKeyValue & { readonly version: number; readonly lease: LeaseId | null };

export interface Store {
  readonly revision: number;
  /** The revision of the last compaction; -1 at first, because revision 0 can be compacted. */
  readonly compacted: number;
  /** Sorted by key. */
  readonly entries: readonly Entry[];
  /** Sorted. */
  readonly leases: readonly LeaseId[];
}

export interface Applied {
  readonly store: Store;
  readonly response: EtcdResponse;
}

/** A range, and what a client got for it. */
export interface RangeRead {
  readonly range: EtcdRange;
  readonly results: readonly EtcdResult[];
}

export const EMPTY_STORE: Store = { revision: 1, compacted: -1, entries: [], leases: [] };

const NO_RESULT: EtcdResult = { kvs: [], count: 0, deleted: 0 };

/**
 * Undefined where etcd fails the request, because it names a lease that does not exist. A range
 * always returns the current keys: the store does not keep earlier revisions.
 */
export function applyRequest(store: Store, request: EtcdRequest): Applied | undefined {
  switch (request.type) {
    case 'range': {
      const { range, revision } = request;
      if (revision > store.revision) return unrevised(store, 'future');
      if (revision > 0 && revision < store.compacted) return unrevised(store, 'compacted');
      return answered(store, [readRange(store.entries, range)]);
    }
    case 'txn':
      return applyTxn(store, request);
    case 'lease-grant':
      if (request.lease === null) return answered(store);
      return answered({ ...store, leases: [...new Set(store.leases).add(request.lease)].sort() });
    case 'lease-revoke':
      return revoke(store, request.lease);
    case 'compact':
      if (request.revision <= store.compacted) return unrevised(store, 'compacted');
      if (request.revision > store.revision) return unrevised(store, 'future');
      return unrevised({ ...store, compacted: request.revision }, null);
    case 'defragment':
      return unrevised(store, null);
  }
}

export function readRange(entries: readonly Entry[], range: EtcdRange): EtcdResult {
  const found = entries.filter(({ key }) => isInRange(key, range));
  const limited = range.limit > 0 ? found.slice(0, range.limit) : found;
  const kvs = range.keysOnly ? limited.map((entry) => ({ ...entry, value: '' })) : limited;
  return { kvs, count: found.length, deleted: 0 };
}

/** Whether a client's results are those of the store. Versions count where they were recorded. */
export function sameResults(seen: readonly EtcdResult[], actual: readonly EtcdResult[]): boolean {
  return samePairwise(
    seen,
    actual,
    (a, b) =>
      a.count === b.count && a.deleted === b.deleted && samePairwise(a.kvs, b.kvs, sameKeyValue),
  );
}

function sameKeyValue(seen: EtcdKeyValue, actual: EtcdKeyValue): boolean {
  return (
    seen.key === actual.key &&
    seen.value === actual.value &&
    seen.modRevision === actual.modRevision &&
    (seen.version === null || seen.version === actual.version)
  );
}

function samePairwise<T>(a: readonly T[], b: readonly T[], same: (a: T, b: T) => boolean): boolean {
  return a.length === b.length && a.every((item, at) => same(item, b[at] as T));
}

function applyTxn(store: Store, txn: EtcdTxn): Applied | undefined {
  let { entries } = store;
  const find = (key: string): Entry | undefined => entries.find((entry) => entry.key === key);
  const succeeded = txn.compares.every(
    ({ key, field, equals }) => (find(key)?.[field] ?? 0) === equals,
  );
  const modRevision = store.revision + 1;
  const results: EtcdResult[] = [];
  for (const step of succeeded ? txn.onSuccess : txn.onFailure) {
    if (step.type === 'range') {
      results.push(readRange(entries, step.range));
      continue;
    }
    const old = find(step.key);
    if (old !== undefined) entries = entries.filter((entry) => entry !== old);
    if (step.type === 'delete') {
      results.push(old === undefined ? NO_RESULT : { ...NO_RESULT, deleted: 1 });
      continue;
    }
    const { key, value, lease } = step;
    if (lease !== null && !store.leases.includes(lease)) return undefined;
    const entry = { key, value, modRevision, version: (old?.version ?? 0) + 1, lease };
    entries = [...entries, entry].sort((a, b) => compareKeys(a.key, b.key));
    results.push(NO_RESULT);
  }
  const after = entries === store.entries ? store : { ...store, revision: modRevision, entries };
  return answered(after, results, succeeded);
}

function revoke(store: Store, lease: LeaseId | null): Applied | undefined {
  if (lease === null || !store.leases.includes(lease)) return undefined;
  const entries = store.entries.filter((entry) => entry.lease !== lease);
  const revision = store.revision + (entries.length < store.entries.length ? 1 : 0);
  const leases = store.leases.filter((each) => each !== lease);
  return answered({ ...store, revision, entries, leases });
}

function answered(store: Store, results: readonly EtcdResult[] = [], succeeded = true): Applied {
  return { store, response: { revision: store.revision, succeeded, results, refusal: null } };
}

/** A response that has no revision. */
function unrevised(store: Store, refusal: EtcdResponse['refusal']): Applied {
  return { store, response: { revision: null, succeeded: true, results: [], refusal } };
}

function isInRange(key: string, { start, end }: EtcdRange): boolean {
  if (end === '') return key === start;
  return compareKeys(key, start) >= 0 && (end === '\0' || compareKeys(key, end) < 0);
}

/** etcd orders keys by their UTF-8 bytes, which is the order of code points. */
function compareKeys(a: string, b: string): number {
  let at = 0;
  while (at < a.length && a.charCodeAt(at) === b.charCodeAt(at)) at++;
  return (a.codePointAt(at) ?? -1) - (b.codePointAt(at) ?? -1);
}
