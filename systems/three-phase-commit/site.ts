// What one node has to do with transactions that others lead: it votes, holds their locks, and
// moves from state to state as it is asked to. All of it is in a journal; who is told anything
// waits until the disk has it.

import { extended, type Json, type JsonObject } from '../../src/base/json.ts';
import type { Body, NodeEnv, NodeId } from '../../src/node/types.ts';
import { Journal } from '../wire/journal.ts';
import { isDecision, mayMove, type State, type Word } from './states.ts';

/** A transaction as its sites know it. */
export type Transaction = {
  /** Given by its coordinator, and never again. */
  readonly name: string;
  /** The coordinator, then those that take over from it, in this order. */
  readonly sites: readonly NodeId[];
  /** What it leaves at its participants; null: nothing, it only reads. */
  readonly id: Json;
  /** Those of its participants that are here. */
  readonly participants: readonly string[];
};

export interface Entry extends Transaction, Word {
  state: State;
  /** When that was last changed; monotonic milliseconds. */
  since: number;
}

type Move = { readonly name: string; readonly state: State };
type JournalRecord = Move | (Move & Transaction);

export interface SiteChange {
  readonly entry: Readonly<Entry>;
  /** The one that it came to. */
  readonly state: State;
}

/** What invariants look at. */
export interface SiteState {
  readonly entries: ReadonlyMap<string, Readonly<Entry>>;
  /** In the order in which they happened. */
  readonly changes: readonly SiteChange[];
}

export class Site implements SiteState {
  readonly #env: NodeEnv;
  readonly #journal: Journal<JournalRecord>;
  readonly #locks = new Map<string, Entry>();
  /** The ids that transactions have left, by participant. */
  readonly #ids = new Map<string, readonly string[]>();
  /** What became of each id, by participant. */
  readonly #decisions = new Map<string, Map<string, string>>();
  readonly entries = new Map<string, Entry>();
  /** Those that are not decided. */
  readonly open = new Set<Entry>();
  readonly changes: SiteChange[] = [];

  constructor(env: NodeEnv) {
    this.#env = env;
    this.#journal = new Journal(env.storage, 'transactions.journal');
  }

  load(): void {
    const { records, torn } = this.#journal.load();
    if (torn) this.#journal.rewrite(records);
    for (const record of records) {
      if ('sites' in record) this.#begin(record, record.state, true);
      else this.#move(this.entries.get(record.name) as Entry, record.state);
    }
    if (!this.#env.bugs.has('presumed-abort')) return;
    for (const { name } of [...this.open]) this.move(name, 'aborted');
  }

  /** Votes yes where nobody has a lock on what is touched: nobody ever waits for one. */
  vote({ name, sites, id = null, participants }: Body): Word {
    const known = this.entries.get(String(name));
    if (known !== undefined) return known;
    const mine = (participants as { readonly [node: NodeId]: readonly string[] })[this.#env.id];
    const isFree = mine?.every((participant) => !this.#locks.has(participant)) === true;
    if (!isFree) return this.#refuse(String(name));
    const transaction = { name: String(name), sites: sites as NodeId[], id, participants: mine };
    this.#journal.append([{ ...transaction, state: 'uncertain' }]);
    return this.#begin(transaction, 'uncertain', false);
  }

  /** Moves to this state where it may, and says where it is then. */
  move(name: string, state: State | null): Word {
    const entry = this.entries.get(name);
    // Who has not voted yes can refuse to, and must from then on.
    if (entry === undefined) return this.#refuse(name);
    if (state !== null && mayMove(entry.state, state) && entry.state !== state) {
      this.#journal.append([{ name, state }]);
      this.#move(entry, state);
    }
    return entry;
  }

  /** What a transaction finds at its participants here, whose locks it has. */
  valuesFor(name: string): JsonObject {
    const { participants = [] } = this.entries.get(name) ?? {};
    return Object.fromEntries(participants.map((one) => [one, this.ids(one)]));
  }

  /** The ids that were left at a participant. */
  ids(participant: string): readonly string[] {
    return this.#ids.get(participant) ?? [];
  }

  /** What became of the transactions that were to leave their id there, as far as is known. */
  decisions(participant: string): JsonObject {
    return Object.fromEntries(this.#decisions.get(participant) ?? []);
  }

  #refuse(name: string): Word {
    const nothing = { name, sites: [], id: null, participants: [] };
    this.#journal.append([{ ...nothing, state: 'aborted' }]);
    return this.#begin(nothing, 'aborted', false);
  }

  #begin(transaction: Transaction, state: State, wasAway: boolean): Entry {
    const entry: Entry = extended(transaction, { state, wasAway, since: 0, site: this.#env.id });
    this.entries.set(entry.name, entry);
    for (const participant of entry.participants) this.#locks.set(participant, entry);
    this.open.add(entry);
    this.#move(entry, state);
    return entry;
  }

  #move(entry: Entry, state: State): void {
    const { id, participants } = entry;
    entry.state = state;
    entry.since = this.#env.clock.monotonic();
    this.changes.push({ entry, state });
    if (isDecision(state)) this.open.delete(entry);
    for (const participant of participants) {
      if (isDecision(state)) this.#locks.delete(participant);
      if (id !== null) this.#note(participant, String(id), state);
    }
  }

  #note(participant: string, id: string, state: State): void {
    if (state === 'committed') this.#ids.set(participant, [...this.ids(participant), id]);
    const decisions = this.#decisions.get(participant) ?? new Map<string, string>();
    this.#decisions.set(participant, decisions);
    // A client tries again under the same id: it is committed as soon as one attempt is.
    if (decisions.get(id) === 'committed') return;
    decisions.set(id, isDecision(state) ? state : 'in-doubt');
  }
}
