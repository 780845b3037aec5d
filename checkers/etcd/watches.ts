// Checks the guarantees of etcd's watch API against the changes that clients made or saw.

import type { EtcdChange, EtcdRequest, EtcdWatch } from '../../src/history/etcd-types.ts';
import type { History } from '../../src/history/types.ts';
import type { Anomaly, Checker } from '../checker.ts';
import { firstOfEachKind } from '../first-of-each-kind.ts';
import { ChangeLog, eventsOf, watchesAllKeys } from './change-log.ts';
import type { Coverage } from './checker.ts';
import { answeredIn, type Exchange, stepsOf } from './exchanges.ts';
import { describe, etcdWatchOrder } from './watch-order.ts';

type Violation = readonly [kind: string, text: string];

export function etcdWatchChecker(watches: readonly EtcdWatch[], { missing }: Coverage): Checker {
  return {
    name: 'watch',
    promise: 'a watch delivers every change of its keys once, in order and in whole revisions',
    check(history) {
      const answered = answeredIn(history);
      const log = new ChangeLog(answered, watches);
      const isExplained = missing === null ? explainedBy(history, answered) : () => true;
      const events = watches.flatMap(eventsOf);
      // Older reports do not record this flag, and newer ones omit it if it is false.
      const hasCreates = events.some(({ isCreate }) => isCreate);
      const anomalies = watches.flatMap((watch): Anomaly[] => {
        const found = [
          ...etcdWatchOrder(watch.responses),
          wrongEvent(watch, log, isExplained),
          missedEvent(watch, log),
          wrongPrevious(watch, log, hasCreates),
        ].filter((violation) => violation !== null);
        return firstOfEachKind(
          found.map(([kind, text]) => ({
            kind,
            summary: `${watch.source}: the watch ${text}.`,
            ops: [],
          })),
        );
      });
      const statistics = { watches: watches.length, events: events.length };
      if (anomalies.length > 0) return { verdict: 'invalid', anomalies, statistics };
      for (const watch of watches) {
        const gap = log.firstGap(...spanOf(watch));
        if (gap === null) continue;
        const reason = `${watch.source}: no client recorded what revision ${gap} changed, so the watch may have missed it`;
        return { verdict: 'unknown', reason, statistics };
      }
      return { verdict: 'valid', statistics };
    },
  };
}

function wrongEvent(
  watch: EtcdWatch,
  log: ChangeLog,
  isExplained: (change: EtcdChange) => boolean,
): Violation | null {
  for (const event of eventsOf(watch)) {
    const wrong = (why: string): Violation => [
      'watch-wrong-event',
      `delivered ${describe(event)}, ${why}`,
    ];
    if (!matches(watch, event) || event.revision < watch.revision) {
      return wrong('which is outside its keys or revisions');
    }
    if (log.find(event)?.value !== event.value) {
      return wrong('but another response shows a different change at that revision');
    }
    if (!log.acknowledged.has(event.revision) && !isExplained(event)) {
      return wrong('which no request explains');
    }
  }
  return null;
}

/** Whether an unacknowledged change can stem from a failed write, a lease, or before the test. */
function explainedBy(history: History, answered: readonly Exchange[]) {
  const start = answered.reduce(
    (lowest, { response }) => Math.min(lowest, response?.revision ?? lowest),
    Number.POSITIVE_INFINITY,
  );
  const possible = new Set<string>();
  for (const { type, value } of history) {
    for (const step of type === 'ok' ? [] : stepsOf(value as EtcdRequest)) {
      if (step.type === 'range') continue;
      const isPut = step.type === 'put';
      if (type === 'info') possible.add(JSON.stringify([step.key, isPut ? step.value : null]));
      if (isPut && step.lease !== null) possible.add(JSON.stringify([step.key, null]));
    }
  }
  return ({ key, value, revision }: EtcdChange): boolean =>
    revision <= start || possible.has(JSON.stringify([key, value]));
}

function missedEvent(watch: EtcdWatch, log: ChangeLog): Violation | null {
  const [from, to] = spanOf(watch);
  const delivered = new Set(eventsOf(watch).map((event) => log.find(event)));
  const missed = log.between(from, to).find((each) => matches(watch, each) && !delivered.has(each));
  // Every revision changes some key.
  const gap = watchesAllKeys(watch) ? log.firstGap(from, to) : null;
  if (missed === undefined && gap === null) return null;
  const what = missed === undefined ? `revision ${gap}` : describe(missed);
  return ['watch-missed-event', `reached revision ${to} without delivering ${what}`];
}

function wrongPrevious(watch: EtcdWatch, log: ChangeLog, hasCreates: boolean): Violation | null {
  const [from] = spanOf(watch);
  for (const event of eventsOf(watch)) {
    const before = log.before(event, from);
    if (before === undefined) continue;
    const { previous, isCreate } = event;
    const hasWrongValue =
      previous !== null &&
      (previous.value !== before.value || previous.revision !== before.revision);
    if (!hasWrongValue && (!hasCreates || isCreate === (before.value === null))) continue;
    const field = hasWrongValue ? 'PrevValue' : 'IsCreate';
    const state =
      before.value === null ? 'the key did not exist' : `it follows ${describe(before)}`;
    return ['watch-wrong-previous', `delivered ${describe(event)} with a wrong ${field}: ${state}`];
  }
  return null;
}

/** The revisions that the watch claims to have delivered. Empty if it received nothing. */
function spanOf({ revision, responses }: EtcdWatch): [from: number, to: number] {
  let from = revision > 0 ? revision : undefined;
  let to = 0;
  for (const { events, progress } of responses) {
    from ??= progress === null ? events[0]?.revision : progress + 1;
    to = Math.max(to, progress ?? events.at(-1)?.revision ?? 0);
  }
  return [from ?? 1, to];
}

function matches(watch: EtcdWatch, { key }: EtcdChange): boolean {
  return watch.isPrefix ? key.startsWith(watch.key) : key === watch.key;
}
