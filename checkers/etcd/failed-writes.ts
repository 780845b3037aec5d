// Narrows the search over failed writes. A report can have hundreds, each of which may take effect
// at any later time, but the responses to other requests leave few revisions for them.

import type { EtcdRequest, EtcdStep, EtcdValue } from '../../src/history/etcd-types.ts';
import { acknowledgedRevisions, type Exchange, highestRevision, stepsOf } from './exchanges.ts';
import { type Entry, type RangeRead, readRange, type Store, sameResults } from './store.ts';

export interface FailedWrites {
  /** False where a failed write that creates this revision cannot be part of a linearization. */
  mayCreate(store: Store): boolean;
  /** The request with one value in place of all that no read returned, since these are alike. */
  canonical(request: EtcdRequest): EtcdRequest;
}

/** Not a hash, so no read returns it. */
const UNREAD = -1;

export function failedWritesAmong(exchanges: readonly Exchange[]): FailedWrites {
  const acknowledged = acknowledgedRevisions(exchanges);
  const highest = highestRevision(exchanges);
  const { ranges, putsAt, revisionOf } = observationsIn(exchanges);
  const writers = new Map<string, number>();
  for (const step of exchanges.flatMap(({ request }) => stepsOf(request))) {
    if (step.type === 'put') writers.set(nameOf(step), (writers.get(nameOf(step)) ?? 0) + 1);
  }
  /** A value that only one request puts is put in the revision that reads show for it. */
  const isMisplaced = (entry: Entry): boolean => {
    const name = nameOf(entry);
    return (
      writers.get(name) === 1 && (revisionOf.get(name) ?? entry.modRevision) !== entry.modRevision
    );
  };
  const canonicalStep = (step: EtcdStep): EtcdStep =>
    step.type === 'put' && step.value !== '' && !revisionOf.has(nameOf(step))
      ? { ...step, value: UNREAD }
      : step;
  return {
    mayCreate({ revision, entries }) {
      if (revision > highest || acknowledged.has(revision)) return false;
      const put = entries.filter(({ modRevision }) => modRevision === revision);
      const names = put.map(nameOf);
      return (
        !put.some(isMisplaced) &&
        [...(putsAt.get(revision) ?? [])].every((name) => names.includes(name)) &&
        (ranges.get(revision) ?? []).every(({ range, results }) =>
          sameResults(results, [readRange(entries, range)]),
        )
      );
    },
    canonical(request) {
      if (request.type !== 'txn') return request;
      return {
        ...request,
        onSuccess: request.onSuccess.map(canonicalStep),
        onFailure: request.onFailure.map(canonicalStep),
      };
    },
  };
}

interface Observations {
  /** By the revision that they read. */
  readonly ranges: ReadonlyMap<number, readonly RangeRead[]>;
  /** The keys and values that were put in each revision. */
  readonly putsAt: ReadonlyMap<number, ReadonlySet<string>>;
  /** For each key and value that was read, a revision in which it was put. */
  readonly revisionOf: ReadonlyMap<string, number>;
}

function observationsIn(exchanges: readonly Exchange[]): Observations {
  const ranges = new Map<number, RangeRead[]>();
  const putsAt = new Map<number, Set<string>>();
  const revisionOf = new Map<string, number>();
  for (const { request, response } of exchanges) {
    if (response === undefined || response.revision === null) continue;
    const { results } = response;
    if (request.type === 'range') {
      const revision = request.revision || response.revision;
      const reads = ranges.get(revision) ?? [];
      reads.push({ range: request.range, results });
      ranges.set(revision, reads);
    }
    // A read of keys only returns the empty value for every key.
    for (const kv of results.flatMap(({ kvs }) => kvs).filter(({ value }) => value !== '')) {
      const name = nameOf(kv);
      putsAt.set(kv.modRevision, (putsAt.get(kv.modRevision) ?? new Set<string>()).add(name));
      revisionOf.set(name, kv.modRevision);
    }
  }
  return { ranges, putsAt, revisionOf };
}

function nameOf({ key, value }: { readonly key: string; readonly value: EtcdValue }): string {
  return JSON.stringify([key, value]);
}
