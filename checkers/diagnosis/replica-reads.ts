// The reads of one set or counter, and which of them show a node's final state.

import type { History, Op } from '../../src/history/types.ts';
import { operationsOf } from '../operations.ts';

export interface Read {
  readonly began: Op;
  readonly ended: Op;
  /** The node that served it, or the client if the history names no nodes. */
  readonly replica: string;
  /** Whether it is one of the reads that end the history, after all updates. */
  readonly isFinal: boolean;
}

/** A key under load is used many times a second, so a longer pause means that it was retired. */
const RETIRED_NS = 1e9;

/** The successful reads, in the order in which they began. */
export function replicaReads(history: History): readonly Read[] {
  const reads = operationsOf(history, (f) => f === 'read').flatMap(({ began, ended }) =>
    ended?.type === 'ok' ? { began, ended } : [],
  );
  const hasMarks = reads.some(isMarkedFinal);
  const from = finalPhaseStart(history);
  return reads.map(({ began, ended }) => ({
    began,
    ended,
    replica: ended.node ?? began.node ?? `client ${began.process}`,
    isFinal: hasMarks ? isMarkedFinal({ began, ended }) : began.index >= from,
  }));
}

export function isMarkedFinal({ began, ended }: Pick<Read, 'began' | 'ended'>): boolean {
  return began.final === true || ended.final === true;
}

/** Without nodes or a mark, any number of last reads may have come from one replica that is behind. */
export function provesFinalState(last: Pick<Read, 'began' | 'ended'>): boolean {
  return (last.ended.node ?? last.began.node) !== undefined || isMarkedFinal(last);
}

/** The last final read of each replica. */
export function finalStates<R extends Read>(reads: readonly R[]): readonly R[] {
  const final = reads.filter(({ isFinal }) => isFinal);
  const last = new Map(final.map((read) => [read.replica, read]));
  return final.filter((read) => last.get(read.replica) === read);
}

/**
 * Whether two states existed side by side, as opposed to all nodes changing from one to the other.
 * `deviating` are the last reads of one replica, and `other` is the final state of another.
 */
export function coexisted(deviating: readonly Read[], other: Read): boolean {
  const first = deviating[0] as Read;
  if (first.ended.index < other.began.index || isMarkedFinal(other)) return true;
  // A run reads a node once more if it still differs after the time to catch up.
  const isOverlapping = first.began.index < other.ended.index;
  return deviating.length > 1 && (isOverlapping || first.ended.node !== undefined);
}

/** The last reads before a key was retired are not final, although no update follows them. */
function finalPhaseStart(history: History): number {
  const calls = history.filter(
    ({ type, f, process }) => (type === 'invoke' || f !== 'read') && process !== 'nemesis',
  );
  const position = calls.findLastIndex(({ f }) => f !== 'read');
  let previous = calls[position];
  if (previous === undefined) return 0;
  let [start, longest] = [previous.index, RETIRED_NS];
  if (previous.key === undefined) return start;
  for (const call of calls.slice(position + 1)) {
    const pause = call.time - previous.time;
    if (pause > longest) [start, longest] = [call.index, pause];
    previous = call;
  }
  return start;
}
