// The checkers of https://etcd.io/docs/v3.5/learning/api_guarantees/. Each guarantee has its own,
// because a sweep counts the anomalies of one checker as one bug.

import type { Anomaly, Checker } from 'ordeal/checkers';
import { wrongCompactions, wrongReads } from './check-reads.ts';
import { stalledWatches, wrongEvents, wrongProgress } from './check-watches.ts';
import { anomaly, createdRevision, type Exchange, eventsOf, exchangesOf } from './exchanges.ts';
import { COMPACTED, FUTURE, NOT_OFFERED } from './operations.ts';
import { RevisionLog } from './revision-log.ts';

/** One bug can affect every operation of a run. */
const ANOMALIES_PER_KIND = 5;

interface Guarantee {
  readonly name: string;
  readonly promise: string;
  /** The reason for `unknown` if no operation tests the guarantee. */
  readonly untested: string;
  tests(exchange: Exchange): boolean;
  anomalies(log: RevisionLog): readonly Anomaly[];
  /** A reason for `unknown` although the guarantee was tested. */
  undecided?(log: RevisionLog): string | undefined;
}

const transactions: Guarantee = {
  name: 'transactions',
  promise: 'a transaction that fails has no effect on any member',
  untested: 'no write changed a key',
  tests: createdRevision,
  anomalies: (log) => log.failedWrites,
};

const revisions: Guarantee = {
  name: 'revisions',
  promise: 'revisions never decrease, and all members agree on the write that created each',
  untested: 'no write changed a key',
  tests: createdRevision,
  anomalies(log) {
    const decreases = log.exchanges.filter(hasDecreased).map((write) => {
      const text = `${createdRevision(write) ? 'created' : 'returned'} revision ${write.result.revision}, after a client had seen ${write.seen.revision}`;
      return anomaly('revision-decreased', write, text, write.seen.source);
    });
    // A member that repeats a revision also causes conflicts.
    return decreases.length > 0 ? decreases : log.conflicts;
  },
};

const reads: Guarantee = {
  name: 'past-reads',
  promise: 'a read returns the state at its revision, unless that has been compacted',
  untested: 'no read returned a key at a past revision',
  tests: ({ request, result }) => request.at !== undefined && Boolean(result.snapshot?.length),
  anomalies: ofEachOperation(wrongReads, wrongCompactions),
};

const watches: Guarantee = {
  name: 'watch',
  promise: 'a watch delivers every change since its revision once, in order and in whole revisions',
  untested: 'no watch delivered an event',
  tests: (exchange) => eventsOf(exchange).length > 0,
  anomalies: ofEachOperation(wrongEvents),
  undecided: stalledWatches,
};

const bookmarks: Guarantee = {
  name: 'bookmarks',
  promise: 'a progress notification follows all events up to its revision',
  untested: 'no watch received a progress notification',
  tests: ({ result }) => result.responses?.some(({ progress }) => progress !== null) ?? false,
  anomalies: ofEachOperation(wrongProgress),
};

/** With `compacts`, `valid` needs a compaction, unless the client declined it. */
export function revisionCheckers(compacts: boolean): readonly Checker[] {
  return [transactions, revisions, reads, watches, bookmarks].map((guarantee) =>
    checkerOf(guarantee, compacts && guarantee === reads),
  );
}

function checkerOf(guarantee: Guarantee, needsCompaction: boolean): Checker {
  return {
    name: guarantee.name,
    promise: guarantee.promise,
    needsCompleteRun: false,
    check(history) {
      const whole = new RevisionLog(exchangesOf(history));
      const end = divergenceFor(guarantee, whole);
      const log =
        end === undefined
          ? whole
          : new RevisionLog(exchangesOf(history.filter(({ index }) => index < end)));
      const anomalies = firstOfEachKind(guarantee.anomalies(log));
      const statistics = { checked: log.exchanges.filter((each) => guarantee.tests(each)).length };
      if (anomalies.length > 0) return { verdict: 'invalid', anomalies, statistics };
      if (end !== undefined)
        return {
          verdict: 'unknown',
          reason: `checked only up to event ${end}, after which revisions are ambiguous`,
          statistics,
        };
      const reason = guarantee.undecided?.(log);
      if (reason !== undefined) return { verdict: 'unknown', reason, statistics };
      if (statistics.checked === 0) return { verdict: 'unknown', reason: guarantee.untested };
      if (needsCompaction && !log.compactions.some(isDoneOrDeclined)) {
        return { verdict: 'unknown', reason: 'no compaction succeeded', statistics };
      }
      return { verdict: 'valid', statistics };
    },
  };
}

/**
 * The event from which members may number revisions differently, if another checker reports that.
 * Later results contradict every guarantee, and would make one bug look like many.
 */
function divergenceFor(
  guarantee: Guarantee,
  { exchanges, failedWrites, conflicts }: RevisionLog,
): number | undefined {
  if (guarantee === transactions) return undefined;
  const refused = exchanges.find(
    ({ call, end }) => call.f === 'write' && [COMPACTED, FUTURE].includes(end?.error?.code ?? ''),
  );
  if (failedWrites.length > 0 && refused !== undefined) return refused.call.index;
  const decreased = exchanges.find(hasDecreased);
  if (guarantee === revisions || decreased === undefined) return undefined;
  const first = decreased.seen.source?.end?.index ?? 0;
  return conflicts.reduce((lowest, { ops }) => Math.min(lowest, ops.at(-1) ?? lowest), first);
}

function isDoneOrDeclined({ end }: Exchange): boolean {
  return end?.type === 'ok' || end?.error?.code === NOT_OFFERED;
}

function hasDecreased(exchange: Exchange): boolean {
  const { call, result, seen } = exchange;
  const lowest = seen.revision + (createdRevision(exchange) ? 1 : 0);
  return call.f === 'write' && result.revision !== undefined && result.revision < lowest;
}

function ofEachOperation(
  ...checks: readonly ((exchange: Exchange, log: RevisionLog) => Iterable<Anomaly>)[]
): Guarantee['anomalies'] {
  return (log) => checks.flatMap((check) => log.exchanges.flatMap((each) => [...check(each, log)]));
}

function firstOfEachKind(anomalies: readonly Anomaly[]): readonly Anomaly[] {
  return [...new Set(anomalies.map(({ kind }) => kind))].flatMap((kind) =>
    anomalies.filter((each) => each.kind === kind).slice(0, ANOMALIES_PER_KIND),
  );
}
