// Why a grant ended while its holder could still count on it.

import type { Op } from '../../../src/history/types.ts';
import type { Grant, LockHistory, Span } from '../../lock-grants.ts';
import { type Alternatives, placeOf } from '../occurrence.ts';
import { type Hold, isLeasedAt } from './holds.ts';

/** The successful releases by clients that did not hold the lock. */
export interface ForeignReleases {
  /** By clients that never requested it. */
  readonly certain: readonly Span[];
  /** By former holders, after the next grant. The service may have had two holders instead. */
  readonly late: readonly Span[];
}

export function foreignReleases(
  { strangers }: LockHistory,
  holds: readonly Hold[],
): ForeignReleases {
  const isOk = ({ completion }: Span): boolean => completion?.type === 'ok';
  const late = holds.flatMap(({ grant: { release }, next }) =>
    release && next && next.proof.time < release.from ? release : [],
  );
  return { certain: strangers.filter(isOk), late: late.filter(isOk) };
}

/** `witness` is the first event that shows the end. */
export function causesOfEnd(grant: Grant, witness: Op, foreign: ForeignReleases): Alternatives {
  const { key, owner, asked, failedRelease } = grant;
  const mayHaveEndedIt = ({ from, until }: Span): boolean =>
    until >= asked.from && from <= witness.time;
  const freedBy = ({ invoke }: Span): string =>
    `another client's release ${placeOf(invoke)} took ${key} from ${owner}`;
  const certain = foreign.certain.find(mayHaveEndedIt);
  if (certain) return { 'non-holder-accepted': freedBy(certain) };
  const late = foreign.late.find(mayHaveEndedIt);
  return {
    'lost-grant': `the grant of ${key} to ${owner} was lost, ignored or ended early`,
    'non-holder-accepted': isLeasedAt(grant, witness.time)
      ? late !== undefined && freedBy(late)
      : `${owner} was accepted as the holder after its lease had expired`,
    'refused-release-applied':
      failedRelease !== null &&
      mayHaveEndedIt(failedRelease) &&
      `the refused release by ${owner} took effect`,
  };
}
