// What each check saw, and its warnings, for the terminal and the HTML report.

import { objectIn } from '../base/json.ts';
import type { RunResults } from '../results/run.ts';
import { warningsOfCheck } from '../verdict/check-warnings.ts';

export interface CheckNote {
  readonly text: string;
  readonly isWarning: boolean;
}

/** Names the guarantee that was checked, unless a checker has that very name. */
export function guaranteeTexts({
  guarantee,
  checkers,
}: Pick<RunResults, 'guarantee'> & { readonly checkers: object }): readonly string[] {
  return guarantee === undefined || guarantee.text in checkers ? [] : [guarantee.text];
}

/** The guarantee, and the statistics `judged` and `warnings`. */
export function checkNotes(
  results: Pick<RunResults, 'checkers' | 'guarantee'>,
): readonly CheckNote[] {
  const ofCheckers = Object.entries(results.checkers).flatMap(([name, result]) => {
    const { judged } = objectIn(result.statistics);
    return [
      ...(typeof judged === 'string' ? [{ text: judged, isWarning: false }] : []),
      ...warningsOfCheck(name, result).map(({ text }) => ({ text, isWarning: true })),
    ];
  });
  return [...guaranteeTexts(results).map((text) => ({ text, isWarning: false })), ...ofCheckers];
}
