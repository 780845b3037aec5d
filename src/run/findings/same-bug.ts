// Decides whether two findings are the same bug. Sweeps, `shrink`, `replay` and `verify` all use it.

import { hypothesesOf } from '../../../checkers/diagnosis/hypotheses.ts';
import { PANIC } from '../../../checkers/panic.ts';
import { INSIDE } from '../../system/invariant.ts';
import { type Finding, idOf, signaturesOf } from '../../verdict/outcome.ts';

export type Named = Pick<Finding, 'signature' | 'id' | 'signatures' | 'alsoFits' | 'formerIds'>;

/** From the closest to the most distant. */
const LIKENESSES = [
  // It has the wanted id.
  'identical',
  // It is the wanted bug under a more exact id, such as the diagnosis of a wanted signature.
  'narrower',
  // Its diagnosis fits the wanted bug and another one equally well.
  'tied',
  // It has no diagnosis, or some of its occurrences also fit the wanted bug.
  'possible',
  // Both are undiagnosed anomalies of one check. A bug can cause other kinds in each run.
  'variant',
  'other',
] as const;

export type Likeness = (typeof LIKENESSES)[number];

export function likenessOf(found: Named, wanted: Named): Likeness {
  const id = idOf(wanted);
  if (idOf(found) === id) return 'identical';
  const hypotheses: readonly string[] = hypothesesOf(id);
  const broaderIds = [found.signature, ...signaturesOf(found), ...(found.formerIds ?? [])];
  if (broaderIds.includes(id) || hypotheses.includes(idOf(found))) return 'narrower';
  const fits = (names: readonly string[] = []): boolean =>
    names.some((name) => hypotheses.includes(name));
  if (fits(hypothesesOf(idOf(found)))) return 'tied';
  if (fits(found.alsoFits)) return 'possible';
  const checker = checkerOf(found);
  if (checker !== checkerOf(wanted) || !idOf(found).startsWith(`${checker}/`)) return 'other';
  if (wanted.id !== undefined) return 'possible';
  // The signature of a crash or of an invariant already names its cause.
  return found.id !== undefined || [PANIC, INSIDE].includes(checker) ? 'other' : 'variant';
}

/** The finding that is most like the wanted one, if it is at least as close as `limit`. */
export function closestTo<T extends Named>(
  wanted: Named,
  findings: readonly T[],
  limit: Likeness,
): T | undefined {
  return LIKENESSES.slice(0, LIKENESSES.indexOf(limit) + 1).flatMap((likeness) =>
    findings.filter((each) => likenessOf(each, wanted) === likeness),
  )[0];
}

/** Removes the other findings of the run that had the wanted one. They can share its signature. */
export function withoutOthers<T extends Named>(
  findings: readonly T[],
  wanted: Named,
  stored: readonly Named[],
): readonly T[] {
  const others = stored.map(idOf).filter((id) => id !== idOf(wanted));
  return findings.filter((each) => !others.includes(idOf(each)));
}

export function checkerOf({ signature }: Named): string {
  return signature.split('/', 1)[0] as string;
}
