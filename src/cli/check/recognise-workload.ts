// Recognises the workload of a history from its operations.

import { isPredicateMicroOp } from '../../../checkers/elle/unsupported.ts';
import { isJepsenKafka } from '../../../checkers/kafka-jepsen.ts';
import { findHistoryJudge, historyJudges } from '../../../workloads/histories.ts';
import { findWorkload, workloads } from '../../../workloads/index.ts';
import { InputError } from '../../base/errors.ts';
import type { Json } from '../../base/json.ts';
import { hintForFunctions } from '../../check/model-names.ts';
import { isObject } from '../../history/op-shape.ts';
import type { EventKind, PackedHistory } from '../../history/packed/packed-history.ts';
import { someEvent } from '../../history/recorded-history.ts';
import type { Op } from '../../history/types.ts';

/** Functions that identify a workload. */
const WORKLOAD_BY_FUNCTION: ReadonlyMap<string, string> = new Map([
  ['transfer', 'bank'],
  ['broadcast', 'broadcast'],
  ['generate', 'unique-ids'],
  ['echo', 'echo'],
  ['drain', 'total-queue'],
  ['read-init', 'causal-register'],
]);
const REGISTER_FUNCTIONS: readonly string[] = ['read', 'write', 'cas'];

/**
 * The name of the workload. Throws an `InputError` that lists the candidates where several
 * workloads, or none, have these operations.
 */
export function recogniseWorkload(history: PackedHistory, file: string): string {
  const kinds = history.kinds.filter(({ isClient }) => isClient);
  const functions = [...new Set(kinds.map(({ f }) => f))];
  const candidates = candidatesOf(history, functions);
  const [only] = candidates;
  if (only !== undefined && candidates.length === 1) return only;
  const found = `${file}: the operations (${functions.join(', ')})`;
  if (only !== undefined) {
    throw new InputError({
      message: `${found} match several workloads: ${candidates.join(', ')}`,
      hint: `choose one, such as --workload ${only}`,
    });
  }
  const models = hintForFunctions(functions);
  throw new InputError({
    message: `${found} match no workload`,
    hint: `choose one with --workload, or use --model${models === undefined ? '' : `; ${models}`}`,
  });
}

/** Whether the checkers of a workload know every function that the clients call. */
export function fitsWorkload(history: PackedHistory, name: string): boolean {
  if (name === 'kafka' && hasKafkaMicroOps(history)) return true;
  const known = functionsOf(name);
  return history.kinds.every(({ isClient, f }) => !isClient || known.includes(f));
}

/** Whether sends and polls are recorded as micro-operations, as in Jepsen's Kafka workload. */
export function hasKafkaMicroOps(history: PackedHistory): boolean {
  const collections = clientEvents(history, ({ form }) => form === 'collection');
  return someEvent(collections, (op) => isJepsenKafka([op]));
}

function clientEvents(
  history: PackedHistory,
  isWanted: (kind: EventKind) => boolean,
): Iterable<Op> {
  return history.select((kind) => kind.isClient && isWanted(kind));
}

/** Whether a successful read returned such a value. */
function someRead(history: PackedHistory, matches: (value: Json) => boolean): boolean {
  const reads = clientEvents(history, ({ f, type }) => f === 'read' && type === 'ok');
  return someEvent(reads, ({ value = null }) => matches(value));
}

function candidatesOf(history: PackedHistory, functions: readonly string[]): readonly string[] {
  if (hasKafkaMicroOps(history)) return ['kafka'];
  const transactional = transactionalWorkload(history);
  if (transactional !== null) return [transactional];
  const identified = functions.flatMap((f) => WORKLOAD_BY_FUNCTION.get(f) ?? []);
  // A history judge skips the functions that it does not know, and a note lists them.
  const able = identified.filter(
    (name) => findHistoryJudge(name) !== null || fitsWorkload(history, name),
  );
  if (able.length > 0) return able;
  if (functions.includes('add') && someRead(history, () => true)) {
    if (someRead(history, Array.isArray) || !someRead(history, (value) => value !== null))
      return ['set-full'];
    if (someRead(history, (value) => typeof value === 'number')) return [counterWorkload(history)];
  }
  if (functions.every((f) => REGISTER_FUNCTIONS.includes(f))) return registerLike(history);
  const names = new Set([...historyJudges, ...workloads].map(({ name }) => name));
  return [...names].filter((name) => functions.every((f) => functionsOf(name).includes(f)));
}

function functionsOf(name: string): readonly string[] {
  return findHistoryJudge(name)?.functions ?? Object.keys(findWorkload(name)?.operations ?? {});
}

function transactionalWorkload(history: PackedHistory): string | null {
  const nested = clientEvents(
    history,
    ({ form }) => form === 'transaction' || form === 'collection',
  );
  for (const { f, value } of nested) {
    if (!Array.isArray(value)) continue;
    for (const item of value) {
      const [kind, , seen] = Array.isArray(item) ? item : [];
      if (kind === 'append' || (kind === 'r' && Array.isArray(seen))) return 'list-append';
      if (f === 'txn' && isPredicateMicroOp(kind)) return 'rw-register';
      if (kind === 'w' || (kind === 'r' && seen !== null && seen !== undefined)) {
        return fitsWorkload(history, 'long-fork') ? 'long-fork' : 'rw-register';
      }
    }
  }
  return null;
}

/** Maelstrom marks the final reads of its eventually consistent counters; Jepsen's has none. */
function counterWorkload(history: PackedHistory): string {
  const all = clientEvents(history, () => true);
  if (!someEvent(all, (op) => op.final === true)) return 'counter';
  const adds = clientEvents(history, ({ f }) => f === 'add');
  return someEvent(adds, ({ value }) => Number(value) < 0) ? 'pn-counter' : 'g-counter';
}

/** Reads that return collections, where no collection is written, may not be a register's. */
function registerLike(history: PackedHistory): readonly string[] {
  const readsScalars = someRead(history, (value) => value !== null && !isCollection(value));
  if (readsScalars || !someRead(history, isCollection)) return ['register'];
  const writes = [...clientEvents(history, ({ f }) => f !== 'read')];
  const writesCollections = writes.some(({ f, value = null }) =>
    (f === 'cas' && Array.isArray(value) ? value : [value]).some(isCollection),
  );
  if (writesCollections) return ['register'];
  if (someRead(history, isObject)) return writes.length === 0 ? ['bank', 'register'] : ['register'];
  return [writes.length === 0 ? 'set-full' : 'causal-reverse', 'register'];
}

function isCollection(value: Json): boolean {
  return typeof value === 'object' && value !== null;
}
