// Reports the failures of a config's hooks, so that no check blames the system for them.

import { messageOf } from '../../base/errors.ts';
import { clip, sanitize } from '../../base/text.ts';
import type { Failures } from '../live/failures.ts';
import type { RunSignals } from '../live/run-signals.ts';

export interface EndableRun {
  readonly failures: Failures;
  readonly signals: RunSignals;
}

/** Includes the cause: `fetch` reports every network error as "fetch failed". */
export function describeError(error: unknown): string {
  const cause = error instanceof Error && error.cause !== undefined ? messageOf(error.cause) : '';
  const message = messageOf(error);
  return clip(sanitize(message.includes(cause) ? message : `${message} (${cause})`), 300);
}

/** Ends the run, because each later check of progress would only repeat this failure. */
export function endForHook({ failures, signals }: EndableRun, text: string): void {
  if (!signals.run.aborted) failures.give({ code: 'hook-failed', text, endedRun: true });
}
