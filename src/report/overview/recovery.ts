// Recovery times and crashes, for the terminal and the HTML report.

import { formatElapsed, formatMoment } from '../../base/duration.ts';
import { count, sentenceList } from '../../base/text.ts';
import type { FaultRecord, FaultRecovery } from '../../faults/fault-record.ts';
import type { Crash, RunResults } from '../../results/run.ts';

export interface RunNote {
  readonly text: string;
  readonly isWarning: boolean;
}

/** Longer lists are summarised. */
const LISTED_MAX = 8;

export function recoveryText({ outcome, afterMs }: FaultRecovery): string {
  const time = formatElapsed(afterMs);
  if (outcome === 'recovered') return `recovered in ${time}`;
  return outcome === 'interrupted' ? `no recovery seen in ${time}` : `not recovered after ${time}`;
}

export function recoveryNotes(results: RunResults): readonly RunNote[] {
  const { verdict, faults, crashes = [] } = results;
  // The turns of a quorum rehearsal follow each other at once by design.
  const isTurn = ({ evidence }: FaultRecord): boolean =>
    results.topology?.kind === 'leaderless' && evidence.ending?.condition === 'serving';
  const unseen = faults.filter(
    (fault) => fault.recovery?.outcome === 'interrupted' && !isTurn(fault),
  );
  const hidden = crashes.length - LISTED_MAX;
  const warnings = [
    ...(unseen.length === 0 || verdict === 'invalid'
      ? []
      : [`the run continued before the system had recovered from ${idsOf(unseen)}`]),
    ...crashes.slice(0, LISTED_MAX).map(crashText),
    ...(hidden > 0 ? [`${count(hidden, 'more crash', 'more crashes')} in results.json`] : []),
  ];
  return [...timeNotes(faults), ...warnings.map((text) => ({ text, isWarning: true }))];
}

function timeNotes(faults: readonly FaultRecord[]): readonly RunNote[] {
  const times = faults.flatMap(({ id, kind, recovery }) =>
    recovery?.outcome === 'recovered' ? { name: `${id} ${kind}`, ms: recovery.afterMs } : [],
  );
  const sorted = times.toSorted((a, b) => a.ms - b.ms);
  const [median, longest] = [sorted[sorted.length >> 1], sorted.at(-1)];
  if (median === undefined || longest === undefined) return [];
  const text =
    times.length <= LISTED_MAX
      ? times.map(({ name, ms }) => `${name} ${formatElapsed(ms)}`).join(', ')
      : `median ${formatElapsed(median.ms)}, longest ${formatElapsed(longest.ms)} (${longest.name})`;
  return [{ text: `time to recover: ${text}`, isWarning: false }];
}

const RESTARTS: Readonly<Record<Crash['restart'], string>> = {
  policy: 'restarted by its policy',
  forced: 'restarted by Ordeal',
  none: 'not restarted',
};

function crashText({ node, time, times, faults, restart, reason }: Crash): string {
  const when = `${times > 1 ? `${times} times from` : 'at'} ${formatMoment(time)}`;
  const cause = faults.length === 0 ? 'no fault' : `fault ${faults.join(', ')}`;
  return `crash of ${node} ${when} (${cause}; ${RESTARTS[restart]}): ${reason}`;
}

function idsOf(faults: readonly FaultRecord[]): string {
  if (faults.length > LISTED_MAX) return count(faults.length, 'fault');
  return sentenceList(faults.map(({ id }) => id));
}
