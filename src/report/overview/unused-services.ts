// The services that received no request in a run, for the terminal and the HTML report.

import type { RunResults } from '../../results/run.ts';
import type { RunNote } from './recovery.ts';

/** A recorded count of zero. It shows, for example, that the clients bypassed the application. */
export function unusedServiceNotes({ services }: Pick<RunResults, 'services'>): readonly RunNote[] {
  const names = services?.withoutRequest ?? [];
  if (names.length === 0) return [];
  return [{ text: `services that got no request: ${names.join(', ')}`, isWarning: false }];
}
