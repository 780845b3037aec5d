import { expect, it } from 'vitest';
import type { CheckResult, Diagnosis } from '../../../checkers/checker.ts';
import type { Op } from '../../../src/history/types.ts';
import { diagnosisLead } from '../../../src/report/html/diagnosis.ts';
import { markup } from '../../../src/report/html/markup.ts';
import { plainText } from '../../../src/report/line.ts';
import { nextSteps } from '../../../src/report/next-steps.ts';
import { summaryLine } from '../../../src/report/terminal/terminal.ts';
import { explain } from '../../../src/report/terminal/terminal-failure.ts';
import { runSpec } from '../../support/run-spec.ts';
import { resultsWith } from './support/results.ts';

const history: Op[] = [
  { index: 0, time: 1e9, type: 'invoke', process: 0, f: 'read', key: 'k' },
  { index: 1, time: 2e9, type: 'ok', process: 0, f: 'read', key: 'k', value: 1 },
];
const stale: Diagnosis = {
  id: 'stale-read',
  title: 'Reads are stale',
  summary: 'It is valid if <1> is stale.',
  key: 'k',
  ops: [1],
  count: 2,
};
const lost: Diagnosis = {
  id: 'lost-write',
  title: 'Writes are lost',
  summary: '7 is lost.',
  ops: [0],
  count: 1,
};

const anomaly = (kind: string) => ({
  kind,
  summary: `about ${kind}`,
  ops: [],
  details: { explanation: ['a cycle'] },
});
const invalid = (diagnoses: Diagnosis[], open: string[] = []): CheckResult => ({
  verdict: 'invalid',
  anomalies: ['G0', 'G1', 'G2'].map(anomaly),
  diagnoses,
  unclassified: open.map(anomaly),
});
const failed = (checkers: Record<string, CheckResult>) =>
  resultsWith({ verdict: 'invalid', checkers });
const lines = (checkers: Record<string, CheckResult>, showsAll = false) =>
  explain(failed(checkers), history, [], { showsAll, rest: 'in results.json' }).map(plainText);

it('shows one bug once, however many checkers and anomalies report it', () => {
  expect(
    lines({ a: invalid([stale]), b: invalid([{ ...stale, count: 3, alsoFits: ['lost-write'] }]) }),
  ).toEqual([
    'What broke',
    '  stale-read: Reads are stale (3 occurrences; some also fit lost-write)',
    '    key k: It is valid if <1> is stale.',
    '    #0  1.000s to 2.000s  process 0  read k → 1',
    '  violated checks: a, b',
    '  detected as G0 and 5 more anomalies; details in results.json',
  ]);
});

it('shows the cycles behind a diagnosis with --explain', () => {
  expect(
    lines({ a: invalid([stale]) }, true).filter((line) => line === '    a cycle'),
  ).toHaveLength(3);
});

it('names every other diagnosis, and every kind that was not classified', () => {
  const checkers = {
    a: invalid([stale, lost], ['G0', 'G1', 'G2']),
    b: { verdict: 'invalid', anomalies: [anomaly('G3')] },
  } as const;
  expect(lines(checkers).slice(5, -1)).toEqual([
    '  lost-write: Writes are lost (1 occurrence)',
    '    7 is lost.',
    '  not classified: a/G0: about G0',
    '  not classified: a/G1: about G1',
    '  not classified: a/G2, b/G3',
  ]);
  expect(plainText(summaryLine('file', failed(checkers)))).toBe(
    'invalid  file  stale-read: Reads are stale; also lost-write, a/G0, a/G1, a/G2, b/G3',
  );
  expect(markup`${diagnosisLead(failed(checkers))}`.markup).toMatch(
    /^<p class="lead"><code>stale-read.*&#60;1&#62;.*Also found: <code>lost-write.*Not classified: <code>b\/G3/,
  );
});

it("keeps a failed node's log, and the account of a violation without a diagnosis", () => {
  const details = { node: 'n1', time: 1e9, lastLines: ['no id'] };
  const shown = lines({
    a: { verdict: 'invalid', anomalies: [{ kind: 'odd', summary: 'an odd read', ops: [1] }] },
    b: {
      verdict: 'invalid',
      anomalies: [{ kind: 'crashed', summary: 'n1 exited', ops: [], details }],
      diagnoses: [
        {
          id: 'crash/no id',
          title: 'A node crashes',
          summary: 'n1 crashed: no id.',
          ops: [],
          count: 1,
        },
      ],
      unclassified: [],
    },
  });
  expect(shown.slice(1)).toEqual([
    '  crash/no id: A node crashes (1 occurrence)',
    '    n1 crashed: no id.',
    '    crashed: n1 exited',
    '  last log lines of n1:',
    '    no id',
    '  violated check: b',
    '',
    '  odd: an odd read',
    '    #0  1.000s to 2.000s  process 0  read k → 1',
    '  violated check: a',
  ]);
});

it('suggests the next commands only after a violation', () => {
  const run = { spec: runSpec({}), directory: 'my runs/1' };
  expect(nextSteps({ ...run, results: resultsWith({}) })).toEqual([]);
  expect(
    nextSteps({ ...run, results: failed({}) }, 'a.yaml').map(({ command }) => command),
  ).toEqual([
    "npx --no ordeal shrink 'my runs/1' --config a.yaml",
    "npx --no ordeal verify 'my runs/1' --config a.yaml",
  ]);
});
