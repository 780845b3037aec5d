// Finds the checkers that passed only because the history had nothing for them to check.

import type { CheckResult } from '../../checkers/checker.ts';
import { objectIn } from '../base/json.ts';

/** By checker, what the history lacked. */
export type IdleCheckers = Readonly<Record<string, string>>;

/** Such a checker gives the reason in its statistic `idle`. */
export function idleCheckersOf(checkers: Readonly<Record<string, CheckResult>>): IdleCheckers {
  return Object.fromEntries(
    Object.entries(checkers).flatMap(([name, { verdict, statistics }]) => {
      const { idle } = objectIn(statistics);
      return verdict === 'valid' && typeof idle === 'string' ? [[name, idle]] : [];
    }),
  );
}
