// Generates histories of a store with one shard for each key, and records which transactions it
// committed only in part. The tests compare the diagnosis with that record.

import type { Json } from '../../../../../src/base/json.ts';
import { createRandom } from '../../../../../src/base/random.ts';
import type { Op, OpType } from '../../../../../src/history/types.ts';

const NODES = ['n1', 'n2', 'n3'];
const KEYS = [0, 1, 2, 3];
const CLIENTS = 4;

type MicroOp = [name: 'r' | 'append', key: number, value: Json];
type Result = { type: OpType; value: MicroOp[] };
type Client = { process: number; request?: MicroOp[]; index?: number; result?: Result };

export interface Bugs {
  /** The outcome that the client gets of a transaction whose appends to one key are dropped. */
  readonly partial?: OpType;
  /** Whether some reads get an old state of one key, and the current state of the others. */
  readonly fractures?: boolean;
  /** Whether some acknowledged transactions are dropped as a whole. */
  readonly losses?: boolean;
}

export interface Generated {
  readonly history: readonly Op[];
  /** The index of each transaction that was committed in part, with the key that it lacks. */
  readonly partial: ReadonlyMap<number, number>;
}

/** No transaction reads more than one key, unless it is fractured. */
export function shardedHistory(seed: number, bugs: Bugs, steps: number = 300): Generated {
  const random = createRandom(seed);
  const lists = KEYS.map((): Json[] => []);
  const history: Op[] = [];
  const partial = new Map<number, number>();
  let fresh = 0;

  function record(process: number, { type, value }: Result): number {
    const index = history.length;
    const node = NODES[process % NODES.length]!;
    return history.push({ index, time: index, type, process, f: 'txn', value, node }) - 1;
  }

  function request(): MicroOp[] {
    const keys = random.shuffle(KEYS).slice(0, 1 + random.int(3));
    if (random.chance(1, 2)) return keys.map((key) => ['append', key, ++fresh]);
    return keys.slice(0, bugs.fractures ? 3 : 1).map((key) => ['r', key, null]);
  }

  function read(mops: MicroOp[], mayFracture: boolean): Result {
    const lag = mayFracture && mops.length > 1 && random.chance(1, 4) ? 1 + random.int(3) : 0;
    const value = mops.map(([, key], at): MicroOp => {
      const list = lists[key]!;
      return ['r', key, list.slice(0, Math.max(0, list.length - (at === 0 ? lag : 0)))];
    });
    return { type: 'ok', value };
  }

  function readAll(process: number): void {
    for (const key of KEYS) {
      const value: MicroOp[] = [['r', key, null]];
      record(process, { type: 'invoke', value });
      record(process, read(value, false));
    }
  }

  function write(value: MicroOp[], index: number): Result {
    if (random.chance(1, 10)) return { type: random.pick(['fail', 'info']), value };
    if (bugs.losses && random.chance(1, 15)) return { type: 'ok', value };
    const type = value.length > 1 && random.chance(1, 15) ? bugs.partial : undefined;
    if (type !== undefined) partial.set(index, value[0]![1]);
    for (const [, key, element] of value.slice(type === undefined ? 0 : 1))
      lists[key]!.push(element);
    return { type: type ?? (random.chance(1, 10) ? 'info' : 'ok'), value };
  }

  function advance({ process, request: mops, index = 0, result }: Client): Client {
    if (result !== undefined) {
      record(process, result);
      return { process: result.type === 'info' ? process + CLIENTS : process };
    }
    if (mops === undefined) {
      const value = request();
      return { process, request: value, index: record(process, { type: 'invoke', value }) };
    }
    const isRead = mops[0]![0] === 'r';
    return { process, result: isRead ? read(mops, bugs.fractures === true) : write(mops, index) };
  }

  const clients = Array.from({ length: CLIENTS }, (_, process): Client => ({ process }));
  for (let step = 0; step < steps; step++) {
    const chosen = random.int(CLIENTS);
    clients[chosen] = advance(clients[chosen]!);
  }
  for (let client of clients) while (client.request ?? client.result) client = advance(client);
  const last = CLIENTS * steps * NODES.length;
  // A transaction without an acknowledgement counts as committed only once a part of it was read.
  readAll(last + 9);
  // One more append to each key then shows that no earlier one is merely late.
  for (const key of KEYS) {
    const value: MicroOp[] = [['append', key, ++fresh]];
    lists[key]!.push(fresh);
    for (const type of ['invoke', 'ok'] as const) record(last + 1 + key, { type, value });
  }
  for (const [at] of NODES.entries()) readAll(last + 10 + at);
  return { history, partial };
}
