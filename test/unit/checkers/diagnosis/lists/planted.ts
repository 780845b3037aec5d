// Generates histories of a strictly serializable store on three nodes, with concurrent clients,
// timeouts and refusals. Each planted anomaly occurs once, on key 0.

import type { Hypothesis } from '../../../../../checkers/diagnosis/hypotheses.ts';
import type { Json } from '../../../../../src/base/json.ts';
import { createRandom } from '../../../../../src/base/random.ts';
import type { Op, OpType } from '../../../../../src/history/types.ts';

const NODES = ['n1', 'n2', 'n3'];
const KEYS = [0, 1, 2];
const CLIENTS = 6;
const STEPS = 600;

type MicroOp = [name: 'r' | 'append', key: number, value: Json];
/** An entry of the log. One that has a node exists only there. */
type Entry = { key: number; value: Json; node?: string };
type Result = { type: OpType; value: MicroOp[] };
type Client = { process: number; node: string; request?: MicroOp[]; result?: Result };

export function plantedHistory(
  seed: number,
  planted: readonly Hypothesis[],
  sizeMax: number,
  /** A node on which every read-only transaction may be stale. */
  laggingNode?: string,
): Op[] {
  const random = createRandom(seed);
  const due = new Map(planted.map((name) => [name, STEPS / 4 + random.fork(name).int(STEPS / 2)]));
  const history: Op[] = [];
  /** The appends of each committed transaction. */
  const log: Entry[][] = [];
  let step = 0;
  let fresh = 0;

  const isDue = (name: Hypothesis): boolean =>
    step >= (due.get(name) ?? Infinity) && due.delete(name);

  function record({ process, node }: Client, { type, value }: Result): void {
    history.push({
      index: history.length,
      time: history.length,
      type,
      process,
      f: 'txn',
      value,
      node,
    });
  }

  function execute(request: MicroOp[], node: string): Result {
    const isReadOnly = request.every(([name]) => name === 'r');
    const uses = (name: string): boolean => request.some((mop) => mop[0] === name && mop[1] === 0);
    const once =
      isReadOnly && uses('r') && isDue('stale-read') ? 1 + random.fork('lag').int(20) : 0;
    const lag = isReadOnly && node === laggingNode && step < STEPS ? random.int(8) : once;
    const snapshot = log.slice(0, Math.max(0, log.length - lag)).flat();
    const own: Entry[] = [];
    const value = request.map(([name, key, element]): MicroOp => {
      if (name === 'append') own.push({ key, value: element });
      const visible = [...snapshot, ...own].filter(
        (one) => one.key === key && (one.node ?? node) === node,
      );
      return [name, key, name === 'append' ? element : visible.map((one) => one.value)];
    });
    const plants = (name: Hypothesis): boolean => uses('append') && isDue(name);
    if (plants('lost-write')) return { type: 'ok', value };
    if (plants('diverged-nodes')) log.push(own.map((one) => ({ ...one, node })));
    else if (plants('write-applied-twice')) log.push([...own, ...own]);
    else log.push(own);
    return log.at(-1) === own && plants('refused-write-applied')
      ? { type: 'fail', value: request }
      : { type: 'ok', value };
  }

  function respond(request: MicroOp[], node: string): Result {
    if (random.chance(1, 10)) return { type: random.pick(['fail', 'info']), value: request };
    const result = execute(request, node);
    return random.chance(1, 20) ? { type: 'info', value: request } : result;
  }

  function advance(client: Client): Client {
    const { process, node, request, result } = client;
    if (result !== undefined) {
      record(client, result);
      return { process: result.type === 'info' ? process + CLIENTS : process, node };
    }
    if (request !== undefined) return { ...client, result: respond(request, node) };
    const value = Array.from(
      { length: 1 + random.int(sizeMax) },
      (): MicroOp =>
        random.chance(1, 2)
          ? ['r', random.pick(KEYS), null]
          : ['append', random.pick(KEYS), ++fresh],
    );
    record(client, { type: 'invoke', value });
    return { ...client, request: value };
  }

  const clients = Array.from(
    { length: CLIENTS },
    (_, process): Client => ({ process, node: NODES[process % NODES.length]! }),
  );
  for (; step < STEPS; step++) {
    const chosen = random.int(CLIENTS);
    clients[chosen] = advance(clients[chosen]!);
  }
  for (const node of random.shuffle(NODES)) {
    for (const key of KEYS) {
      const reader = { process: STEPS * CLIENTS, node };
      record(reader, { type: 'invoke', value: [['r', key, null]] });
      record(reader, execute([['r', key, null]], node));
    }
  }
  return history;
}
