// Histories of one register with concurrent clients, timeouts and refusals, and planted anomalies.

import type { Hypothesis } from '../../../../checkers/diagnosis/hypotheses.ts';
import type { Json } from '../../../../src/base/json.ts';
import { createRandom } from '../../../../src/base/random.ts';
import type { Op } from '../../../../src/history/types.ts';

export interface Planting {
  readonly seed: number;
  /** One after the other, with correct operations between them. */
  readonly anomalies: readonly Hypothesis[];
  /** Whether every node is read after an anomaly. Otherwise the next write may erase its traces. */
  readonly isObserved: boolean;
  /** The number of distinct values. Default: all are unique. */
  readonly values?: number;
}

interface Request {
  readonly f: 'read' | 'write' | 'cas';
  readonly value?: Json;
  readonly type?: Op['type'];
  /** The result of a read, in place of the state. */
  readonly result?: Json;
}

const CLIENTS = 6;
const NODES = 3;

export function plantedHistory({ seed, anomalies, isObserved, values }: Planting): Op[] {
  const random = createRandom(seed);
  const history: Op[] = [];
  const running = new Map<number, Generator<void>>();
  /** While `isSplit`, the first node uses the second copy. */
  const copies: Json[] = [null, null];
  let isSplit = false;
  let written = 0;
  const fresh = (): number => (values === undefined ? ++written : random.int(values));

  function* perform(process: number, request: Request): Generator<void> {
    const { f, value = null } = request;
    const record = (event: Pick<Op, 'type' | 'value' | 'error'>): void => {
      const [index, node] = [history.length, `n${(process % NODES) + 1}`];
      history.push({ index, time: index * 1e6, process, node, f, key: 'k', ...event });
    };
    yield record({ type: 'invoke', value });
    const copy = isSplit && process % NODES === 0 ? 1 : 0;
    const state = copies[copy] as Json;
    const [from, to] = f === 'cas' ? (value as Json[]) : [state, value];
    const type = request.type ?? (random.chance(1, 10) ? random.pick(['info', 'fail']) : 'ok');
    const arrives = request.type || type === 'ok' || (type === 'info' && random.chance(1, 2));
    if (f !== 'read' && from === state && arrives) copies[copy] = to as Json;
    yield;
    if (type === 'ok' && from !== state)
      record({ type: 'fail', value, error: { code: 'precondition-failed', text: '' } });
    else if (type === 'fail') record({ type, value, error: { code: 'unavailable', text: '' } });
    else if (type !== 'ok' || f !== 'read') record({ type, value });
    else record({ type, value: request.result === undefined ? state : request.result });
  }
  const advance = (process: number): void => {
    if (running.get(process)?.next().done) running.delete(process);
  };
  /** Starts these requests on random clients, and leaves the last ones outstanding. */
  const load = (count: number, request: () => Request): void => {
    for (let begun = 0; begun < count;) {
      const process = random.int(CLIENTS);
      if (!running.has(process) && ++begun) running.set(process, perform(process, request()));
      advance(process);
    }
  };
  const complete = (request: Request, process: number = random.int(CLIENTS)): void => {
    while (running.has(process)) advance(random.int(CLIENTS));
    running.set(process, perform(process, { type: 'ok', ...request }));
    while (running.has(process)) advance(random.int(CLIENTS));
  };
  const mixed = (): Request => {
    const f = random.pick(['read', 'read', 'write', 'write', 'cas'] as const);
    if (f === 'read') return { f };
    return { f, value: f === 'write' ? fresh() : [copies[0] as Json, fresh()] };
  };
  const write = (type: Op['type'] = 'ok'): number => {
    const value = fresh();
    complete({ f: 'write', value, type });
    return value;
  };
  const overwrite = (): void => {
    for (let left = 1 + random.int(4); left > 0; left--) write();
    if (random.chance(1, 2)) complete({ f: 'read' });
  };
  const plant: Partial<Record<Hypothesis, () => void>> = {
    'stale-read'() {
      const result = copies[0] as Json;
      overwrite();
      complete({ f: 'read', result });
    },
    'lost-write'() {
      const survivor = random.chance(1, 4) ? null : (copies[0] as Json);
      overwrite();
      copies[0] = survivor;
    },
    'write-applied-twice'() {
      const value = write('info');
      complete({ f: 'read' });
      overwrite();
      copies[0] = value;
    },
    'refused-write-applied': () => write('fail'),
    'diverged-nodes'() {
      [isSplit, copies[1]] = [true, copies[0] as Json];
      load(isObserved ? 200 : 40, mixed);
      isSplit = false;
    },
  };
  for (const anomaly of anomalies) {
    load(40, mixed);
    plant[anomaly]?.();
    for (let node = 0; isObserved && node < NODES; node++) complete({ f: 'read' }, node);
  }
  load(30, mixed);
  while (running.size > 0) advance(random.int(CLIENTS));
  return history;
}
