import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { failoverNotes } from '../../../src/report/overview/failovers.ts';
import type { RunResults } from '../../../src/results/run.ts';
import { ResumedCommits } from '../../../src/run/summaries/resumed-commits.ts';

/** What three new primaries of a MongoDB 8.3.7 shard logged: 0, 3 and 1 unfinished commits. */
const LINES = readFileSync(
  new URL('../../fixtures/mongodb-coordinator.txt', import.meta.url),
  'utf8',
)
  .trim()
  .split('\n');

it("adds up the commits that MongoDB's coordinators resumed", () => {
  const resumed = new ResumedCommits();
  const totals = [...LINES, '{"msg":"Other","attr":{"numPendingTransactions":9}}'].map((text) => {
    resumed.record('n1', 0, { kind: 'line', text });
    return resumed.count;
  });
  expect(totals).toEqual([0, 3, 4, 4]);
});

it('reports them beside the failovers', () => {
  const results = { failovers: 3, resumedCommits: 4, faults: [], doubts: [] };
  expect(failoverNotes(results as unknown as RunResults)).toEqual([
    { text: '3 failovers seen; coordinators resumed 4 interrupted commits', isWarning: false },
  ]);
});
