// Long histories of a strictly serializable database, with failed and indeterminate transactions,
// into which anomalies are planted.

import type { Json } from '../../../src/base/json.ts';
import { createRandom } from '../../../src/base/random.ts';
import type { History, Op } from '../../../src/history/types.ts';
import type { ObjectKind } from './small-history.ts';

export const PLANTED = [
  'stale-read',
  'fractured-read',
  'stale-snapshot',
  'lost-update',
  'aborted-read',
  'write-skew',
  'circular-flow',
] as const;

export interface LongHistory {
  readonly kind: ObjectKind;
  readonly transactions: number;
  readonly anomaly?: (typeof PLANTED)[number];
  /** Whether to plant the anomaly before the transaction with this number. */
  readonly isPlantedAt?: (transaction: number) => boolean;
  readonly seed?: number;
}

type MicroOp = readonly [name: string, key: number, value: Json];

const CLIENTS = 10;
const ACTIVE_KEYS = 20;
const WRITES_PER_KEY = 32;

export function longHistory(plan: LongHistory): History {
  const random = createRandom(plan.seed ?? 1);
  const isList = plan.kind === 'list-append';
  const history: Op[] = [];
  const keys = Array.from({ length: ACTIVE_KEYS }, (_, key) => key);
  const states: Json[][] = keys.map(() => [null]);
  const written: number[] = [];
  let nextProcess = CLIENTS + 2;
  const record = (type: Op['type'], process: number, mops: readonly MicroOp[]) => {
    const value = mops.map(([f, key, v]) => [f, key, f === 'r' && type !== 'ok' ? null : v]);
    history.push({ index: history.length, time: history.length, type, process, f: 'txn', value });
  };
  const read = (key: number, version = -1): MicroOp => ['r', key, states[key]!.at(version) ?? null];
  const write = (key: number): MicroOp => {
    written[key] = (written[key] ?? 0) + 1;
    return [isList ? 'append' : 'w', key, written[key]];
  };
  const after = ([, key, value]: MicroOp): Json =>
    isList ? [...((read(key)[2] ?? []) as Json[]), value] : value;
  const apply = (mops: readonly MicroOp[]) => {
    const touched = new Set<number>();
    return mops.map((mop) => {
      if (mop[0] === 'r') return read(mop[1]);
      const state = after(mop);
      if (touched.has(mop[1])) states[mop[1]]!.pop();
      touched.add(mop[1]);
      states[mop[1]]!.push(state);
      return mop;
    });
  };
  const together = (...txns: MicroOp[][]) => {
    for (const [i, mops] of txns.entries()) record('invoke', CLIENTS + i, mops);
    for (const [i, mops] of txns.entries()) record('ok', CLIENTS + i, mops);
    for (const mops of txns) apply(mops);
  };
  const plant = (x: number, y: number) => {
    together([write(x), write(y)]);
    const [toX, toY] = [write(x), write(y)];
    const old = read(random.int(1 + (states.length >> 3)), 1);
    switch (plan.anomaly) {
      case 'stale-read':
        return together([old]);
      case 'stale-snapshot':
        return together([old, ...keys.slice(1, 5).map((key) => read(key))]);
      case 'fractured-read':
        together([toX, toY]);
        return together([read(x), read(y, -2)]);
      case 'lost-update':
        return together([read(x), toX], [read(x), write(x)]);
      case 'write-skew':
        return together([read(x), toY], [read(y), toX]);
      case 'circular-flow':
        return together([toX, ['r', y, after(toY)]], [toY, ['r', x, after(toX)]]);
      default:
        record('invoke', CLIENTS, [toX]);
        record('fail', CLIENTS, [toX]);
        return together([['r', x, after(toX)]]);
    }
  };
  const draw = (): MicroOp => {
    const slot = random.int(ACTIVE_KEYS);
    if ((written[keys[slot]!] ?? 0) >= WRITES_PER_KEY) keys[slot] = states.push([null]) - 1;
    return random.chance(1, 2) ? read(keys[slot]!) : write(keys[slot]!);
  };
  let begun = 0;
  function* client(first: number): Generator<void> {
    for (let process = first; begun < plan.transactions;) {
      begun += 1;
      if (plan.isPlantedAt?.(begun) === true) plant(keys[0]!, keys[1]!);
      const request = Array.from({ length: 1 + random.int(6) }, draw);
      yield record('invoke', process, request);
      const type = random.chance(19, 20) ? 'ok' : random.chance(1, 5) ? 'info' : 'fail';
      const takesEffect = type === 'ok' || (type === 'info' && random.chance(1, 2));
      const result = takesEffect ? apply(request) : request;
      yield;
      yield record(type, process, result);
      if (type === 'info') process = nextProcess++;
    }
  }
  const clients = Array.from({ length: CLIENTS }, (_, process) => client(process));
  while (clients.length > 0) {
    const turn = random.int(clients.length);
    if (clients[turn]!.next().done === true) clients.splice(turn, 1);
  }
  return history;
}
