// The failovers of a run, for the terminal and the HTML report.

import { formatElapsed } from '../base/duration.ts';
import { count } from '../base/text.ts';
import type { RunResults } from '../run/types.ts';
import type { RunNote } from './recovery.ts';

/** Empty if the system has no leader, or if the run had neither faults nor failovers. */
export function failoverNotes(results: RunResults): readonly RunNote[] {
  const { failovers, failoverMs, faults, doubts, warnings = [] } = results;
  const facts = [
    ...(failovers ? [`${count(failovers, 'failover')} seen`] : []),
    ...(failoverMs === undefined ? [] : [`measured failover time: ${formatElapsed(failoverMs)}`]),
  ];
  const notes = facts.length === 0 ? [] : [{ text: facts.join('; '), isWarning: false }];
  const isReported = [...doubts, ...warnings].some(({ code }) => code === 'no-failover');
  if (failovers !== 0 || faults.length === 0 || isReported) return notes;
  const text = 'no failover seen: the faults did not test a change of leader';
  return [...notes, { text, isWarning: true }];
}
