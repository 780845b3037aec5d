// Reconstructs the changes of each revision from the results of all members. A revision can remain
// unknown: it belongs to an indeterminate write, or to another user of the cluster.

import type { Anomaly } from 'ordeal/checkers';
import {
  anomaly,
  createdRevision,
  describe,
  type Exchange,
  eventsOf,
  mayPrecede,
} from './exchanges.ts';
import type { Change } from './operations.ts';

export interface Entry extends Change {
  readonly source: Exchange;
  /** False for a deletion that may have found no key, and then caused no event. */
  readonly isEvent: boolean;
}

export class RevisionLog {
  readonly exchanges: readonly Exchange[];
  readonly compactions: readonly Exchange[];
  /** Results that contradict each other about the write that created a revision. */
  readonly conflicts: Anomaly[] = [];
  /** Results that show a write that had definitely failed. */
  readonly failedWrites: Anomaly[] = [];
  /** By key, in the order of their revisions. */
  readonly #entries = new Map<string, Entry[]>();
  readonly #writeOfValue = new Map<string, Exchange>();
  readonly #writeOfRevision = new Map<number, Exchange>();
  readonly #revisionOfWrite = new Map<Exchange, number>();
  /** The indeterminate writes whose revision no result shows. */
  readonly #unplaced = new Set<Exchange>();

  constructor(exchanges: readonly Exchange[]) {
    this.exchanges = exchanges;
    this.compactions = exchanges.filter(({ call }) => call.f === 'compact');
    for (const write of exchanges.filter(({ call }) => call.f === 'write')) {
      for (const [key, value] of Object.entries(write.request.changes ?? {})) {
        if (value !== null) this.#writeOfValue.set(`${key} ${value}`, write);
      }
      if (createdRevision(write)) this.#place(write, write.result.revision as number, write);
      else if ((write.end?.type ?? 'info') === 'info') this.#unplaced.add(write);
    }
    for (const observer of exchanges) {
      const { before = [], snapshot = [] } = observer.result;
      for (const change of [...before, ...snapshot, ...eventsOf(observer)]) {
        if (change.value !== null) this.#observePut(change, observer);
      }
    }
    // A deletion does not identify its write, so the puts are placed first.
    for (const observer of exchanges) {
      for (const event of eventsOf(observer)) {
        if (event.value === null) this.#observeDeletion(event, observer);
      }
    }
  }

  get keys(): readonly string[] {
    return [...this.#entries.keys()];
  }

  /** The key's last known change up to and including this revision. */
  latest(key: string, revision: number): Entry | undefined {
    const entries = this.#entries.get(key) ?? [];
    return entries[countUpTo(entries, revision) - 1];
  }

  /** Both bounds are inclusive, as in `mayHaveDeleted`. */
  between(from: number, to: number): readonly Entry[] {
    return [...this.#entries.values()]
      .flatMap((entries) => entries.slice(countUpTo(entries, from - 1), countUpTo(entries, to)))
      .sort((a, b) => a.revision - b.revision);
  }

  /** Whether an indeterminate write may have deleted the key in an unknown revision of this range. */
  mayHaveDeleted(key: string, from: number, to: number): boolean {
    let unknown = to;
    while (unknown >= from && this.#writeOfRevision.has(unknown)) unknown--;
    if (unknown < from) return false;
    return [...this.#unplaced].some(
      ({ request, seen }) => request.changes?.[key] === null && seen.revision < unknown,
    );
  }

  #observePut(change: Change, observer: Exchange): void {
    const write = this.#writeOfValue.get(`${change.key} ${change.value}`);
    const returned = `returned ${describe(change)}`;
    if (write?.end?.type === 'fail') {
      const text = `${returned}, although that write failed (${write.end.error?.code})`;
      this.failedWrites.push(anomaly('failed-write-applied', observer, text, write));
    } else if (write === undefined || !mayPrecede(write, observer)) {
      const text = `${returned}, which no client had requested`;
      this.conflicts.push(anomaly('unrequested-change', observer, text));
    } else if (this.#unplaced.has(write) && change.revision <= write.seen.revision) {
      const text = `${returned}, but that write began after revision ${write.seen.revision}`;
      this.conflicts.push(anomaly('revision-conflict', observer, text, write));
    } else this.#place(write, change.revision, observer);
  }

  #observeDeletion(event: Change, observer: Exchange): void {
    const { key, revision } = event;
    const known = this.latest(key, revision);
    const isPossible =
      known?.revision === revision
        ? known.value === null
        : this.mayHaveDeleted(key, revision, revision);
    if (!isPossible) {
      const text = `returned ${describe(event)}, which no write explains`;
      this.conflicts.push(
        anomaly('unrequested-change', observer, text, this.#writeOfRevision.get(revision)),
      );
    } else if (known?.revision !== revision || !known.isEvent) {
      this.#set({ ...event, source: observer, isEvent: true });
    }
  }

  #place(write: Exchange, revision: number, observer: Exchange): void {
    const other = this.#writeOfRevision.get(revision);
    if (other === write) return;
    const placed = this.#revisionOfWrite.get(write);
    if (placed !== undefined || other !== undefined) {
      const text =
        placed === undefined
          ? `shows a second write with revision ${revision}`
          : `shows the write of revision ${placed} at revision ${revision}`;
      this.conflicts.push(
        anomaly('revision-conflict', observer, text, placed === undefined ? other : write),
      );
      return;
    }
    this.#writeOfRevision.set(revision, write);
    this.#revisionOfWrite.set(write, revision);
    this.#unplaced.delete(write);
    const acknowledged = write.result.changes;
    for (const [key, value] of Object.entries(acknowledged ?? write.request.changes ?? {})) {
      const isEvent = value !== null || acknowledged !== undefined;
      this.#set({ key, value, revision, source: write, isEvent });
    }
  }

  #set(entry: Entry): void {
    const entries = this.#entries.get(entry.key) ?? [];
    const position = countUpTo(entries, entry.revision - 1);
    entries.splice(position, entries[position]?.revision === entry.revision ? 1 : 0, entry);
    this.#entries.set(entry.key, entries);
  }
}

function countUpTo(entries: readonly Entry[], revision: number): number {
  let [low, high] = [0, entries.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((entries[middle] as Entry).revision <= revision) low = middle + 1;
    else high = middle;
  }
  return low;
}
