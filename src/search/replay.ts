// Repeats a stored run. A simulated run comes out the same, byte for byte, or something has leaked
// into it; then the first event that differs is named.

import { statSync } from 'node:fs';
import { createRealClock } from '../base/clock.ts';
import { InputError, InterruptedError, messageOf } from '../base/errors.ts';
import { formatOp } from '../history/jsonl.ts';
import { linesBefore, linesFrom } from '../history/text-lines.ts';
import { requireHistory, type StoredRun } from '../run/stored/stored-run.ts';
import type { RunOutcome } from '../run/types.ts';
import { type Comparison, HistoryComparer } from './compare-histories.ts';
import { type SimulateOptions, simulate } from './simulate.ts';
import { softwareChanges } from './software-changes.ts';

export interface Replayed {
  /** Null where the replay was ended because it had left the stored run behind. */
  readonly outcome: RunOutcome | null;
  readonly comparison: Comparison;
  /** How Node.js, the programs and the databases differ from those of the stored run. */
  readonly changes: readonly string[];
}

/**
 * How far a replay may go on after the last event that was stored: a run waits for its cluster, and
 * for final reads, no longer than this. Nanoseconds.
 */
const BEYOND_NS_MAX = 60e9;
/** How often that is looked at, in real time. */
const LOOK_MS = 100;

/** Repeats a simulated run and compares. */
export async function replaySimulated(run: StoredRun, options: SimulateOptions): Promise<Replayed> {
  // Read first: a run without its history cannot be compared with anything.
  const path = requireHistory(run.directory);
  const end = endOfStored(path);
  const stored = textsIn(path);
  try {
    return await replayAgainst(run, new HistoryComparer(stored), end, options);
  } finally {
    stored.return();
  }
}

/** `end` is the time of the last stored event. */
async function replayAgainst(
  run: StoredRun,
  comparer: HistoryComparer,
  end: number,
  options: SimulateOptions,
): Promise<Replayed> {
  let now = 0;
  // A spec that was changed since may ask for a day where the run took seconds.
  const leftBehind = new AbortController();
  const clock = createRealClock();
  const look = (): void => {
    if (now > end + BEYOND_NS_MAX) leftBehind.abort();
    else timer = clock.setTimer(LOOK_MS, look);
  };
  let timer = clock.setTimer(LOOK_MS, look);
  const { observer, onMessage, signal } = options;
  let changes: readonly string[] = [];
  const outcome = await simulate(run.test.spec, {
    ...options,
    signal: AbortSignal.any([leftBehind.signal, ...(signal === undefined ? [] : [signal])]),
    onFacts(facts) {
      changes = softwareChanges(run.test.facts, facts);
      options.onFacts?.(facts);
    },
    onMessage(message) {
      now = message.time;
      onMessage?.(message);
    },
    observer: {
      ...observer,
      op(op) {
        now = op.time;
        comparer.push(formatOp(op));
        observer?.op?.(op);
      },
    },
  })
    .catch((error: unknown) => {
      if (error instanceof InterruptedError && leftBehind.signal.aborted) return null;
      throw error;
    })
    .finally(() => timer.cancel());
  return { outcome, comparison: comparer.finish(), changes };
}

/** The time of the last event that is whole; nanoseconds. */
function endOfStored(path: string): number {
  const [last, previous] = linesBefore(path, sizeOf(path));
  const times = [last, previous].map((line) => /"time":(\d{1,16})/.exec(line?.text ?? '')?.[1]);
  return Math.max(0, ...times.map((time) => Number(time ?? 0)));
}

function* textsIn(path: string): Generator<string, void> {
  for (const { text } of linesFrom(path)) yield text;
}

function sizeOf(path: string): number {
  try {
    return statSync(path).size;
  } catch (cause) {
    throw new InputError({ message: `${path} cannot be read: ${messageOf(cause)}`, cause });
  }
}
