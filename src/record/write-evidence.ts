// Decides from the recording and the replays whether a database write belongs to a read route.

import type { RowChange } from '../clients/changes/types.ts';
import { tableOf } from './actions/call.ts';
import type { DraftRoute } from './actions/index.ts';
import { nearbyWritesOf } from './actions/writing-reads.ts';
import type { SeenWrite } from './exchange.ts';

/** The effect of an action's last step. */
export interface Observation {
  readonly writes: readonly SeenWrite[];
  readonly change: 'none' | 'timestamps' | 'rows';
  /** The tables in which timestamps advanced. */
  readonly touched?: readonly string[];
  /** Absent if they could not be read. */
  readonly rows?: readonly RowChange[];
}

export class WriteEvidence {
  readonly #detached: ReadonlySet<string>;
  readonly #writes = new Map<DraftRoute, Map<string, SeenWrite>>();
  /** The statements that some route made while no other request was in progress. */
  readonly #attributed = new Set<string>();
  /** The statements with which the replay of a read only advanced timestamps. */
  readonly #harmless = new Set<string>();
  /** The statements that followed the responses of routes which continue in the background. */
  readonly #trailing = new Set<string>();
  /** For each read that changed rows in a replay, one of its statements. */
  readonly #proven = new Map<DraftRoute, SeenWrite>();

  constructor(routes: readonly DraftRoute[], detached: ReadonlySet<string>) {
    this.#detached = detached;
    for (const route of routes) this.#note(route, route.writes);
  }

  writesOf(route: DraftRoute): readonly SeenWrite[] {
    return [...(this.#writes.get(route)?.values() ?? [])];
  }

  add(route: DraftRoute, { writes: all, change, touched = [] }: Observation): void {
    const writes = all.filter(({ isOutside }) => !isOutside);
    if (!route.isRead) return void this.#addOfWrite(route, writes);
    const own = writes.filter(({ key }) => this.#writes.get(route)?.has(key));
    this.#note(route, own);
    for (const table of touched.map(tableOf)) {
      // Of two statements on one table, one may merely have found nothing to change.
      const [only, ...others] = writes.filter(({ name }) => tableOf(name) === table);
      if (only !== undefined && others.length === 0) this.#harmless.add(only.key);
    }
    if (change === 'rows' && own[0] !== undefined) this.#proven.set(route, own[0]);
  }

  /** A write of this read that is not explained by bookkeeping, a job or another request. */
  unexplained(route: DraftRoute, writes = this.writesOf(route)): SeenWrite | undefined {
    const isExplained = ({ key, isSole }: SeenWrite): boolean =>
      this.#harmless.has(key) ||
      this.#detached.has(key) ||
      this.#trailing.has(key) ||
      (!isSole && this.#attributed.has(key));
    return this.#proven.get(route) ?? writes.find((write) => !isExplained(write));
  }

  isAttributed({ key }: SeenWrite): boolean {
    return this.#attributed.has(key);
  }

  isOfOther(route: DraftRoute, { key }: SeenWrite): boolean {
    return this.#attributed.has(key) && !this.#writes.get(route)?.get(key)?.isSole;
  }

  /** Tests do not wait for background work, so it overlaps their next request, whatever that is. */
  #addOfWrite(route: DraftRoute, writes: readonly SeenWrite[]): void {
    this.#note(route, writes);
    if (writes.every(({ isSole }) => isSole)) return;
    const isOfWriteRoute = (key: string): boolean =>
      [...this.#writes].some(([{ isRead }, known]) => !isRead && known.has(key));
    for (const key of new Set(nearbyWritesOf(route).map((write) => write.key)))
      if (isOfWriteRoute(key)) this.#trailing.add(key);
  }

  #note(route: DraftRoute, writes: readonly SeenWrite[]): void {
    const known = this.#writes.get(route) ?? new Map<string, SeenWrite>();
    this.#writes.set(route, known);
    for (const write of writes) {
      if (write.isSole) this.#attributed.add(write.key);
      if (write.isSole || !known.has(write.key)) known.set(write.key, write);
    }
  }
}
