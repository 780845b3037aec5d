// The topology and the failovers of a run, for the terminal and the HTML report.

import { formatElapsed } from '../base/duration.ts';
import { count } from '../base/text.ts';
import type { RunResults } from '../results/run.ts';
import { describeTopology } from '../system/topology.ts';
import type { RunNote } from './recovery.ts';

export function failoverNotes(results: RunResults): readonly RunNote[] {
  const {
    topology,
    failovers,
    failoverMs,
    resumedCommits,
    faults,
    doubts,
    warnings = [],
  } = results;
  const facts = [
    ...(failovers ? [`${count(failovers, 'failover')} seen`] : []),
    ...(failoverMs === undefined ? [] : [`measured failover time: ${formatElapsed(failoverMs)}`]),
    ...(resumedCommits
      ? [`coordinators resumed ${count(resumedCommits, 'interrupted commit')}`]
      : []),
  ];
  const notes = [
    ...(topology === undefined ? [] : [`topology: ${describeTopology(topology)}`]),
    ...(facts.length === 0 ? [] : [facts.join('; ')]),
  ].map((text) => ({ text, isWarning: false }));
  const isReported = [...doubts, ...warnings].some(({ code }) => code === 'no-failover');
  if (failovers !== 0 || faults.length === 0 || isReported || topology?.kind === 'leaderless')
    return notes;
  const text = 'no failover seen: the faults did not test a change of leader';
  return [...notes, { text, isWarning: true }];
}
