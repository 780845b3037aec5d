// Reports the failures of a config's hooks, so that no check blames the system for them.

import { messageOf } from '../../base/errors.ts';
import { clip, sanitize } from '../../base/text.ts';
import type { LiveRun } from '../live-run.ts';

/** Includes the cause: `fetch` reports every network error as "fetch failed". */
export function describeError(error: unknown): string {
  const cause = error instanceof Error && error.cause !== undefined ? messageOf(error.cause) : '';
  const message = messageOf(error);
  return clip(sanitize(message.includes(cause) ? message : `${message} (${cause})`), 300);
}

/** Ends the run, because each later check of progress would only repeat this failure. */
export function endForHook({ failures, signals }: LiveRun, text: string): void {
  if (!signals.run.aborted) failures.give({ code: 'hook-failed', text, endedRun: true });
}
