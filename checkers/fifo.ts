// First in, first out, decided by the linearizability checker. What has no answer makes that hard:
// an enqueue that may have happened, a dequeue that may have taken something. For a queue that is
// empty in the end most of it follows from the rest:
//
//   enqueue 1 ok, enqueue 2 ok, enqueue 3 info, dequeue info, dequeue ok 2, dequeue ok null
//
// 3 never came out, so it may as well never have been put in. 1 never came out, so the dequeue
// without an answer took it. Where there are two such elements it may be open which dequeue took
// which. Then the plainest way is tried, which shows that a history is right; then one that allows
// more than is possible, which shows that it is wrong; and only then every way.

import { canonicalJson } from '../src/base/json.ts';
import type { History, Op } from '../src/history/types.ts';
import type { Checker } from './checker.ts';
import { independentKeys } from './independent.ts';
import { linearizable } from './linearizable/checker.ts';
import { fifoQueue } from './linearizable/models/queue.ts';

const judge = linearizable({ model: fifoQueue(), allowEmpty: true });

/**
 * Checks that each key is a linearizable FIFO queue.
 *
 * Operations: `enqueue` takes a unique element; `dequeue` returns an element, or null if the queue
 * is empty. Finds `nonlinearizable`. Statistics: those of the linearizability checker.
 */
export const fifoChecker: Checker = independentKeys({
  name: judge.name,
  needsCompleteRun: false,
  promise: judge.promise,
  async check(history, budget) {
    const queue = readQueue(history);
    if (queue === null) return judge.check(history, budget);
    const plain = await judge.check(settled(queue, 'in-order'), budget);
    if (queue.missing.length < 2 || plain.verdict === 'valid') return plain;
    const loose = await judge.check(settled(queue, 'loose'), budget);
    return loose.verdict === 'invalid' ? loose : judge.check(history, budget);
  },
});

interface Operation {
  readonly invoked: Op;
  /** Null where nobody knows what came of it. */
  readonly completed: Op | null;
}

interface Queue {
  readonly history: History;
  /** Operations without an answer, in the order of their invocations. */
  readonly enqueues: readonly Operation[];
  readonly dequeues: readonly Operation[];
  /** Enqueues that succeeded, of elements that never came out; in order likewise. */
  readonly missing: readonly (Operation & { readonly completed: Op })[];
  /** By element: the end of the dequeue that returned it. */
  readonly returned: ReadonlyMap<string, Op>;
}

/** Null where an element that is missing may still be in the queue. */
function readQueue(history: History): Queue | null {
  const operations = operationsOf(history);
  const returned = new Map<string, Op>();
  let emptyAt = -1;
  for (const { invoked, completed } of operations) {
    if (invoked.f !== 'dequeue' || completed?.type !== 'ok') continue;
    const { value = null } = completed;
    if (value === null) emptyAt = Math.max(emptyAt, invoked.index);
    else returned.set(canonicalJson(value), completed);
  }
  const missing = operations.flatMap(({ invoked, completed }) =>
    invoked.f === 'enqueue' &&
    completed?.type === 'ok' &&
    !returned.has(canonicalJson(invoked.value ?? null))
      ? [{ invoked, completed }]
      : [],
  );
  if (missing.some(({ completed }) => completed.index > emptyAt)) return null;
  const open = operations.filter(({ completed }) => completed === null);
  const [enqueues, dequeues] = ['enqueue', 'dequeue'].map((f) =>
    open.filter(({ invoked }) => invoked.f === f),
  ) as [Operation[], Operation[]];
  return { history, enqueues, dequeues, missing, returned };
}

function operationsOf(history: History): readonly Operation[] {
  const ends = new Map<Op, Op>();
  const open = new Map<Op['process'], Op>();
  for (const op of history) {
    const invoked = open.get(op.process);
    if (op.type === 'invoke') open.set(op.process, op);
    else if (invoked !== undefined && op.type !== 'info') ends.set(invoked, op);
  }
  return history
    .filter(({ type }) => type === 'invoke')
    .map((invoked) => ({ invoked, completed: ends.get(invoked) ?? null }));
}

interface Placed {
  /** Position among the events of the history. */
  readonly at: number;
  readonly op: Op;
}

/**
 * The same history with an end for everything. What is given one has a process of its own, which
 * has nothing else to do until then.
 */
function settled(queue: Queue, how: 'in-order' | 'loose'): History {
  const { history, enqueues, dequeues, missing, returned } = queue;
  const undecided = new Set([...enqueues, ...dequeues].map(({ invoked }) => invoked));
  const placed: Placed[] = history
    .filter((op) => op.type !== 'info' && !undecided.has(op))
    .map((op) => ({ at: op.index, op }));
  for (const { invoked } of enqueues) {
    const seen = returned.get(canonicalJson(invoked.value ?? null));
    if (seen === undefined) continue;
    // An element can come out before it is put in, if the queue is broken.
    const over = seen.index < invoked.index ? invoked : seen;
    const begin: Op = { ...invoked, process: -1 - placed.length };
    const end: Op = { ...begin, type: 'ok', time: over.time };
    placed.push({ at: invoked.index, op: begin }, { at: over.index, op: end });
  }
  const last = history.at(-1)?.time ?? 0;
  for (const [turn, { invoked }] of missing.entries()) {
    const isBefore = ({ completed }: { readonly completed: Op }) => completed.index < invoked.index;
    const taker = dequeues[how === 'in-order' ? turn : missing.filter(isBefore).length]?.invoked;
    if (taker === undefined) continue;
    const begin: Op = { ...taker, process: -1 - placed.length };
    const end: Op = { ...begin, type: 'ok', time: last, value: invoked.value ?? null };
    placed.push({ at: taker.index, op: begin }, { at: Number.POSITIVE_INFINITY, op: end });
  }
  return placed.sort((a, b) => (a.at === b.at ? 0 : a.at - b.at)).map(({ op }) => op);
}
