// How clients speak with nodes of Maelstrom's protocol, workload by workload. Keys are numbers
// there, and a message has no more in it than the protocol names.

import type { Append, Read, Write } from '../../workloads/client-parts.ts';
import type { WorkloadClients } from '../../workloads/client-types.ts';
import type { Json } from '../base/json.ts';
import { clip } from '../base/text.ts';
import type { ClientLinks } from '../config/definition.ts';
import type { Body } from '../node/types.ts';
import { fail } from '../system/outcome.ts';
import { refusalOf } from './own-links.ts';

/** By Maelstrom's name what a workload is called here. */
export const workloadsByName = {
  echo: 'echo',
  'unique-ids': 'unique-ids',
  broadcast: 'broadcast',
  'g-set': 'g-set',
  'g-counter': 'g-counter',
  'pn-counter': 'pn-counter',
  kafka: 'kafka',
  'lin-kv': 'register',
  'txn-list-append': 'list-append',
  'txn-rw-register': 'rw-register',
} as const;

export const maelstromWorkloads = Object.values(workloadsByName);

const SHOWN_LENGTH = 200;

/** Asks for something, and takes one field of the answer. */
type Take = <T>(body: Body, field: string, fits: (value: unknown) => boolean) => Promise<T>;

export function maelstromClient(links: Pick<ClientLinks, 'request' | 'run'>) {
  /** Makes the run `unknown`: the checkers cannot see what is wrong with such a reply. */
  const reportViolation = (reply: Json, expected: string): void =>
    links.run.misspoke(
      `a node replied with ${clip(JSON.stringify(reply), SHOWN_LENGTH)}; expected ${expected}`,
    );
  const request = async (body: Body): Promise<Body> => {
    const reply = await links.request(body);
    if (reply.type !== `${body.type}_ok`) reportViolation(reply, `${body.type}_ok`);
    return reply;
  };
  const take: Take = async <T>(body: Body, field: string, fits: (value: unknown) => boolean) => {
    const reply = await request(body);
    const value = reply[field];
    if (fits(value)) return value as T;
    const wanted = `${body.type}_ok with ${field}`;
    // Go encodes an empty map as null, which fails only that operation in Maelstrom.
    if (value !== null) reportViolation(reply, wanted);
    throw new Error(`the answer was ${JSON.stringify(reply)}; expected ${wanted}`);
  };
  const tell = async (body: Body): Promise<void> => void (await request(body));
  const readList = async (field: string) =>
    (await take<number[] | null>({ type: 'read' }, field, isListOrNull)) ?? [];
  const counter: WorkloadClients['g-counter'] = {
    add: (delta) => tell({ type: 'add', delta }),
    read: () => take({ type: 'read' }, 'value', isNumber),
  };
  /** Keys are numbers on the wire. */
  const transact = async <Part extends Read | Append | Write>(parts: readonly Part[]) => {
    const txn = parts.map(([f, key, value]): Json[] => [f, numberOf(key), value]);
    const done = await take<readonly Json[][]>({ type: 'txn', txn }, 'txn', isListOfLists);
    return done.map(([f = null, key, value = null]) => [f, `k${key}`, value]) as never;
  };
  return {
    echo: {
      async echo({ text }) {
        return { text: await take<string>({ type: 'echo', echo: text }, 'echo', isThere) };
      },
    },
    'unique-ids': { generate: () => take({ type: 'generate' }, 'id', isThere) },
    broadcast: {
      broadcast: (message) => tell({ type: 'broadcast', message }),
      read: () => readList('messages'),
    },
    'g-set': {
      add: (element) => tell({ type: 'add', element }),
      read: () => readList('value'),
    },
    'g-counter': counter,
    'pn-counter': counter,
    kafka: consumer(take, tell),
    register: {
      async read(key) {
        try {
          return await take<number>({ type: 'read', key: numberOf(key) }, 'value', isThere);
        } catch (error) {
          if (refusalOf(error) === 'keyDoesNotExist') return null;
          throw error;
        }
      },
      write: (key, value) => tell({ type: 'write', key: numberOf(key), value }),
      cas: (key, [from, to]) =>
        // The protocol has no way to ask for a key that is not there.
        from === null
          ? fail('not-offered', 'a compare-and-set needs a value')
          : tell({ type: 'cas', key: numberOf(key), from, to }),
    },
    'list-append': { txn: (parts) => transact(parts) },
    'rw-register': { txn: (parts) => transact(parts) },
  } satisfies Pick<WorkloadClients, (typeof maelstromWorkloads)[number] & keyof WorkloadClients>;
}

type Offsets = Record<string, number>;
type Polled = Record<string, [offset: number, message: number][] | null>;

/** It keeps where it is: the nodes know only what was committed. */
function consumer(take: Take, tell: (body: Body) => Promise<void>): WorkloadClients['kafka'] {
  /** By key: the next offset to poll. */
  let next: Offsets = {};
  /** Of the last poll, not committed yet. */
  let last: Offsets = {};
  return {
    send: (key, msg) => take({ type: 'send', key: wireKey(key), msg }, 'offset', isNumber),
    async assign({ keys, from }) {
      const asked = { type: 'list_committed_offsets', keys: keys.map(wireKey) };
      const committed = await take<Offsets>(asked, 'offsets', isObject);
      const places = keys.map((key) => [key, committed[wireKey(key)] ?? null] as const);
      next = Object.fromEntries(
        places.map(([key, offset]) => [key, from === 'start' || offset === null ? 0 : offset + 1]),
      );
      last = {};
      return Object.fromEntries(places);
    },
    async poll({ signal }) {
      if (Object.keys(last).length > 0)
        await tell({ type: 'commit_offsets', offsets: mapKeys(last, wireKey) });
      last = {};
      const asked = { type: 'poll', offsets: mapKeys(next, wireKey) };
      const polled = await take<Polled>(asked, 'msgs', isObject);
      const msgs = Object.fromEntries(
        Object.entries(polled).map(([key, messages]) => [`k${key}`, messages ?? []]),
      );
      // What comes too late is not told either, and has to come once more.
      if (signal.aborted) return msgs;
      for (const [key, messages] of Object.entries(msgs)) {
        const end = messages.at(-1)?.[0];
        if (end === undefined) continue;
        last[key] = end;
        next[key] = end + 1;
      }
      return msgs;
    },
  };
}

/** Maelstrom's Kafka keys are numbers in strings: `k12` is `"12"`. */
function wireKey(key: string): string {
  return String(numberOf(key));
}

function mapKeys<T>(values: Record<string, T>, rename: (key: string) => string): Record<string, T> {
  return Object.fromEntries(Object.entries(values).map(([key, value]) => [rename(key), value]));
}

/** `k12` is 12. */
function numberOf(key: string): number {
  return Number(key.slice(1));
}

const isNumber = (value: unknown): boolean => typeof value === 'number';
const isList = (value: unknown): boolean => Array.isArray(value);
const isListOfLists = (value: unknown): boolean => Array.isArray(value) && value.every(isList);
/** Go encodes a nil slice as null, and Maelstrom accepts that for a list. */
const isListOrNull = (value: unknown): boolean => value === null || isList(value);
const isObject = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isThere = (value: unknown): boolean => value !== undefined;
