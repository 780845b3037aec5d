// What each reason code means to each consumer outside sweeps. A change of the table is a change of results.

import { expect, it } from 'vitest';
import { gateCell } from '../../../src/campaign/cell-gate.ts';
import { endOfResults } from '../../../src/campaign/run-end.ts';
import { resultsOfHistory } from '../../../src/check/history-results.ts';
import { runDocument } from '../../../src/cli/run/report.ts';
import { unlessDistorted } from '../../../src/run/judging/distortions.ts';
import { recordedIn } from '../../../src/run/judging/judge.ts';
import { idleNemeses } from '../../../src/search/applicable.ts';
import { endedEarly, hasRuntimeFailed } from '../../../src/verdict/run-facts.ts';
import { planOfSeeds, ran } from '../campaign/support/campaigns.ts';

const codes = [
  'action-untested',
  'assertions-dropped',
  'checker-crashed',
  'checker-undecided',
  'checkers-disagree',
  'client-answered-late',
  'client-misspoke',
  'client-went-on',
  'data-outside-volumes',
  'disk-full',
  'engine-lost',
  'fault-not-carried-out',
  'fault-without-evidence',
  'faults-met-nothing',
  'final-reads-failed',
  'interrupted',
  'no-checker',
  'no-failover',
  'no-message-cut',
  'no-operation-under-fault',
  'no-recovery',
  'no-stored-data-hit',
  'no-used-link-hit',
  'node-behind',
  'node-exited',
  'node-misspoke',
  'node-stuck',
  'node-untested',
  'nondeterminism',
  'not-simulated',
  'operations-failed',
  'record-lost',
  'rehearsal-failed',
  'required-operation-missing',
  'tunnel-stalled',
];
const causes = [
  'all-refused',
  'overloaded',
  'observation-failed',
  'untraced',
  'unconfirmed',
  'cut-short',
];

const anomalies = [{ kind: 'stale', summary: 'a stale read', ops: [] }];
const violated = { reads: { verdict: 'invalid', anomalies, statistics: {} } };
const entry = { signature: 'reads/stale', reason: 'x', expires: '2099-01-01', strict: false };
const gone = { ...entry, signature: 'reads/lost', strict: true };
const missed = { kind: 'kill', resolved: {}, evidence: { missed: true } };

it('gives each reason code and cause its recorded meaning', async () => {
  const [cell] = planOfSeeds(1).plan.cells;
  const exitCode = (results) => runDocument({ spec: cell.spec, results, directory: '.' }).exitCode;
  const status = (results, more = {}) =>
    gateCell({ ...cell, ...more }, ran(cell.id, endOfResults(results)), '2026-01-01').status;
  const consumers = {
    run: (alone, both) => `${exitCode(alone)}/${exitCode(both)}`,
    cell: (alone, both) => `${status(alone)}/${status(both)}`,
    expected: (...runs) => runs.map((each) => status(each, { expect: 'invalid' })).join('/'),
    accepted: (_, both) => status(both, { known: [entry] }),
    strict: (...runs) => runs.map((each) => status(each, { known: [entry, gone] })).join('/'),
    endedEarly: (alone) => endedEarly(alone),
    runtimeFailed: ({ doubts }) => hasRuntimeFailed(doubts),
    violation: (alone) => unlessDistorted(violated, alone).reads.verdict,
    keptByCheck: (alone) => recordedIn(alone, { checkers: [] }).measured.doubts.length > 0,
    huntRetries: (alone) => idleNemeses({ ...alone, faults: [missed] }).length > 0,
  };
  const rows = codes.map((code) => {
    const doubts = [[], ...causes.map((cause) => [cause])].map((each) => ({
      code,
      text: code,
      causes: each,
    }));
    // A column shows several values if the cause matters.
    const columns = Object.values(consumers).map((consumer) => {
      const values = doubts.map((doubt) =>
        consumer(resultsOfHistory({}, [], [doubt]), resultsOfHistory(violated, [], [doubt])),
      );
      return [...new Set(values)].join('|');
    });
    return [code, ...columns];
  });
  const lines = [['code', ...Object.keys(consumers)], ...rows].map((row) => `${row.join('\t')}\n`);
  await expect(lines.join('')).toMatchFileSnapshot('golden.tsv');
});
