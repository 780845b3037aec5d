// What a run says of what was known of its system.

import { versionMismatch, versionOf } from '../launch/finding-version.ts';
import type { RunResults } from '../results/run.ts';
import { violationsOf } from '../run/findings/signature.ts';
import type { Finding } from '../system/system.ts';

export interface Confirmation {
  /** Whether it is as it was known to be. */
  readonly isSo: boolean;
  /** In a sentence: `as known: rw-register/G2-item`. */
  readonly text: string;
}

/** A run that shows nothing confirms no finding, and no control either. */
export function holdAgainst(
  { violation, versions = [] }: Finding,
  { verdict, checkers, nodes }: Pick<RunResults, 'verdict' | 'checkers' | 'nodes'>,
): Confirmation {
  const seen = violationsOf({ checkers }).map(({ signature }) => signature);
  const isSo = violation === null ? verdict === 'valid' : seen.includes(violation);
  const known = violation ?? 'no violation';
  const said = isSo ? `as expected: ${known}` : `expected ${known}, but this run is ${verdict}`;
  const mismatch = versionMismatch({ versions }, versionOf(nodes));
  return { isSo, text: mismatch === null ? said : `${said}; ${mismatch}` };
}
