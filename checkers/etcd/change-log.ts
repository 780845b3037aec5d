// Reconstructs the changes of each revision from what clients saw. etcd's own validator takes them
// from the servers' write-ahead logs.

import type { EtcdChange, EtcdWatch } from '../../src/history/etcd-types.ts';
import { firstPosition } from '../../src/history/recorded-history.ts';
import type { Exchange } from './exchanges.ts';

export class ChangeLog {
  /** The revisions of acknowledged transactions. No other source adds changes to these. */
  readonly acknowledged = new Set<number>();
  readonly #byRevision = new Map<number, Map<string, EtcdChange>>();
  readonly #byKey = new Map<string, EtcdChange[]>();
  /** The revisions all of whose changes are known, ascending. */
  readonly #complete: readonly number[];
  readonly #revisions: readonly number[];

  /** If sources disagree, writes take precedence over reads, and reads over watches. */
  constructor(answered: readonly Exchange[], watches: readonly EtcdWatch[]) {
    for (const changes of answered.map(changesOf)) {
      for (const change of changes) this.#add(change);
      for (const { revision } of changes) this.acknowledged.add(revision);
    }
    for (const change of answered.flatMap(changesReadBy)) this.#add(change);
    const complete = new Set(this.acknowledged);
    for (const watch of watches) {
      for (const event of eventsOf(watch)) {
        this.#add(event);
        if (watchesAllKeys(watch)) complete.add(event.revision);
      }
    }
    this.#complete = [...complete].sort((a, b) => a - b);
    this.#revisions = [...this.#byRevision.keys()].sort((a, b) => a - b);
    for (const changes of this.#byKey.values()) changes.sort((a, b) => a.revision - b.revision);
  }

  find({ revision, key }: EtcdChange): EtcdChange | undefined {
    return this.#byRevision.get(revision)?.get(key);
  }

  /** Both bounds are inclusive, as in `firstGap`. */
  between(from: number, to: number): readonly EtcdChange[] {
    return this.#revisions
      .slice(countBelow(this.#revisions, from), countBelow(this.#revisions, to + 1))
      .flatMap((revision) => [...(this.#byRevision.get(revision)?.values() ?? [])]);
  }

  /** The first revision with no known change. Revision 1 is the empty store. */
  firstGap(from: number, to: number): number | null {
    for (let revision = Math.max(2, from); revision <= to; revision++) {
      if (!this.#byRevision.has(revision)) return revision;
    }
    return null;
  }

  /** The key's previous change, if it is certain. All its changes from `knownFrom` on are known. */
  before({ key, revision }: EtcdChange, knownFrom: number): EtcdChange | undefined {
    const changes = this.#byKey.get(key) ?? [];
    const at = firstPosition(
      changes.length,
      (i) => (changes[i] as EtcdChange).revision >= revision,
    );
    const previous = changes[at - 1] ?? { key, value: null, revision: 1 };
    const next = previous.revision + 1;
    const complete = countBelow(this.#complete, knownFrom) - countBelow(this.#complete, next);
    return next >= knownFrom || complete === knownFrom - next ? previous : undefined;
  }

  #add(change: EtcdChange): void {
    const { revision, key } = change;
    if (this.acknowledged.has(revision) || this.find(change) !== undefined) return;
    this.#byRevision.set(revision, (this.#byRevision.get(revision) ?? new Map()).set(key, change));
    if (!this.#byKey.has(key)) this.#byKey.set(key, []);
    this.#byKey.get(key)?.push(change);
  }
}

export function eventsOf({ responses }: EtcdWatch): EtcdWatch['responses'][number]['events'] {
  return responses.flatMap(({ events }) => events);
}

export function watchesAllKeys({ key, isPrefix }: EtcdWatch): boolean {
  return isPrefix && key === '';
}

function countBelow(ascending: readonly number[], limit: number): number {
  return firstPosition(ascending.length, (at) => (ascending[at] as number) >= limit);
}

function changesOf({ request, response }: Exchange): readonly EtcdChange[] {
  if (request.type !== 'txn' || response === undefined || response.revision === null) return [];
  const { revision, succeeded, results } = response;
  return (succeeded ? request.onSuccess : request.onFailure).flatMap((step, at): EtcdChange[] => {
    if (step.type === 'put') return [{ key: step.key, value: step.value, revision }];
    const hasDeleted = step.type === 'delete' && (results[at]?.deleted ?? 0) > 0;
    return hasDeleted ? [{ key: step.key, value: null, revision }] : [];
  });
}

function changesReadBy({ request, response }: Exchange): readonly EtcdChange[] {
  if (request.type !== 'range' || request.range.keysOnly) return [];
  const kvs = response?.results[0]?.kvs ?? [];
  return kvs.map(({ key, value, modRevision }) => ({ key, value, revision: modRevision }));
}
