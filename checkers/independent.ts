// Histories of many objects that know nothing of each other, as jepsen.independent writes them:
// every key has a history of its own, and each is judged by itself. Counterpart:
// jepsen.independent/checker.

import type { Json, JsonObject } from '../src/base/json.ts';
import type { History, Op } from '../src/history/types.ts';
import { type Checker, type CheckResult, MALFORMED_OPERATION } from './checker.ts';

/**
 * Judges each key of a history by itself, where its operations have keys. Keys whose history
 * `tells` nothing are left out.
 */
export function independentKeys(
  checker: Checker,
  tells: (history: History) => boolean = () => true,
): Checker {
  return {
    name: checker.name,
    promise: checker.promise,
    async check(history, budget) {
      const parts = [...partsByKey(history)].filter(([, part]) => tells(part));
      if (parts.length === 0) return checker.check(history, budget);
      const deadline = budget.now() + budget.timeMsMax;
      const results = new Map<string, CheckResult>();
      for (const [key, part] of parts) {
        const timeMsMax = Math.max(0, deadline - budget.now());
        const result = await checker.check(part, { ...budget, timeMsMax });
        // An operation that no checker can read is a mistake in the file, whatever the rest shows.
        if (isMalformed(result)) return result;
        results.set(key, result);
      }
      return together(results);
    },
  };
}

/** The events of clients by key, in order of first appearance; none where nothing has a key. */
function partsByKey(history: readonly Op[]): ReadonlyMap<string, Op[]> {
  const parts = new Map<string, Op[]>();
  if (!history.some(({ key, process }) => key !== undefined && process !== 'nemesis')) return parts;
  for (const op of history) {
    if (op.process === 'nemesis') continue;
    const part = parts.get(op.key ?? '');
    if (part === undefined) parts.set(op.key ?? '', [op]);
    else part.push(op);
  }
  return parts;
}

/** One result of all: a violation stands whatever else is unknown. */
function together(results: ReadonlyMap<string, CheckResult>): CheckResult {
  const all = [...results];
  const counts = { keys: all.length, 'invalid-keys': 0, 'undecided-keys': 0 };
  const anomalies = all.flatMap(([key, result]) => {
    if (result.verdict === 'unknown') counts['undecided-keys']++;
    if (result.verdict !== 'invalid') return [];
    counts['invalid-keys']++;
    return result.anomalies.map((anomaly) => {
      const summary = `in the history of key ${JSON.stringify(key)}: ${anomaly.summary}`;
      return { ...anomaly, summary, key: anomaly.key ?? key };
    });
  });
  const [worst] = [...all].sort(
    ([, a], [, b]) => WORST.indexOf(a.verdict) - WORST.indexOf(b.verdict),
  );
  const [key, result] = worst as [string, CheckResult];
  const statistics: Json = { ...(result.statistics as JsonObject | undefined), ...counts };
  switch (result.verdict) {
    case 'valid':
      return { verdict: 'valid', statistics };
    case 'invalid':
      return { verdict: 'invalid', anomalies, statistics };
    case 'unknown': {
      const reason = `the history of key ${JSON.stringify(key)}: ${result.reason}`;
      return { verdict: 'unknown', reason, statistics };
    }
  }
}

const WORST: readonly CheckResult['verdict'][] = ['invalid', 'unknown', 'valid'];

function isMalformed({ statistics }: CheckResult): boolean {
  return (statistics as JsonObject | undefined)?.[MALFORMED_OPERATION] !== undefined;
}
