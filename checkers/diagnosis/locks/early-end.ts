// Why a grant ended while its holder could still count on it.

import type { Op } from '../../../src/history/types.ts';
import type { Grant, LockHistory, Span } from '../../lock-grants.ts';
import { type Alternatives, placeOf } from '../occurrence.ts';
import { type Hold, isLeasedAt } from './holds.ts';

/** The releases by clients that did not hold the lock. */
export interface ForeignReleases {
  /** Successful, by clients that never requested it. */
  readonly certain: readonly Span[];
  /** Those whose outcome is unknown, or whose client may still have held it. */
  readonly possible: readonly Span[];
}

export function foreignReleases(
  { strangers }: LockHistory,
  holds: readonly Hold[],
): ForeignReleases {
  const isOk = ({ completion }: Span): boolean => completion?.type === 'ok';
  const certain = strangers.filter(isOk);
  const late = holds.flatMap(({ grant: { release }, next }) =>
    release && isOk(release) && next && next.proof.time < release.from ? release : [],
  );
  if (certain.length === 0) return { certain, possible: late };
  // This service does not check the owner, so a release that was in flight may have hit the next one.
  const inFlight = holds.flatMap(({ grant: { release }, next }) =>
    release && next && next.grant.asked.from < release.until ? release : [],
  );
  const possible = [...inFlight, ...strangers].filter(
    ({ completion }) => completion?.type !== 'fail',
  );
  return { certain, possible };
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
  const late = foreign.possible.find((span) => span !== grant.release && mayHaveEndedIt(span));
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
