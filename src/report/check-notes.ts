// What each check saw, and its warnings, for the terminal and the HTML report.

import { objectIn } from '../base/json.ts';
import type { RunResults } from '../run/types.ts';
import { warningsOfCheck } from '../verdict/check-warnings.ts';

export interface CheckNote {
  readonly text: string;
  readonly isWarning: boolean;
}

/** Reads the statistics `judged` and `warnings`. */
export function checkNotes({ checkers }: Pick<RunResults, 'checkers'>): readonly CheckNote[] {
  return Object.entries(checkers).flatMap(([name, result]) => {
    const { judged } = objectIn(result.statistics);
    return [
      ...(typeof judged === 'string' ? [{ text: judged, isWarning: false }] : []),
      ...warningsOfCheck(name, result).map(({ text }) => ({ text, isWarning: true })),
    ];
  });
}
