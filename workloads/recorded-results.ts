// The shape of each result in a history file. These are wider than a workload's `fits`, because
// other tools write other values. Updates and transactions follow from the workload's contract.

import { isUpdate, type ResultContract, type ResultShape } from '../src/history/replies.ts';

type Shapes = Readonly<Record<string, ResultShape>>;

const REGISTER: Shapes = { read: 'value' };
const LIST: Shapes = { read: 'elements' };
const COUNTER: Shapes = { read: 'number' };
/** A grant without a token or a lease may be any acknowledgement. */
const LOCK: Shapes = { acquire: 'update', extend: 'update', await: 'update' };

/** A result that is not listed is an object or a list, whose fields its checker validates. */
const SHAPES: Readonly<Record<string, Shapes>> = {
  register: REGISTER,
  eventual: REGISTER,
  'bounded-staleness': REGISTER,
  caching: REGISTER,
  'causal-register': { ...REGISTER, 'read-init': 'value' },
  rebalancing: { ...REGISTER, join: 'any', leave: 'any' },
  'json-kv': { read: 'json' },
  set: { read: 'final-elements' },
  'set-full': LIST,
  'g-set': LIST,
  broadcast: LIST,
  append: LIST,
  'causal-reverse': LIST,
  counter: COUNTER,
  'g-counter': COUNTER,
  'pn-counter': COUNTER,
  queue: { dequeue: 'element' },
  'total-queue': { enqueue: 'message', dequeue: 'value', drain: 'batch' },
  'unique-ids': { generate: 'id' },
  echo: { echo: 'json' },
  lock: LOCK,
  lease: LOCK,
  semaphore: LOCK,
  'lock-queue': LOCK,
  'fenced-register': LOCK,
  balancing: { drain: 'any', restore: 'any' },
  kafka: { send: 'number' },
};

const WITHOUT_FINAL_READS: ReadonlySet<string> = new Set([
  ...['register', 'json-kv', 'append', 'counter', 'queue', 'unique-ids', 'echo', 'bank'],
  ...['list-append', 'rw-register', 'write-skew', 'long-fork', 'causal-reverse'],
]);

const COLLECTIONS: ReadonlySet<string> = new Set([
  'set',
  'set-full',
  'g-set',
  'broadcast',
  'total-queue',
]);

/**
 * Whether omitting results cannot cause a violation. Without the result of a drain its elements seem
 * lost, and without a grant its release seems wrong.
 */
export function canOmitResults(workload: string, areUpdates: boolean): boolean {
  return WITHOUT_FINAL_READS.has(workload) || (areUpdates && COLLECTIONS.has(workload));
}

/** By function. */
export function recordedShapes(
  workload: string,
  operations: ResultContract,
): ReadonlyMap<string, ResultShape> {
  const shapes = new Map(Object.entries(SHAPES[workload] ?? {}));
  for (const [f, operation] of Object.entries(operations)) {
    if (operation.repeats === 'steps') shapes.set(f, 'steps');
    else if (!shapes.has(f)) shapes.set(f, isUpdate(operation) ? 'update' : 'collection');
  }
  return shapes;
}
