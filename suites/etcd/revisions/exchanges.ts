// Pairs the requests of a history with their results, and with what clients knew at the time.

import type { Anomaly, History, Op } from 'ordeal/checkers';
import type { Change, ReadResult, WatchResult, WriteRequest, WriteResult } from './operations.ts';

export interface Exchange {
  readonly call: Op;
  /** Absent if the history ends first. */
  end?: Op;
  readonly request: Partial<WriteRequest>;
  /** Empty unless the operation succeeded. */
  result: Partial<WriteResult & ReadResult & WatchResult>;
  /** The highest revision that any client had seen before the call. */
  readonly seen: Bound;
  /** The highest compaction that was acknowledged before the call. */
  readonly compacted: Bound;
}

interface Bound {
  readonly revision: number;
  readonly source?: Exchange;
}

/** In the order of the calls. */
export function exchangesOf(history: History): readonly Exchange[] {
  const exchanges: Exchange[] = [];
  const open = new Map<Op['process'], Exchange>();
  let seen: Bound = { revision: 0 };
  let compacted: Bound = { revision: 0 };
  for (const op of history) {
    if (op.process === 'nemesis') continue;
    if (op.type === 'invoke') {
      const exchange = {
        call: op,
        request: op.value as Exchange['request'],
        result: {},
        seen,
        compacted,
      };
      exchanges.push(exchange);
      open.set(op.process, exchange);
      continue;
    }
    const source = open.get(op.process);
    if (source === undefined) continue;
    source.end = op;
    if (op.type !== 'ok') continue;
    if (op.f === 'compact') compacted = raise(compacted, source.request.at, source);
    else {
      source.result = op.value as Exchange['result'];
      seen = raise(seen, source.result.revision, source);
      for (const { events, progress } of source.result.responses ?? []) {
        seen = raise(seen, progress ?? events.at(-1)?.revision, source);
      }
    }
  }
  return exchanges;
}

function raise(bound: Bound, revision: number | undefined, source: Exchange): Bound {
  return revision !== undefined && revision > bound.revision ? { revision, source } : bound;
}

export function eventsOf({ result }: Exchange): readonly Change[] {
  return (result.responses ?? []).flatMap(({ events }) => events);
}

export function createdRevision({ result }: Exchange): boolean {
  return Object.keys(result.changes ?? {}).length > 0;
}

/** Whether `cause` may have taken effect before `observer` ended. */
export function mayPrecede(cause: Exchange, observer: Exchange): boolean {
  return cause.end?.type !== 'fail' && cause.call.index < (observer.end?.index ?? Infinity);
}

export function describe({ key, value, revision }: Change): string {
  return `${value === null ? 'the delete of' : `the put of ${value} to`} "${key}" at revision ${revision}`;
}

/** `text` continues a sentence that starts like "A read on n1". */
export function anomaly(kind: string, subject: Exchange, text: string, other?: Exchange): Anomaly {
  const { call, end } = subject;
  const node = end?.node ?? call.node;
  const ops = [call, end, other?.call, other?.end].flatMap((op) => op?.index ?? []);
  return {
    kind,
    summary: `A ${call.f === 'compact' ? 'compaction' : call.f}${node ? ` on ${node}` : ''} ${text}.`,
    ops: [...new Set(ops)].sort((a, b) => a - b),
  };
}
