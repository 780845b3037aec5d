// What each check saw, for the terminal and the HTML report.

import { objectIn } from '../../base/json.ts';
import type { RunResults } from '../../results/run.ts';

/** Names the guarantee that was checked, unless a checker has that very name. */
export function guaranteeTexts({
  guarantee,
  checkers,
}: Pick<RunResults, 'guarantee'> & { readonly checkers: object }): readonly string[] {
  return guarantee === undefined || guarantee.text in checkers ? [] : [guarantee.text];
}

/** The guarantee, and each check's statistic `judged`. */
export function checkNotes(results: Pick<RunResults, 'checkers' | 'guarantee'>): readonly string[] {
  const ofCheckers = Object.values(results.checkers).flatMap(({ statistics }) => {
    const { judged } = objectIn(statistics);
    return typeof judged === 'string' ? judged : [];
  });
  return [...guaranteeTexts(results), ...ofCheckers];
}
