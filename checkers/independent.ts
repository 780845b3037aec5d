// Histories of many independent objects, as jepsen.independent writes them: the history of each key
// is checked separately. Counterpart: jepsen.independent/checker.

import type { Json, JsonObject } from '../src/base/json.ts';
import { type RecordedHistory, someEvent } from '../src/history/recorded-history.ts';
import type { History, Op } from '../src/history/types.ts';
import { acceptsEvents, checkEvents } from './accepts-events.ts';
import {
  type Anomaly,
  type CheckBudget,
  type Checker,
  type CheckResult,
  MALFORMED_OPERATION,
  type OnlineCheck,
  type OnlineViolation,
} from './checker.ts';
import {
  type Classification,
  type Classifier,
  classifierOfPart,
  type DiagnosisBudget,
  type Occurrence,
  withClassifier,
} from './diagnosis/classifier.ts';
import { eventLoopTurn } from './linearizable/check.ts';
import { isPastDeadline, OUT_OF_TIME } from './time-left.ts';
import { keyWindows } from './windows/key-windows.ts';
import { RecentKeys } from './windows/recent-keys.ts';
import { NeedsWholeHistory, type WindowBudget, withWindows } from './windows/windowed-check.ts';

type KeyFilter = (history: History) => boolean;

/** Of a long history, only this many anomalies are described, and then the first of each new kind. */
const LONG_ANOMALIES_MAX = 1_000;

/** Checks each key separately, if the operations have keys. Skips keys that `isRelevant` rejects. */
export function independentKeys(checker: Checker, isRelevant?: KeyFilter): Checker {
  const { name, promise, online, needsCompleteRun } = checker;
  const check = acceptsEvents(async (history, budget) => {
    const results = new KeyResults(checker, isRelevant, Infinity);
    await results.checkKeys(history, budget);
    return results.combined() ?? checkEvents(checker, history, budget);
  });
  const inWindows = async (
    history: RecordedHistory,
    budget: WindowBudget,
  ): Promise<CheckResult> => {
    const results = new KeyResults(checker, isRelevant, LONG_ANOMALIES_MAX);
    for (const window of keyWindows(history, budget)) {
      await results.checkKeys(window, budget);
      await eventLoopTurn();
      const isLate = isPastDeadline(budget);
      if (!isLate && budget.signal?.aborted !== true) continue;
      const partial = results.combined();
      if (partial?.verdict === 'invalid') return partial;
      return isLate ? OUT_OF_TIME : { verdict: 'unknown', reason: 'the check was cancelled' };
    }
    const combined = results.combined();
    if (combined === null) throw new NeedsWholeHistory('no key has anything to check');
    if (combined.verdict !== 'invalid') return combined;
    // A report shows only the time around the first anomaly, so that should be the earliest.
    const end = ({ ops }: Anomaly): number => ops.at(-1) ?? 0;
    return { ...combined, anomalies: combined.anomalies.toSorted((a, b) => end(a) - end(b)) };
  };
  // Whether a key is relevant is known only at the end.
  const live =
    online !== undefined && isRelevant === undefined ? { online: () => onlineByKey(online) } : {};
  const partial = needsCompleteRun === undefined ? {} : { needsCompleteRun };
  return withWindows(
    { name, promise, check, ...live, ...partial },
    { isComplete: true, check: inWindows },
  );
}

function onlineByKey(create: () => OnlineCheck): OnlineCheck {
  const checks = new RecentKeys<OnlineCheck>();
  let violation: OnlineViolation | null = null;
  return {
    push(op) {
      if (violation !== null || op.process === 'nemesis') return violation;
      const found = checks.use(op.key ?? '', create)?.push(op) ?? null;
      violation = found === null || op.key === undefined ? found : { key: op.key, ...found };
      return violation;
    },
    advance: () => violation,
  };
}

/** The events of clients by key, in order of first appearance; none where nothing has a key. */
function partsByKey(history: Iterable<Op>): ReadonlyMap<string, Op[]> {
  const parts = new Map<string, Op[]>();
  if (!someEvent(history, ({ key, process }) => key !== undefined && process !== 'nemesis'))
    return parts;
  for (const op of history) {
    if (op.process === 'nemesis') continue;
    const part = parts.get(op.key ?? '');
    if (part === undefined) parts.set(op.key ?? '', [op]);
    else part.push(op);
  }
  return parts;
}

const WORST: readonly CheckResult['verdict'][] = ['invalid', 'unknown', 'valid'];

/** Combines the results of keys: a violation stands whatever else is unknown. */
class KeyResults {
  readonly #checker: Checker;
  readonly #isRelevant: KeyFilter | undefined;
  readonly #anomaliesMax: number;
  readonly #counts = { keys: 0, 'invalid-keys': 0, 'undecided-keys': 0 };
  /** Statistics such as `stale-count`, summed over all keys. */
  readonly #totals: Record<string, number> = {};
  readonly #anomalies: Anomaly[] = [];
  readonly #kinds = new Set<string>();
  /** Empty for a long history, because a classifier keeps its events in memory. */
  readonly #classifiers = new Map<string, Classifier>();
  #worst: { readonly key: string; readonly result: CheckResult } | null = null;
  /** An operation that no checker can read is a mistake in the file, whatever the rest shows. */
  #malformed: CheckResult | null = null;

  constructor(checker: Checker, isRelevant: KeyFilter | undefined, anomaliesMax: number) {
    this.#checker = checker;
    this.#isRelevant = isRelevant;
    this.#anomaliesMax = anomaliesMax;
  }

  async checkKeys(history: Iterable<Op>, budget: CheckBudget): Promise<void> {
    const parts = partsByKey(history);
    const deadline = budget.now() + budget.timeMsMax;
    for (const [key, part] of parts) {
      if (this.#malformed !== null) return;
      if (this.#isRelevant?.(part) === false) continue;
      const timeMsMax = Math.max(0, deadline - budget.now());
      if (isPastDeadline(budget)) this.#add(key, OUT_OF_TIME);
      else this.#add(key, await this.#checker.check(part, { ...budget, timeMsMax }));
    }
  }

  /** Null if no key was checked. */
  combined(): CheckResult | null {
    if (this.#malformed !== null || this.#worst === null) return this.#malformed;
    const { key, result } = this.#worst;
    const statistics: Json = {
      ...(result.statistics as JsonObject | undefined),
      ...this.#totals,
      ...this.#counts,
    };
    switch (result.verdict) {
      case 'valid':
        return { verdict: 'valid', statistics };
      case 'invalid':
        return withClassifier(
          { verdict: 'invalid', anomalies: this.#anomalies, statistics },
          (budget) => classifyKeys(this.#classifiers, budget),
        );
      case 'unknown': {
        const reason = `the history of key ${JSON.stringify(key)}: ${result.reason}`;
        return { verdict: 'unknown', reason, statistics };
      }
    }
  }

  #add(key: string, result: CheckResult): void {
    if (isMalformed(result)) this.#malformed = result;
    const worst = this.#worst?.result.verdict;
    if (worst === undefined || WORST.indexOf(result.verdict) < WORST.indexOf(worst)) {
      this.#worst = { key, result };
    }
    this.#counts.keys++;
    for (const [name, value] of Object.entries(result.statistics ?? {})) {
      if (name.endsWith('-count') && typeof value === 'number')
        this.#totals[name] = (this.#totals[name] ?? 0) + value;
    }
    if (result.verdict === 'unknown') this.#counts['undecided-keys']++;
    if (result.verdict !== 'invalid') return;
    this.#counts['invalid-keys']++;
    if (this.#anomaliesMax === Infinity) this.#classifiers.set(key, classifierOfPart(result));
    for (const anomaly of result.anomalies) {
      if (this.#anomalies.length >= this.#anomaliesMax && this.#kinds.has(anomaly.kind)) continue;
      this.#kinds.add(anomaly.kind);
      this.#anomalies.push({
        ...anomaly,
        summary: ofKey(key, anomaly.summary),
        key: anomaly.key ?? key,
      });
    }
  }
}

function ofKey(key: string, summary: string): string {
  return `in the history of key ${JSON.stringify(key)}: ${summary}`;
}

/** A transaction has keys of its own, inside the history of one independent key. */
function occurrenceOn(key: string, occurrence: Occurrence): Occurrence {
  if ((occurrence.key ?? key) === key) return { ...occurrence, key };
  const where = `(in the history of key ${JSON.stringify(key)})`;
  return { ...occurrence, assumption: `${occurrence.assumption} ${where}` };
}

async function classifyKeys(
  classifiers: ReadonlyMap<string, Classifier>,
  budget: DiagnosisBudget,
): Promise<Classification> {
  const parts: (Classification & { readonly key: string })[] = [];
  for (const [key, classify] of classifiers) parts.push({ key, ...(await classify(budget)) });
  return {
    occurrences: parts.flatMap(({ key, occurrences }) =>
      occurrences.map((each) => occurrenceOn(key, each)),
    ),
    rest: parts.flatMap(({ key, rest }) =>
      rest.map(({ kind, summary }) => ({ kind, summary: ofKey(key, summary) })),
    ),
  };
}

function isMalformed({ statistics }: CheckResult): boolean {
  return (statistics as JsonObject | undefined)?.[MALFORMED_OPERATION] !== undefined;
}
