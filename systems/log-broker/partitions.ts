// Logs of messages, each with an offset that is its own for good, and groups of consumers: how far
// each has come in which log, and who of its members goes through which.

import type { Json } from '../../src/base/json.ts';

export type Offsets = Readonly<Record<string, number>>;
/** By log: messages with their offsets, in order. */
export type Fetched = Readonly<
  Record<string, readonly (readonly [offset: number, message: Json])[]>
>;

type Log = {
  /** The offset of the first message that is still there. */
  readonly start: number;
  readonly messages: readonly Json[];
};

/** The same while it grows; a copy at each message would take as long as the log is. */
interface Growing {
  start: number;
  readonly messages: Json[];
}

/** A member chooses logs; the group gives each to one of those who chose it. */
type Group = {
  /** Grows whenever logs go to others. */
  readonly generation: number;
  /** By session the logs that a member has chosen. */
  readonly members: Readonly<Record<string, readonly string[]>>;
  /** By log the offset of the last message that is done with. */
  readonly committed: Offsets;
};

export type PartitionsState = {
  readonly logs: Readonly<Record<string, Log>>;
  readonly groups: Readonly<Record<string, Group>>;
};

const FETCHED_MAX = 50;
const NO_GROUP: Group = { generation: 0, members: {}, committed: {} };

export class Partitions {
  readonly #retained: number;
  readonly #bugs: ReadonlySet<string>;
  readonly #logs = new Map<string, Growing>();
  readonly #groups = new Map<string, Group>();

  /** Of each log the last `retained` messages stay, and those that some group has not done with. */
  constructor(retained: number, bugs: ReadonlySet<string>) {
    this.#retained = retained;
    this.#bugs = bugs;
  }

  get size(): number {
    return [...this.#logs.values()].reduce((sum, { messages }) => sum + messages.length, 0);
  }

  /** Returns the offset of the message. */
  append(name: string, message: Json): number {
    const log = this.#logs.get(name) ?? { start: 0, messages: [] };
    this.#logs.set(name, log);
    const offset = log.start + log.messages.length;
    log.messages.push(message);
    if (this.#bugs.has('early-retention')) this.#forget(name);
    return offset;
  }

  startOf(name: string): number {
    return this.#logs.get(name)?.start ?? 0;
  }

  /** What comes next from these offsets on; null where something there is gone. */
  fetch(from: Offsets): Fetched | null {
    const fetched = Object.entries(from).map(([name, offset]) => {
      const { start = 0, messages = [] } = this.#logs.get(name) ?? {};
      if (offset < start) return null;
      const next = messages.slice(offset - start, offset - start + FETCHED_MAX);
      return [name, next.map((message, place) => [offset + place, message] as const)] as const;
    });
    if (fetched.includes(null)) return null;
    return Object.fromEntries(fetched.flatMap((one) => (one?.[1].length ? [one] : [])));
  }

  committed(group: string, name: string): number | null {
    return this.#groups.get(group)?.committed[name] ?? null;
  }

  /** Where there are members they alone may, and only of the generation that they know. */
  commit(name: string, generation: number, offsets: Offsets): boolean {
    const group = this.#groups.get(name) ?? NO_GROUP;
    if (group.generation !== generation) return false;
    this.#groups.set(name, { ...group, committed: { ...group.committed, ...offsets } });
    for (const log of Object.keys(offsets)) this.#forget(log);
    return true;
  }

  /** Joins with these logs, or leaves with none. With what it has not had, a group is not done. */
  join(name: string, member: string, logs: readonly string[]): void {
    const group = this.#groups.get(name) ?? NO_GROUP;
    const { [member]: before = [], ...others } = group.members;
    if (before.length + logs.length === 0) return;
    const members = logs.length === 0 ? others : { ...others, [member]: logs };
    const begun = Object.fromEntries(logs.map((log) => [log, this.startOf(log) - 1]));
    const committed = { ...begun, ...group.committed };
    this.#groups.set(name, { members, committed, generation: group.generation + 1 });
  }

  leave(member: string): void {
    for (const name of this.#groups.keys()) this.join(name, member, []);
  }

  /** The generation, and where the member goes on in its logs; null where it is none. */
  membership(name: string, member: string): { generation: number; from: Offsets } | null {
    const { generation, members, committed } = this.#groups.get(name) ?? NO_GROUP;
    if (members[member] === undefined) return null;
    const all = [...new Set(Object.values(members).flat())].sort();
    const own = all.filter((log, place) => {
      const able = Object.keys(members).filter((one) => members[one]?.includes(log));
      return able[place % able.length] === member;
    });
    const step = this.#bugs.has('next-but-one') ? 2 : 1;
    const next = (log: string): number => (committed[log] ?? -1) + step;
    return { generation, from: Object.fromEntries(own.map((log) => [log, next(log)])) };
  }

  snapshot(): PartitionsState {
    const logs = [...this.#logs].map(([name, { start, messages }]) => {
      return [name, { start, messages: [...messages] }] as const;
    });
    return { logs: Object.fromEntries(logs), groups: Object.fromEntries(this.#groups) };
  }

  restore({ logs, groups }: PartitionsState): void {
    this.#logs.clear();
    this.#groups.clear();
    for (const [name, { start, messages }] of Object.entries(logs)) {
      const isMoved = this.#bugs.has('moving-offsets');
      this.#logs.set(name, { start: isMoved ? 0 : start, messages: [...messages] });
    }
    for (const [name, group] of Object.entries(groups)) this.#groups.set(name, group);
  }

  #forget(name: string): void {
    const log = this.#logs.get(name);
    if (log === undefined) return;
    const done = [...this.#groups.values()].flatMap(({ committed }) => committed[name] ?? []);
    const isEarly = this.#bugs.has('early-retention');
    const wanted = isEarly ? Number.POSITIVE_INFINITY : Math.min(...done) + 1;
    const spare = Math.min(wanted - log.start, log.messages.length - this.#retained);
    if (spare <= 0) return;
    log.messages.splice(0, spare);
    log.start += spare;
  }
}
