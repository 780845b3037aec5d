// The services that nodes of Maelstrom's protocol can use: stores that keep what each is called
// after and nothing more, and a clock that never says the same twice. No fault reaches them.
// Counterpart: Maelstrom's services, by their documentation (doc/services.md).

import type { Json, JsonObject } from '../../base/json.ts';
import type { Random } from '../../base/random.ts';
import { MaelstromError } from '../../node/errors.ts';
import type { Body } from '../../node/types.ts';
import { comparableText, stringifyVerbatim } from './wire-numbers.ts';

/** Answers a request of `client`. Both bodies hold numbers in the form of `parseVerbatim`. */
export type Service = (client: string, body: Body) => Body;

/** By name. */
export function createServices(random: Random): ReadonlyMap<string, Service> {
  const linear = new Map<string, Json>();
  let timestamps = 0;
  return new Map<string, Service>([
    ['lin-kv', (_, body) => answer(linear, body)],
    ['seq-kv', sequential(random.fork('seq-kv'))],
    ['lww-kv', lastWriteWins(random.fork('lww-kv'))],
    [
      'lin-tso',
      (_, { type }) => (type === 'ts' ? { type: 'ts_ok', ts: timestamps++ } : unknown(type)),
    ],
  ]);
}

/** As much of a store as a request needs. */
interface Store {
  get(key: string): Json | undefined;
  set(key: string, value: Json): unknown;
}

function answer(store: Store, body: Body): Body {
  const { type, value = null, from = null, to = null } = body as Body & JsonObject;
  const key = comparableText(body['key'] ?? null);
  const held = store.get(key);
  switch (type) {
    case 'read':
      return held === undefined ? absent(key) : { type: 'read_ok', value: held };
    case 'write':
      store.set(key, value);
      return { type: 'write_ok' };
    case 'cas':
      if (held === undefined && body['create_if_not_exists'] !== true) return absent(key);
      if (held !== undefined && comparableText(held) !== comparableText(from)) {
        const text = `${key} holds ${stringifyVerbatim(held)}, not ${stringifyVerbatim(from)}`;
        return { type: 'error', code: MaelstromError.preconditionFailed, text };
      }
      store.set(key, to);
      return { type: 'cas_ok' };
    default:
      return unknown(type);
  }
}

function absent(key: string): Body {
  return { type: 'error', code: MaelstromError.keyDoesNotExist, text: `there is no key ${key}` };
}

function unknown(type: string): Body {
  const text = `this service knows no ${type}`;
  return { type: 'error', code: MaelstromError.notSupported, text };
}

/** Changes that a reader may lag behind. */
const LAG_MAX = 100;

interface Change {
  /** Counts the changes of all keys. */
  readonly number: number;
  readonly value: Json;
}

/**
 * Everybody sees all changes in one order, and never goes back in it; but who only reads may lag
 * behind.
 */
function sequential(random: Random): Service {
  const changes = new Map<string, Change[]>();
  /** By client: the latest change that it may have seen. */
  const seen = new Map<string, number>();
  let last = 0;
  return (client, body) => {
    const oldest = Math.max(seen.get(client) ?? 0, last - LAG_MAX);
    const place = body.type === 'read' ? oldest + random.int(last - oldest + 1) : last;
    const reply = answer(
      {
        get: (key) => changes.get(key)?.findLast(({ number }) => number <= place)?.value,
        set(key, value) {
          const kept = (changes.get(key) ?? []).slice(-LAG_MAX);
          changes.set(key, [...kept, { number: ++last, value }]);
        },
      },
      body,
    );
    seen.set(client, Math.max(place, body.type === 'read' ? 0 : last));
    return reply;
  };
}

const REPLICAS = 5;

interface Stamped {
  readonly stamp: number;
  readonly value: Json;
}

/** Replicas that any request may reach, and that tell each other the latest value now and then. */
function lastWriteWins(random: Random): Service {
  const replicas = Array.from({ length: REPLICAS }, () => new Map<string, Stamped>());
  let stamp = 0;
  return (_, body) => {
    const replica = random.pick(replicas);
    const reply = answer(
      {
        get: (key) => replica.get(key)?.value,
        set: (key, value) => replica.set(key, { stamp: ++stamp, value }),
      },
      body,
    );
    const other = random.pick(replicas);
    for (const [key, told] of random.pick(replicas)) {
      if (told.stamp > (other.get(key)?.stamp ?? 0)) other.set(key, told);
    }
    return reply;
  };
}
