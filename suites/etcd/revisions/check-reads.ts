// Checks what reads and transactions return, and which revisions etcd refuses.

import type { Anomaly } from 'ordeal/checkers';
import { anomaly, createdRevision, describe, type Exchange, mayPrecede } from './exchanges.ts';
import { COMPACTED, FUTURE, NOT_OFFERED, type Snapshot } from './operations.ts';
import type { RevisionLog } from './revision-log.ts';

export function* wrongReads(exchange: Exchange, log: RevisionLog): Generator<Anomaly> {
  const { call, end, request, result, seen } = exchange;
  const { revision, before, snapshot, changes = {} } = result;
  if (end?.error?.code === FUTURE && (request.at ?? 0) <= seen.revision) {
    const text = `refused revision ${request.at} as a future one, after a client had seen ${seen.revision}`;
    yield anomaly('stale-revision', exchange, text, seen.source);
  }
  if (revision === undefined) return;
  if (call.f === 'read' && revision < seen.revision) {
    const text = `returned revision ${revision}, after a client had seen ${seen.revision}`;
    yield anomaly('stale-revision', exchange, text, seen.source);
  }
  if (snapshot !== undefined) yield* wrongSnapshot(exchange, snapshot, request.at ?? revision, log);
  if (before === undefined) return;
  yield* wrongSnapshot(exchange, before, createdRevision(exchange) ? revision - 1 : revision, log);
  for (const [key, value] of Object.entries(request.changes ?? {})) {
    const existed = before.some((each) => each.key === key);
    if (value !== null || existed === key in changes) continue;
    const text = existed
      ? `did not delete "${key}", which existed`
      : `deleted "${key}", which did not exist`;
    yield anomaly('wrong-deletion', exchange, text);
  }
}

function* wrongSnapshot(
  reader: Exchange,
  snapshot: Snapshot,
  at: number,
  log: RevisionLog,
): Generator<Anomaly> {
  const found = new Map(snapshot.map((change) => [change.key, change]));
  for (const key of log.keys) {
    const [actual, expected] = [found.get(key), log.latest(key, at)];
    const isPossible =
      actual === undefined
        ? expected?.value == null || log.mayHaveDeleted(key, expected.revision + 1, at)
        : actual.revision <= at && actual.revision >= (expected?.revision ?? 0);
    if (isPossible) continue;
    const [got, wanted] = [actual, expected].map((each) => (each ? describe(each) : `no "${key}"`));
    yield anomaly(
      'wrong-state',
      reader,
      `found ${got} in revision ${at}; expected ${wanted}`,
      expected?.source,
    );
  }
}

export function* wrongCompactions(exchange: Exchange, log: RevisionLog): Generator<Anomaly> {
  const { call, end, request, result, compacted } = exchange;
  const at = request.at ?? Infinity;
  if (result.snapshot !== undefined && at < compacted.revision) {
    const text = `returned revision ${at} after the compaction at ${compacted.revision}`;
    yield anomaly('compaction-undone', exchange, text, compacted.source);
  }
  if (end?.error?.code !== COMPACTED && result.compacted === undefined) return;
  // A compaction keeps its own revision, but cannot be repeated. etcd may create a watch without a
  // start revision slightly before the revision that it reports.
  const needed =
    result.compacted !== undefined
      ? Math.max(result.compacted ?? 0, (request.at ?? 0) + 1)
      : at + (call.f === 'compact' ? 0 : 1);
  if (needed <= compacted.revision || !isOnlyCompactor(log)) return;
  const explains = (other: Exchange): boolean =>
    other !== exchange && (other.request.at ?? 0) >= needed && mayPrecede(other, exchange);
  if (log.compactions.some(explains)) return;
  const text = `reported ${request.at === undefined ? 'the current revision' : `revision ${at}`} as compacted, which no compaction explains`;
  yield anomaly('unrequested-compaction', exchange, text);
}

/** A cluster that the workload may not compact can have other clients or settings that do. */
function isOnlyCompactor({ compactions }: RevisionLog): boolean {
  const ends = compactions.flatMap(({ end }) => end ?? []);
  return ends.length > 0 && ends.every(({ error }) => error?.code !== NOT_OFFERED);
}
