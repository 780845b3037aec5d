// What a client of a lock is told beside whether it has it: the token, and why it is refused. Both
// are claims about the lock that the rest of the history can refute.
//
//   acquire a → token 7 ── extend a → token 7, release a → refused: wrong, its lease still runs
//   release a → ok ── acquire b → refused: wrong, nobody can hold the lock
//
// Who holds a lock for certain, and how long, is in lease-bounds.ts. A lock is certainly free where
// the latest of its holders has given it back, and everybody else who ever asked for it was
// refused, gave it back too, or held it before that one did.

import type { Json } from '../src/base/json.ts';
import { isRefusal } from '../src/history/refusal.ts';
import type { History } from '../src/history/types.ts';
import type { Anomaly, Checker, CheckResult } from './checker.ts';
import { diagnosable } from './diagnosis/recheck.ts';
import { firstOfEachKind } from './first-of-each-kind.ts';
import { groupBy } from './group-by.ts';
import { leaseEndNs } from './lease-bounds.ts';
import {
  type Grant,
  leaseNsOf,
  ownerOf,
  readLockHistory,
  type Span,
  tokenOf,
} from './lock-grants.ts';

/** Anomalies shown of each kind; the statistics count them all. */
const SHOWN_MAX = 10;

/**
 * Checks that a lock's responses are consistent with its state.
 *
 * Operations: `holder`; and `acquire`, `enqueue`, `await`, `extend` and `release`, which take
 * `{owner}` and may return `{token, leaseMs}`. Finds `refused-to-holder`, `refused-though-free` and
 * `other-token`. Statistics: the number of refusals checked.
 */
export const lockAnswersChecker: Checker = {
  name: 'lock-answers',
  needsCompleteRun: false,
  promise:
    'a lock is not refused to its holder or while it is free, and all clients see the same token for a grant',
  check: diagnosable(checkAnswers, async (history, budget) => {
    const { proposeForLocks } = await import('./diagnosis/locks/propose.ts');
    return proposeForLocks(history, 'lock-answers', budget);
  }),
};

function checkAnswers(history: History): CheckResult {
  const locks = readLockHistory(history);
  if (typeof locks === 'string') return { verdict: 'unknown', reason: locks };
  const { grants, holders } = locks;
  const anomalies = [
    ...grants.flatMap(refusedToHolder),
    ...[...groupBy(grants, ({ key }) => key).values()].flatMap(refusedThoughFree),
    ...otherTokens(grants, holders),
  ];
  const refusals = grants.reduce(
    (count, { asked, refusals }) => count + refusals.length + Number(isRefused(asked)),
    0,
  );
  const statistics: Json = { refusals, wrong: anomalies.length };
  const shown = firstOfEachKind(anomalies, SHOWN_MAX);
  return anomalies.length > 0
    ? { verdict: 'invalid', anomalies: shown, statistics }
    : { verdict: 'valid', statistics };
}

function isRefused({ completion }: Span): boolean {
  return completion !== null && isRefusal(completion.type, completion.error);
}

/** Somebody whose lease certainly ran all the while was told that the lock is not its own. */
function refusedToHolder(grant: Grant): Anomaly[] {
  const { key, owner, asked, told, extensions, refusals } = grant;
  if (told === null) return [];
  return refusals.flatMap((refused): Anomaly[] => {
    const latest = extensions.findLast(({ until }) => until < refused.from);
    const ends = leaseEndNs((latest ?? asked).from, leaseNsOf(latest ?? told));
    if (told.until >= refused.from || refused.until >= ends) return [];
    const leftMs = Math.floor((ends - refused.until) / 1e6);
    return [
      {
        kind: 'refused-to-holder',
        key,
        summary: `The ${refused.invoke.f} of ${key} by ${owner} was refused, although its lease had at least ${leftMs} ms left.`,
        ops: [(latest ?? told).completion?.index ?? 0, refused.completion?.index ?? 0],
      },
    ];
  });
}

/** `grants`: those of one lock. A grant that has ended stays so, so one pass in time order suffices. */
function refusedThoughFree(grants: readonly Grant[]): Anomaly[] {
  const requests = grants.toSorted((a, b) => a.asked.from - b.asked.from);
  const releases = grants
    .filter((grant) => releasedAt(grant) < Infinity)
    .sort((a, b) => releasedAt(a) - releasedAt(b));
  let last: Grant | null = null;
  let released = 0;
  let ended = 0;
  return requests.flatMap(({ key, owner, asked }): Anomaly[] => {
    if (asked.invoke.f !== 'acquire' || !isRefused(asked)) return [];
    for (
      let next = releases[released];
      next && releasedAt(next) < asked.from;
      next = releases[++released]
    ) {
      if (last === null || next.asked.from > last.asked.from) last = next;
    }
    const isOver = (other: Grant): boolean =>
      other.refused ||
      releasedAt(other) < asked.from ||
      (last !== null && other.told !== null && other.told.until < last.asked.from);
    while (ended < requests.length && isOver(requests[ended] as Grant)) ended++;
    // A request at the very moment of the refusal may have come first.
    if ((requests[ended]?.asked.from ?? Infinity) <= asked.until) return [];
    const before =
      last === null ? 'it had never been held' : `${last.owner}, its last holder, had released it`;
    return [
      {
        kind: 'refused-though-free',
        key,
        summary: `${owner} was refused ${key}, although ${before}.`,
        ops: [last?.release?.completion?.index ?? [], asked.completion?.index ?? []].flat(),
      },
    ];
  });
}

function releasedAt({ told, release }: Grant): number {
  return told !== null && release?.completion?.type === 'ok' ? release.until : Infinity;
}

/** A grant has one token, whoever is told of it, and however often. */
function otherTokens(grants: readonly Grant[], holders: readonly Span[]): Anomaly[] {
  const first = new Map<string, { readonly token: number; readonly event: number }>();
  const found: Anomaly[] = [];
  const note = (owner: string | null, span: Span): void => {
    const { invoke, completion } = span;
    const token = tokenOf(span);
    if (owner === null || token === null || completion === null) return;
    const known = first.get(owner);
    if (known === undefined) first.set(owner, { token, event: completion.index });
    else if (known.token !== token) {
      found.push({
        kind: 'other-token',
        key: invoke.key ?? '',
        summary: `${invoke.f} reported token ${token} for ${owner}, but ${owner} was granted ${invoke.key} with token ${known.token}.`,
        ops: [known.event, completion.index].sort((a, b) => a - b),
      });
    }
  };
  for (const { owner, told, extensions } of grants) {
    for (const span of told === null ? extensions : [told, ...extensions]) note(owner, span);
  }
  for (const span of holders) note(ownerOf(span.completion?.value), span);
  return found;
}
