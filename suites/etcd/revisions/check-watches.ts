// Checks that a watch is ordered, unique, atomic, reliable, resumable and bookmarkable.

import { type Anomaly, etcdWatchOrder } from 'ordeal/checkers';
import { anomaly, describe, type Exchange, eventsOf, mayPrecede } from './exchanges.ts';
import type { Entry, RevisionLog } from './revision-log.ts';

const PROGRESS = 'watch-progress';

export function* wrongEvents(watch: Exchange, log: RevisionLog): Generator<Anomaly> {
  const { from, responses = [] } = watch.result;
  if (from === undefined) return;
  for (const [kind, text] of etcdWatchOrder(responses)) {
    if (kind !== PROGRESS) yield anomaly(kind, watch, text);
  }
  const events = eventsOf(watch);
  const early = events.find(({ revision }) => revision < (watch.request.at ?? 0));
  if (early)
    yield anomaly('watch-wrong-event', watch, `from revision ${from} delivered ${describe(early)}`);
  const delivered = new Set(events.map(describe));
  const { reached } = extentOf(watch, from, log);
  for (const entry of log.between(from, reached)) {
    if (!entry.isEvent || delivered.has(describe(entry))) continue;
    const text = `from revision ${from} reached ${reached} without delivering ${describe(entry)}`;
    yield isCompactedDeletion(entry, watch, log)
      ? anomaly(
          'watch-missed-compacted-delete',
          watch,
          `${text}, the revision of a compaction`,
          entry.source,
        )
      : anomaly('watch-missed-event', watch, text, entry.source);
  }
}

export function* wrongProgress(watch: Exchange, log: RevisionLog): Generator<Anomaly> {
  const { from, responses = [] } = watch.result;
  if (from === undefined) return;
  for (const [kind, text] of etcdWatchOrder(responses)) {
    if (kind === PROGRESS) yield anomaly(kind, watch, text);
  }
  const { reached, notified } = extentOf(watch, from, log);
  const missed = log.between(reached + 1, notified).find(({ isEvent }) => isEvent);
  if (missed === undefined) return;
  const text = `reported progress to ${notified} without delivering ${describe(missed)}`;
  yield anomaly(PROGRESS, watch, text, missed.source);
}

/** etcd sets no limit on the delay of events, so silence alone does not violate a guarantee. */
export function stalledWatches({ exchanges }: RevisionLog): string | undefined {
  const stalled = exchanges.filter(({ result }) => result.stalled);
  if (stalled.length === 0) return undefined;
  const nodes = new Set(stalled.map(({ call, end }) => end?.node ?? call.node ?? 'a member'));
  return `a watch on ${[...nodes].sort().join(', ')} stalled after the recovery`;
}

/**
 * A missing event up to `reached` was lost; a later one may only have been overtaken by a notification.
 * If only compacted deletions are missing at the end, their loss is the likelier cause.
 */
function extentOf(
  watch: Exchange,
  from: number,
  log: RevisionLog,
): { readonly reached: number; readonly notified: number } {
  const { responses = [] } = watch.result;
  const last = eventsOf(watch).reduce((max, { revision }) => Math.max(max, revision), from - 1);
  const notified = responses.reduce((max, { progress }) => Math.max(max, progress ?? 0), last);
  const isOvertaken = log
    .between(last + 1, notified)
    .some((entry) => entry.isEvent && !isCompactedDeletion(entry, watch, log));
  return { reached: isOvertaken ? last : notified, notified };
}

function isCompactedDeletion(
  { value, revision }: Entry,
  watch: Exchange,
  log: RevisionLog,
): boolean {
  return (
    value === null &&
    log.compactions.some((each) => each.request.at === revision && mayPrecede(each, watch))
  );
}
