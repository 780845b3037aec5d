// Finds fencing tokens that repeat or decrease. fencing.ts defines the order of grants.

import type { Anomaly } from './checker.ts';
import { groupBy } from './group-by.ts';
import type { Grant } from './lock-grants.ts';

export function tokenAnomalies(grants: readonly Grant[]): Anomaly[] {
  return withTokensByKey(grants).flatMap((ofKey) => {
    const [byRequest] = fallenByRequest(ofKey);
    const byHold = fallenTokens(
      ofKey
        .filter(({ release }) => release?.completion?.type === 'ok')
        .map((grant) => ({ grant, from: grant.told?.until ?? 0, until: grant.release?.from ?? 0 })),
    );
    return [
      ...reusedTokens(ofKey),
      ...(byRequest ? [byRequest] : []),
      // Both orders of grants often show the same pair.
      ...byHold.filter(({ ops }) => ops.join() !== byRequest?.ops.join()),
    ];
  });
}

/** The locks whose tokens are wrong in any order of holders, so that they cannot show that order. */
export function keysWithWrongTokens(grants: readonly Grant[]): ReadonlySet<string | undefined> {
  const anomalies = withTokensByKey(grants).flatMap((ofKey) => [
    ...reusedTokens(ofKey),
    ...fallenByRequest(ofKey),
  ]);
  return new Set(anomalies.map(({ key }) => key));
}

function withTokensByKey(grants: readonly Grant[]): readonly (readonly Grant[])[] {
  const byKey = groupBy(
    grants.filter(({ token }) => token !== null),
    ({ key }) => key,
  );
  return [...byKey.values()];
}

function fallenByRequest(grants: readonly Grant[]): Anomaly[] {
  return fallenTokens(
    grants.map((grant) => ({ grant, from: grant.asked.from, until: grant.told?.until ?? 0 })),
  );
}

function reusedTokens(grants: readonly Grant[]): Anomaly[] {
  const byToken = groupBy(grants, ({ token }) => token as number);
  return [...byToken].flatMap(([token, [first, second]]) =>
    first === undefined || second === undefined
      ? []
      : [
          {
            kind: 'token-reused',
            key: first.key,
            summary: `${first.owner} and ${second.owner} were both granted ${first.key} with token ${token}.`,
            ops: endsOf(first, second),
          },
        ],
  );
}

interface Timed {
  readonly grant: Grant;
  readonly from: number;
  readonly until: number;
}

/** The first grant whose token is smaller than that of a grant that ended before it began. */
function fallenTokens(timed: readonly Timed[]): Anomaly[] {
  const byEnd = [...timed].sort((a, b) => a.until - b.until);
  const found: Anomaly[] = [];
  let ended = 0;
  let largest: Grant | null = null;
  for (const { grant, from } of [...timed].sort((a, b) => a.from - b.from)) {
    for (; (byEnd[ended]?.until ?? Number.POSITIVE_INFINITY) < from; ended++) {
      const candidate = byEnd[ended]?.grant as Grant;
      if (largest === null || (candidate.token ?? 0) > (largest.token ?? 0)) largest = candidate;
    }
    if (largest === null || (grant.token ?? 0) > (largest.token ?? 0)) continue;
    // Equal tokens are named as such.
    if (grant.token === largest.token) continue;
    found.push({
      kind: 'token-not-grown',
      key: grant.key,
      summary: `${grant.owner} was granted ${grant.key} with token ${grant.token}, after ${largest.owner} with token ${largest.token}.`,
      ops: endsOf(largest, grant),
    });
  }
  return found.slice(0, 1);
}

function endsOf(...grants: readonly Grant[]): readonly number[] {
  const indexes = grants.map(({ told, asked }) => told?.completion?.index ?? asked.invoke.index);
  return [...new Set(indexes)].sort((a, b) => a - b);
}
