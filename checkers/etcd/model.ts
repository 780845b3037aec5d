// etcd's key-value API as a model for the linearizability search. Counterpart: etcd's
// tests/robustness/model.

import { canonicalJson } from '../../src/base/json.ts';
import { isReadOnly } from '../../src/history/etcd-types.ts';
import { type Model, type Operation, outcomeNote } from '../linearizable/model.ts';
import { describeExchange, describeStore } from './describe.ts';
import { type Exchange, exchangeOf } from './exchanges.ts';
import { type FailedWrites, failedWritesAmong } from './failed-writes.ts';
import {
  applyRequest,
  EMPTY_STORE,
  type RangeRead,
  readRange,
  type Store,
  sameResults,
} from './store.ts';

export interface EtcdState {
  readonly store: Store;
  /**
   * The reads of a past revision that disagree with what the store held then. Keeping these, and
   * not the past revisions, lets the search merge states that differ only in their past.
   */
  readonly refuted: readonly number[];
}

interface PastRead extends RangeRead {
  readonly id: number;
}

/** By revision, then by the text of range and result. */
type PastReads = ReadonlyMap<number, ReadonlyMap<string, PastRead>>;

/** The model for a history with these answered requests, or for any part of that history. */
export function etcdModel(answered: readonly Exchange[]): Model<EtcdState> {
  const pastReads = pastReadsIn(answered);
  return {
    ...modelOf(pastReads, null),
    specialize: (operations) => modelOf(pastReads, failedWritesAmong(operations.map(exchangeOf))),
  };
}

function modelOf(pastReads: PastReads, failed: FailedWrites | null): Model<EtcdState> {
  const refutedBy = ({ revision, entries }: Store): readonly number[] =>
    [...(pastReads.get(revision)?.values() ?? [])]
      .filter(({ range, results }) => !sameResults(results, [readRange(entries, range)]))
      .map(({ id }) => id);
  const exchangeIn = (operation: Operation): Exchange => {
    const { request, response } = exchangeOf(operation);
    if (response !== undefined || failed === null) return { request, response };
    return { request: failed.canonical(request), response };
  };
  return {
    name: 'etcd store',
    initial: () => ({ store: EMPTY_STORE, refuted: refutedBy(EMPTY_STORE) }),
    step(state, operation) {
      const exchange = exchangeIn(operation);
      const { request, response } = exchange;
      const applied = applyRequest(state.store, request);
      if (applied === undefined) return undefined;
      const { store, response: actual } = applied;
      const isNewRevision = store.revision > state.store.revision;
      if (response === undefined) {
        // To take effect without a change is the same as never to take effect, and costs more.
        if (store === state.store) return undefined;
        if (isNewRevision && failed?.mayCreate(store) === false) return undefined;
      } else {
        if (response.revision !== actual.revision) return undefined;
        if (response.refusal !== actual.refusal) return undefined;
        if (response.succeeded !== actual.succeeded) return undefined;
        const past = pastReadOf(exchange);
        if (past !== undefined) {
          const read = pastReads.get(past.revision)?.get(past.text);
          return read === undefined || state.refuted.includes(read.id) ? undefined : state;
        }
        if (!sameResults(response.results, actual.results)) return undefined;
      }
      if (store === state.store) return state;
      const refuted = isNewRevision ? [...state.refuted, ...refutedBy(store)] : state.refuted;
      return { store, refuted };
    },
    observes: (operation) => changesNothing(exchangeOf(operation)),
    effect(operation) {
      const { request, response } = exchangeIn(operation);
      return canonicalJson([request, response ?? null]);
    },
    describeOperation: (operation) =>
      describeExchange(exchangeOf(operation)) + outcomeNote(operation.outcome),
    describeState: ({ store }) => describeStore(store),
  };
}

function changesNothing({ request, response }: Exchange): boolean {
  if (isReadOnly(request)) return true;
  if (request.type === 'lease-grant') return request.lease === null;
  if (response === undefined) return false;
  if (request.type !== 'txn') return response.refusal !== null;
  const steps = response.succeeded ? request.onSuccess : request.onFailure;
  return steps.every(({ type }, at) => type !== 'put' && response.results[at]?.deleted === 0);
}

function pastReadOf({ request, response }: Exchange) {
  if (request.type !== 'range' || request.revision === 0 || response?.refusal !== null) {
    return undefined;
  }
  const { range, revision } = request;
  const { results } = response;
  return { revision, range, results, text: canonicalJson([range, results]) };
}

function pastReadsIn(answered: readonly Exchange[]): PastReads {
  const reads = new Map<number, Map<string, PastRead>>();
  for (const [id, exchange] of answered.entries()) {
    const past = pastReadOf(exchange);
    if (past === undefined) continue;
    const { revision, text, range, results } = past;
    const ofRevision = reads.get(revision) ?? new Map<string, PastRead>();
    reads.set(revision, ofRevision.set(text, { id, range, results }));
  }
  return reads;
}
