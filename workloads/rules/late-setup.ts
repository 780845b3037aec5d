// An effect of the setup that arrives after the first action looks like a wrong sum.

import type { Checker } from '../../checkers/checker.ts';
import { objectIn } from '../../src/base/json.ts';

const WARNING =
  'a late effect of the setup would also change this sum; if the setup starts background work, end it with a step that waits for that work';

/** Adds a warning to a violation of a sum. */
export function warnOfLateSetup(checker: Checker): Checker {
  return {
    ...checker,
    async check(...input) {
      const result = await checker.check(...input);
      if (result.verdict !== 'invalid') return result;
      const { warnings = [], ...statistics } = objectIn(result.statistics);
      return { ...result, statistics: { ...statistics, warnings: [warnings, WARNING].flat() } };
    },
  };
}
