// The gaps and warnings that a report lists.

import type { RunResults, RunWarning } from '../../results/run.ts';
import { withCheckWarnings } from '../../verdict/check-warnings.ts';
import { type CodedText, codedText, warningKind } from '../../verdict/coded-text.ts';
import { ANNOUNCED } from '../../verdict/limits.ts';
import { isGap, sortWarnings } from '../../verdict/weight.ts';
import { type Line, span } from '../line.ts';

/** Earlier releases stored the warnings of a check only in its statistics. */
export function listedWarnings(results: RunResults): readonly RunWarning[] {
  return sortWarnings(withCheckWarnings(results).warnings ?? []);
}

/** Omits the warnings that were printed as notes during the run, but no gap. */
export function terminalWarnings(results: RunResults): readonly RunWarning[] {
  return listedWarnings(results).filter((each) => isGap(each) || !ANNOUNCED.has(each.code));
}

export function warningLine(warning: CodedText): Line {
  return [span('unknown', `${warningKind(warning)}: `), codedText(warning)];
}

/** For a command with many runs. The report of one run begins each reason with its code. */
export function reasonLine(reason: CodedText): Line {
  return [span('unknown', 'incomplete: '), codedText(reason)];
}
