// The topology and the failovers of a run, for the terminal and the HTML report.

import { formatElapsed } from '../../base/duration.ts';
import { count } from '../../base/text.ts';
import type { RunResults } from '../../results/run.ts';
import { describeTopology } from '../../system/topology.ts';
import type { RunNote } from './recovery.ts';

export function failoverNotes(results: RunResults): readonly RunNote[] {
  const { topology, failovers, failoverMs, resumedCommits, faults } = results;
  const couldFailOver = faults.length > 0 && topology?.kind !== 'leaderless';
  const isCounted = failovers !== undefined && (failovers > 0 || couldFailOver);
  const facts = [
    ...(isCounted ? [`${count(failovers, 'failover')} seen`] : []),
    ...(failoverMs === undefined ? [] : [`measured failover time: ${formatElapsed(failoverMs)}`]),
    ...(resumedCommits
      ? [`coordinators resumed ${count(resumedCommits, 'interrupted commit')}`]
      : []),
  ];
  return [
    ...(topology === undefined ? [] : [`topology: ${describeTopology(topology)}`]),
    ...(facts.length === 0 ? [] : [facts.join('; ')]),
  ].map((text) => ({ text, isWarning: false }));
}
