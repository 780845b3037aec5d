// Plants anomalies in valid histories. Each one is a violation in every order of the concurrent
// operations, so the expected verdict does not depend on a checker.

import { type Json, objectIn } from '../../src/base/json.ts';
import type { Op } from '../../src/history/types.ts';

/** A position in a history, and the edit that plants an anomaly there. */
type Site = readonly [index: number, plant: () => void];
export type Sites = (history: Op[]) => Iterable<Site>;

export const PLACEMENTS = ['early', 'late', 'many'] as const;
export type Placement = (typeof PLACEMENTS)[number];

/** `many` is one anomaly in every hundred operations. */
const EVENTS_PER_ANOMALY = 200;

export function withAnomalies(valid: readonly Op[], sites: Sites, placement: Placement): Op[] {
  const history = [...valid];
  const { length } = history;
  let next = { early: length * 0.02, late: length * 0.97, many: EVENTS_PER_ANOMALY }[placement];
  for (const [index, plant] of [...sites(history)]) {
    if (index < next) continue;
    plant();
    next += placement === 'many' ? EVENTS_PER_ANOMALY : Infinity;
  }
  return history;
}

/** A completion, with the index of its invocation. */
type Completion = Op & { readonly call: number };

function* completions(history: readonly Op[], type: Op['type'] = 'ok'): Generator<Completion> {
  const calls = new Map<Op['process'], number>();
  for (const op of history) {
    if (op.type === 'invoke') calls.set(op.process, op.index);
    if (op.type === type) yield { ...op, call: calls.get(op.process)! };
  }
}

function setResult(history: Op[], index: number, value: Json | undefined): void {
  history[index] = { ...history[index]!, type: 'ok', value: value ?? null };
}

function returning(history: Op[], { index }: Op, value: Json | undefined): Site {
  return [index, () => setResult(history, index, value)];
}

/** Completed operations by key. */
class Log {
  readonly #byKey = new Map<unknown, Completion[]>();

  add(key: unknown, op: Completion): void {
    if (this.#byKey.get(key)?.push(op) === undefined) this.#byKey.set(key, [op]);
  }

  /** The last one that completed before `op` began. */
  before(key: unknown, op: Completion | undefined): Completion | undefined {
    return op && this.#byKey.get(key)?.findLast(({ index }) => index < op.call);
  }
}

/** A read returns a value that was overwritten before the read began. */
export function* staleReads(history: Op[]): Iterable<Site> {
  const writes = new Log();
  for (const op of completions(history)) {
    const stale = writes.before(op.key, writes.before(op.key, op));
    if (op.f === 'write') writes.add(op.key, op);
    else if (stale !== undefined) yield returning(history, op, stale.value);
  }
}

/** The same, for the first read of a transaction on registers or lists. */
export function* staleTransactions(history: Op[]): Iterable<Site> {
  const writes = new Log();
  for (const op of completions(history)) {
    const steps = op.value as [string, number, Json][];
    const [[kind, key, seen], rest] = [steps[0]!, steps.slice(1)];
    const stale = writes.before(key, writes.before(key, op))?.value;
    if (kind === 'r' && stale !== undefined && rest.every((step) => step[1] !== key)) {
      const value = Array.isArray(seen) ? seen.slice(0, seen.indexOf(stale) + 1) : stale;
      yield returning(history, op, [['r', key, value], ...rest]);
    }
    for (const [f, written, value] of steps) if (f !== 'r') writes.add(written, { ...op, value });
  }
}

/** A stale read of a register whose values repeat: it returns 0, which no recent operation wrote. */
export function* staleZeros(history: Op[]): Iterable<Site> {
  const writesZero = ({ f, value }: Op): boolean => f !== 'read' && [value].flat().at(-1) === 0;
  const all = [...completions(history)];
  const isBusy = new Uint8Array(history.length);
  for (const op of all.filter(writesZero)) isBusy.fill(1, op.call, op.index + 1);
  const writes = new Log();
  for (const op of all) {
    const last = writes.before(op.key, op);
    if (op.f !== 'read') writes.add(op.key, op);
    else if (last && !isBusy.subarray(last.call, op.index).includes(1))
      yield returning(history, op, 0);
  }
}

/** A read returns the initial value after a write. */
export function* forgottenWrites(history: Op[]): Iterable<Site> {
  const writes = new Log();
  for (const op of completions(history)) {
    if (op.f !== 'read') writes.add(op.key, op);
    else if (writes.before(op.key, op) !== undefined) yield returning(history, op, null);
  }
}

/** No read returns an acknowledged element. */
export function* lostElements(history: Op[]): Iterable<Site> {
  const all = [...completions(history)];
  const reads = all.filter(({ f }) => f === 'read');
  const lastReads = new Map(reads.map(({ key, call }) => [key, call]));
  const lose = (add: Op): void => {
    for (const { index } of reads.filter(({ key }) => key === add.key)) {
      const rest = (history[index]!.value as Json[]).filter((element) => element !== add.value);
      setResult(history, index, rest);
    }
  };
  for (const op of all) {
    if (op.f === 'add' && op.index < (lastReads.get(op.key) ?? 0)) yield [op.index, () => lose(op)];
  }
}

/** A read of a counter misses an acknowledged addition. */
export function* lowCounts(history: Op[]): Iterable<Site> {
  const totals = new Log();
  let total = 0;
  for (const op of completions(history)) {
    if (op.f === 'add') {
      total += op.value as number;
      totals.add(op.key, { ...op, value: total });
    } else yield returning(history, op, Number(totals.before(op.key, op)?.value ?? 0) - 1);
  }
}

/** A read sees the credit of a transfer without its debit. */
export function* wrongTotals(history: Op[]): Iterable<Site> {
  for (const op of completions(history)) {
    if (op.f !== 'read') continue;
    const balances = objectIn(op.value);
    yield returning(history, op, { ...balances, a: Number(balances['a']) + 1 });
  }
}

/** A dequeue returns the same element as an earlier one. */
export function* repeatedDequeues(history: Op[]): Iterable<Site> {
  let last: Op | undefined;
  for (const op of completions(history)) {
    if (op.f !== 'dequeue') continue;
    if (last !== undefined) yield returning(history, op, last.value);
    last = op;
  }
}

/** Two elements that were enqueued one after the other are dequeued in the opposite order. */
export function* swappedDequeues(history: Op[]): Iterable<Site> {
  const enqueues = new Map<Json | undefined, Completion>();
  const dequeues = new Log();
  for (const op of completions(history)) {
    if (op.f === 'enqueue') enqueues.set(op.value, op);
    if (op.f !== 'dequeue') continue;
    const other = dequeues.before(op.key, op);
    dequeues.add(op.key, op);
    const [first, second] = [enqueues.get(other?.value), enqueues.get(op.value)];
    if (!other || !first || !second || first.index > second.call) continue;
    const swap = (): void => {
      setResult(history, op.index, other.value);
      setResult(history, other.index, op.value);
    };
    yield [op.index, swap];
  }
}

/** A lock is granted while another client holds it. */
export function* doubleGrants(history: Op[]): Iterable<Site> {
  const refusals = new Map([...completions(history, 'fail')].map((op) => [op.index, op.call]));
  const grants = new Map<string | undefined, Op>();
  for (const op of history) {
    if (op.f === 'acquire' && op.type === 'ok') grants.set(op.key, op);
    if (op.f === 'release' && op.type === 'invoke') grants.delete(op.key);
    const grant = grants.get(op.key);
    if (grant === undefined || grant.index > (refusals.get(op.index) ?? -1)) continue;
    const token = Number(objectIn(grant.value)['token']) + 1;
    yield returning(history, op, { owner: objectIn(op.value)['owner'] ?? null, token });
  }
}
