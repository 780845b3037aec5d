// Runs checkers on the history of a run. A long history is checked in windows if possible, and is
// otherwise loaded if it fits in memory.

import { checkEvents, needsArray } from '../../../checkers/accepts-events.ts';
import type { CheckBudget, Checker, CheckResult } from '../../../checkers/checker.ts';
import {
  type Classification,
  classifierOfPart,
  type DiagnosisBudget,
  withClassifier,
} from '../../../checkers/diagnosis/classifier.ts';
import { timeLeft } from '../../../checkers/time-left.ts';
import { NeedsWholeHistory, windowedCheckOf } from '../../../checkers/windows/windowed-check.ts';
import { count } from '../../base/text.ts';
import type { Events } from '../../history/events.ts';
import { PackedHistory } from '../../history/packed/packed-history.ts';
import { isInMemory, type RecordedHistory } from '../../history/recorded-history.ts';
import type { History } from '../../history/types.ts';
import { undecidedKeysOf } from '../../verdict/run-facts.ts';
import { type CheckersBudget, runCheckers } from '../judging/run-checkers.ts';
import {
  availableBytes,
  BYTES_PER_EVENT,
  bytesPerEvent,
  describeBytes,
  HEAP_SETTING,
} from './memory-need.ts';

/**
 * The time budget of a long history applies to each window, or to this many events. A fixed budget
 * would make every sufficiently long run `unknown`.
 */
const EVENTS_PER_BUDGET = 500_000;
/** A loaded history may take this part of the available memory; checkers need the rest. */
const HISTORY_SHARE = 0.55;
/** Measuring the memory costs more than loading an event, and this many events need little. */
const MEASURE_EVERY = 4_096;

/** `available` returns the number of bytes that are still free. */
export function checkRecorded(
  checkers: readonly Checker[],
  history: RecordedHistory,
  shared: CheckersBudget,
  windowEvents: number,
  available: () => number = availableBytes,
): Promise<Record<string, CheckResult>> {
  if (isInMemory(history)) return runCheckers(checkers, history, shared);
  const free = available();
  const eventsMax = free / BYTES_PER_EVENT;
  let loaded: History | null | undefined;
  let packed: PackedHistory | undefined;
  const whole = (checker: Checker): Events | null => {
    if (!needsArray(checker)) {
      if (history.length * bytesPerEvent([checker]) > free) return null;
      packed ??= PackedHistory.of(history);
      return packed;
    }
    if (loaded === undefined) loaded = load(history, available);
    return loaded;
  };
  // Windows stop at the first violations, so only the whole history shows that no other remains.
  const classifyWhole = async (
    checker: Checker,
    budget: DiagnosisBudget,
  ): Promise<Classification> => {
    const fits = history.length <= eventsMax * HISTORY_SHARE && budget.spend(history.length);
    const events = fits ? whole(checker) : null;
    const result = events && (await checkEvents(checker, events, budget));
    // A key that is undecided on this smaller budget may be one that the windows found invalid.
    return result?.verdict === 'invalid' && undecidedKeysOf({ checkers: { result } }).length === 0
      ? classifierOfPart(result)(budget)
      : { occurrences: [], rest: [] };
  };
  const checkLong = async (checker: Checker, budget: CheckBudget): Promise<CheckResult> => {
    const windowed = windowedCheckOf(checker);
    let why = '';
    if (windowed !== undefined && (windowed.isComplete || whole(checker) === null)) {
      try {
        const result = await windowed.check(history, {
          ...budget,
          windowEvents,
          eventsMax,
          // Each window reads this when it starts.
          get timeMsMax() {
            return timeLeft(budget);
          },
        });
        return withClassifier(result, (limits) => classifyWhole(checker, limits));
      } catch (error) {
        if (!(error instanceof NeedsWholeHistory)) throw error;
        why = ` (${error.message})`;
      }
    }
    const events = whole(checker);
    if (events === null) return { verdict: 'unknown', reason: tooLarge(checker, history, why) };
    const timeMsMax = budget.timeMsMax * Math.ceil(events.length / EVENTS_PER_BUDGET);
    return checkEvents(checker, events, {
      ...budget,
      timeMsMax: timeLeft({ ...budget, timeMsMax }),
    });
  };
  const adapted = checkers.map((checker): Checker => {
    const { name, promise } = checker;
    return { name, promise, check: (_, budget) => checkLong(checker, budget) };
  });
  return runCheckers(adapted, [], shared);
}

/** Null if the history does not fit. Events differ too much in size to rely on an estimate. */
function load(history: RecordedHistory, available: () => number): History | null {
  const reserve = available() * (1 - HISTORY_SHARE);
  const events = [];
  for (const op of history) {
    if (events.push(op) % MEASURE_EVERY === 1 && available() <= reserve) return null;
  }
  return events;
}

function tooLarge(checker: Checker, { length }: RecordedHistory, why: string): string {
  const need = `${count(length, 'event')}, about ${describeBytes(length * bytesPerEvent([checker]))}`;
  return `the check needs the whole history${why}, which exceeds the memory budget (${need}); raise ${HEAP_SETTING}, and run \`ordeal check\` on this run`;
}
