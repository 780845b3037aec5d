// Which scenario the title of a violation names, given the times of its evidence.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { plainText } from '../../../src/report/line.ts';
import { violationLines } from '../../../src/report/sweep/screen/violations.ts';
import { scenarioPoint } from '../../../src/sweep/events/scenario-points.ts';
import { Violations } from '../../../src/sweep/violations.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { diagnosed } from './scripted-events.ts';

/** An append from 10 to 20 ns, and a read from 30 to 40 ns. */
const HISTORY = ['append', 'append', 'read', 'read'].map((f, index) => ({
  ...{ index, time: 10 + 10 * index, type: index % 2 ? 'ok' : 'invoke', process: 0, f },
}));
const STRICT = { guarantee: { consistency: ['strict-serializable'] } };
const WEAK = { guarantee: { consistency: ['serializable'] } };
const [BEFORE, BLAMED] = [/ before any fault$/, / in a run in which bridge$/];

const withId = (id) => diagnosed('list/G0', { id, ops: [0, 2] });
const withAnomaly = (anomaly) => ({
  checkers: { list: { verdict: 'invalid', anomalies: [{ kind: 'G0', ops: [], ...anomaly }] } },
});

function start() {
  const directory = temporaryFolder('before-faults');
  const ledger = { labels: { faults: ({ point }) => point.scenario } };
  const violations = new Violations(null, ledger, () => 0, directory);
  /** The first fault of the run begins at `injectedAt`. */
  const runOf = (name, results, injectedAt, scenarios = ['bridge']) => {
    mkdirSync(join(directory, name));
    const lines = HISTORY.map((op) => `${JSON.stringify(op)}\n`);
    writeFileSync(join(directory, name, 'history.jsonl'), lines.join(''));
    return {
      name,
      faults: scenarios.map((each) => ({ point: scenarioPoint(each, true), effect: 'scenario' })),
      results: {
        scenarios: scenarios.map((_, index) => ({ id: `s${index + 1}`, from: 0, until: 9 })),
        faults: [{ id: 's1.1', kind: 'kill', injectedAt, healedAt: 99, evidence: {} }],
        ...results,
      },
    };
  };
  const screen = () =>
    violationLines({ results: { violations: violations.all } })
      .map(plainText)
      .join('\n');
  return { violations, runOf, screen };
}

it.each([
  ['a diagnosis that ends before the fault', withId('stale-read'), 41, BEFORE],
  ['a read that returns at the fault', withId('stale-read'), 40, BLAMED],
  ['a read that overlaps the fault', withId('stale-read'), 35, BLAMED],
  ['a read after the fault', withId('stale-read'), 25, BLAMED],
  ['an index that the history lacks', diagnosed('list/G0', { id: 'a', ops: [7] }), 41, BLAMED],
  ['a loss if reads must be current', { ...withId('lost-write'), ...STRICT }, 41, BLAMED],
  ['a loss if reads may be stale', { ...withId('lost-write'), ...WEAK }, 41, BLAMED],
  ['a possible loss in a set', withId('lost-write-or-stale-read'), 41, BLAMED],
  ['an anomaly of a model', { ...withAnomaly({ ops: [0, 2] }), ...WEAK }, 41, BEFORE],
  ['an anomaly that may list only its write', withAnomaly({ ops: [1] }), 41, BLAMED],
  ['a run without fault records', { ...withId('stale-read'), faults: [] }, 41, BLAMED],
  ['an early crash', withAnomaly({ details: { time: 40 } }), 41, BEFORE],
  ['a late crash', withAnomaly({ details: { time: 42 } }), 41, BLAMED],
  ['an anomaly without a time', withAnomaly({}), 41, BLAMED],
])('words %s', (_, results, injectedAt, text) => {
  const { violations, runOf } = start();
  const [violation] = violations.observe(runOf('run-1', results, injectedAt));
  expect(violation.text).toMatch(text);
  expect(violation.appearedIn.point.scenario).toBe('bridge');
});

it('blames no scenario for a confirmed violation that precedes its faults', () => {
  const { violations, runOf } = start();
  const run = runOf('run-1', withId('stale-read'), 41);
  expect(violations.confirm(run, run.faults)).toMatchObject([
    { text: 'TITLE before any fault', isBeforeFaults: true },
  ]);
});

it.each([
  ['leader-killed', 25, 'in a run in which leader-killed'],
  ['bridge', 41, 'before any fault'],
])('explains why run-2 with %s replaces the announced run', (scenario, injectedAt, title) => {
  const { violations, runOf, screen } = start();
  violations.observe(runOf('run-1', withId('stale-read'), 25, ['bridge', 'leader-paused']));
  expect(screen()).not.toContain('first in');
  violations.observe(runOf('run-2', withId('stale-read'), injectedAt, [scenario]));
  expect(screen()).toContain(`1. TITLE ${title}\n`);
  expect(screen()).toContain(
    '  seen      first in scenario bridge; the title describes run-2, which shows it after fewer scenarios',
  );
});

it('explains a confirmed trigger only if it is another scenario', () => {
  for (const scenario of ['bridge', 'leader-killed']) {
    const { violations, runOf, screen } = start();
    violations.observe(runOf('run-1', withId('stale-read'), 25));
    const run = runOf('run-2', withId('stale-read'), 25, [scenario]);
    violations.confirm(run, run.faults);
    expect(screen().includes('run-2, which confirmed it')).toBe(scenario !== 'bridge');
  }
});
