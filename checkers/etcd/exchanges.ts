// The requests of an etcd history with their responses, and what these show about revisions.

import type { EtcdRequest, EtcdResponse, EtcdStep } from '../../src/history/etcd-types.ts';
import type { History, Process } from '../../src/history/types.ts';
import type { Operation } from '../linearizable/model.ts';

export interface Exchange {
  readonly request: EtcdRequest;
  /** Undefined where the request is indeterminate. */
  readonly response: EtcdResponse | undefined;
}

export function exchangeOf({ input, output, outcome }: Operation): Exchange {
  const response = outcome === 'ok' ? (output as EtcdResponse) : undefined;
  return { request: input as EtcdRequest, response };
}

/** The requests that were answered. */
export function answeredIn(history: History): readonly Exchange[] {
  const pending = new Map<Process, EtcdRequest>();
  const exchanges: Exchange[] = [];
  for (const { type, process, value } of history) {
    if (type === 'invoke') pending.set(process, value as EtcdRequest);
    const request = pending.get(process);
    if (type === 'ok' && request !== undefined) {
      exchanges.push({ request, response: value as EtcdResponse });
    }
  }
  return exchanges;
}

/** The steps of both branches of a transaction; none for other requests. */
export function stepsOf(request: EtcdRequest): readonly EtcdStep[] {
  return request.type === 'txn' ? [...request.onSuccess, ...request.onFailure] : [];
}

/** The revisions that acknowledged puts and deletes created. */
export function acknowledgedRevisions(exchanges: readonly Exchange[]): ReadonlySet<number> {
  const revisions = new Set<number>();
  for (const { request, response } of exchanges) {
    if (request.type !== 'txn' || response === undefined || response.revision === null) continue;
    const steps = response.succeeded ? request.onSuccess : request.onFailure;
    const writes =
      steps.some(({ type }) => type === 'put') ||
      response.results.some(({ deleted }) => deleted > 0);
    if (writes) revisions.add(response.revision);
  }
  return revisions;
}

/** The highest revision that a request or a response names. */
export function highestRevision(exchanges: readonly Exchange[]): number {
  return exchanges.reduce(
    (highest, { request, response }) =>
      Math.max(highest, response?.revision ?? 0, 'revision' in request ? request.revision : 0),
    1,
  );
}
