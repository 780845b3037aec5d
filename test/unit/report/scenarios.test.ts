// The reports of a sweep of events, and of a run whose plan consists of scenarios.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { applyKnown } from '../../../src/campaign/applied-known.ts';
import { liveLines } from '../../../src/cli/run/live-view.ts';
import { RunProgress } from '../../../src/cli/run/progress.ts';
import type { EventPoint } from '../../../src/faults/vocabulary/point.ts';
import type { ScenarioParams } from '../../../src/faults/vocabulary/scenario.ts';
import { plainText } from '../../../src/report/line.ts';
import { mainPhaseText } from '../../../src/report/overview/scenarios.ts';
import { scenarioPlans } from '../../../src/report/stored/sweep-report.ts';
import { sweepPage } from '../../../src/report/sweep/html.ts';
import { stepLists } from '../../../src/report/sweep/step-words.ts';
import { terminalSweep } from '../../../src/report/sweep/terminal.ts';
import { confirmationText } from '../../../src/report/sweep/words.ts';
import { terminalReport } from '../../../src/report/terminal/terminal.ts';
import { outcomeOfSweep } from '../../../src/sweep/outcome.ts';
import type { SweepResults, SweepViolation } from '../../../src/sweep/types.ts';
import { runSpec } from '../../support/run-spec.ts';
import { sampleSweep } from '../../support/sweep-results.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { resultsWith } from './support/results.ts';

const scenario = (name: string): EventPoint => ({
  kind: 'events',
  id: name,
  phase: 'scenario',
  scenario: name,
});
const event = 'logs <img> saved';
const rare: EventPoint = {
  ...scenario('bridge'),
  id: 'e1',
  phase: 'event',
  event,
  role: 'follower',
  occurrences: 2,
};
const params: ScenarioParams = {
  name: 'bridge',
  steps: [
    { inject: 'isolate', on: 'leader', from: 'minority' },
    { await: 'failover', failovers: 2 },
  ],
  trigger: { event, inject: 'power', on: 'there', steps: [{ heal: 'all' }, { promote: 'there' }] },
};
const plan = ['s1', 's2', 's3'].map((id) => ({
  id,
  kind: 'scenario',
  at: 0,
  until: 600_000,
  params,
}));
const spec = runSpec({ plan, timeLimitMs: 600_000 });
const unconfirmed: SweepViolation = {
  signature: 'set/lost',
  text: 'SENTENCE',
  summary: 'SUMMARY',
  faults: [{ point: rare, effect: 'power-node' }],
  isConfirmed: false,
  similar: [{ point: scenario('leader-killed'), effect: 'scenario' }],
  calls: [],
  run: 'run-2',
  foundAfterMs: 1,
};
const results: SweepResults = {
  ...sampleSweep(0),
  selection: {},
  reasons: [],
  notes: [],
  checkers: {},
  violations: [{ ...unconfirmed, isConfirmed: true, recurrence: { failed: 2, clusters: 3 } }],
  points: [
    { point: scenario('bridge'), trials: { scenario: 'passed' } },
    { point: scenario('leader-killed'), trials: { scenario: 'violated' } },
    { point: scenario('full-restart'), trials: { scenario: 'pending' } },
    {
      point: { ...rare, id: 'e2', event: 'logs a `b`', occurrences: 9 },
      trials: { 'kill-node': 'passed' },
    },
    {
      point: rare,
      trials: { 'power-node': 'violated', 'kill-node': 'skipped', 'kill-leader': 'not-reached' },
    },
  ],
};
const plans = [{ path: 'D/run-2/plan.json', url: 'run-2/plan.json', scenarios: [params] }];
const sweep = { results, directory: 'D', repeats: ['REPEAT'], plans };

it('summarises scenarios and events in a terminal', () => {
  const lines = terminalSweep({ ...sweep, page: null, resume: null, extend: null });
  expect(lines.map(plainText).join('\n')).toMatchInlineSnapshot(`
    "invalid  1 violation found in shop (sweep of events on sim, 2 runs, 12.0s, seed 1)
      3 scenarios and 4 faults at 2 events: 2 violated, 1 left to try, 1 not reached, 2 passed, 1 skipped
      gap: point-not-reached: 1 fault could not be injected, because the point did not occur again

    1. SENTENCE
       SUMMARY
       Id  set/lost
       occurred on 2 of 3 fresh clusters (run-2)
       also seen with scenario leader-killed
       Plan    D/run-2/plan.json
       Repeat  REPEAT

    Scenarios
      1 violated: leader-killed (violation 1)
      1 left to try: full-restart
      1 passed: bridge

    Events
      4 faults at 2 events: 1 violated, 1 not reached, 1 passed, 1 skipped (violation 1)

    Violated
      e1  \`<img> saved\` (a follower, scenario bridge): power-node

    Not reached
      e1  \`<img> saved\` (a follower, scenario bridge): kill-leader

    Passed
      e2  \`a \`b\`\` (a follower, scenario bridge): kill-node

    Skipped
      e1  \`<img> saved\` (a follower, scenario bridge): kill-node

    Files   D"
  `);
});

it('leads with the violation that is not accepted, and its own command', () => {
  const [first] = results.violations;
  const second = { ...first, text: 'NEW', signature: 'set/duplicated' };
  const both = { ...results, violations: [first, second] };
  const known = [{ signature: first.signature, reason: 'open', expires: '2999-01-01' }];
  const gate = applyKnown(outcomeOfSweep(both), { file: 'F', known, today: '2026-06-15' });
  const gated = { ...sweep, results: both, gate, repeats: ['OLD-REPEAT', 'NEW-REPEAT'] };
  const lines = terminalSweep({ ...gated, page: null, resume: null, extend: null });
  const page = sweepPage({ ...gated, linkOf: () => null }, { script: '', style: '' });
  for (const text of [lines.map(plainText).join('\n'), page]) {
    expect(text).toMatch(
      /1 new violation found in shop.*1\. NEW.*NEW-REPEAT.*\(accepted\).*run-2\/plan.json/s,
    );
    expect(text.indexOf('OLD-REPEAT')).toBeGreaterThan(text.indexOf('NEW-REPEAT'));
  }
});

it('gives no remedy for the levels that --level left out', () => {
  const core = {
    level: 'core',
    result: 'not-run',
    isRequired: false,
    faults: null,
    estimatedMs: 0,
  };
  const printed = (selection) => {
    const passed = { ...results, verdict: 'valid', violations: [], selection, levels: [core] };
    const lines = terminalSweep({
      ...sweep,
      results: passed,
      page: null,
      resume: null,
      extend: null,
    });
    return lines.map(plainText).join('\n');
  };
  expect(printed({})).toContain('gap: level-not-covered: level core was not run');
  expect(printed({ levels: ['scenarios'] })).not.toContain('level-not-covered');
  expect(printed({})).toContain('not tested: level core');
  expect(printed({ levels: ['scenarios'] })).not.toContain('not tested: level');
  expect(printed({ levels: ['scenarios'] })).toMatch(/core +not run/);
});

it('tabulates scenarios, and events against faults', () => {
  const page = sweepPage({ ...sweep, linkOf: () => null }, { script: '', style: '' });
  const tables = page.slice(page.indexOf('id="scenarios"'), page.indexOf('runs-title'));
  const rows = tables
    .match(/<tr>.*?<\/tr>/g)
    ?.map((row) => row.replace(/<\/t[dh]>/g, '|').replace(/<.*?>/g, ''));
  expect(rows).toMatchInlineSnapshot(`
    [
      "Scenario|Description|Status|Findings|",
      "bridge|only a bridge node connects the leader with a minority|passed||",
      "leader-killed|the leader is killed|violated|violation 1|",
      "full-restart|all nodes restart, and the leader is late|left to try||",
      "Role|Event|Scenario|Occurrences|Fault on the node|Fault on the leader|",
      "power loss|kill|isolate|pause|power loss|kill|isolate|pause|",
      "a follower|logs &#60;img&#62; saved e1|bridge|2|violation 1|skipped|n/a|n/a|n/a|not reached|n/a|n/a|",
      "a follower|logs a \`b\` e2|bridge|9|n/a|passed|n/a|n/a|n/a|n/a|n/a|n/a|",
    ]
  `);
  expect(page).not.toMatch(/<img|equivalent|id="(actions|points)"/);
  expect(page).toContain('href="run-2/plan.json"');
  expect(page).toContain('<li>Heal all faults.</li>');
});

it('describes the steps, and those of a trigger only if it fired', () => {
  expect(stepLists(params, rare)).toMatchInlineSnapshot(`
    [
      {
        "steps": [
          "Isolate the initial leader from the minority group of followers",
          "Wait for a leader to serve a write, at most for 2 times the duration of a failover",
          "Heal any remaining faults, and wait until the cluster serves again",
        ],
      },
      {
        "lead": "Just after \`<img> saved\` on a follower, replace the remaining steps with these:",
        "steps": [
          "Cut the power of the event's node, and heal the earlier faults",
          "Heal all faults",
          "Use partitions to try to get the event's node elected",
          "Heal any remaining faults, and wait until the cluster serves again",
        ],
      },
    ]
  `);
  expect(stepLists(params, scenario('bridge'))).toHaveLength(1);
  expect(JSON.stringify(stepLists(params, { ...rare, hasNoRoles: true }))).not.toMatch(
    /leader|follower|elected/,
  );
});

it.each([
  [{ operation: 'compact' }, 'the chosen follower: `compact` runs'],
  [{ functions: ['load'], delayMs: 50 }, 'any node: `load` is delayed (50 ms for each hold)'],
])('says what the race %j does', (race, text) => {
  const [list] = stepLists({ steps: [{ race: 'follower' }], race }, scenario('race-in-restart'));
  expect(list?.steps[0]).toBe(`Until the next recovery, on ${text}`);
});

it('words an unconfirmed violation by its scenarios', () => {
  const faults = [...unconfirmed.faults, ...unconfirmed.similar];
  expect(confirmationText(unconfirmed)).toBe('observed, but not confirmed on a fresh cluster');
  expect(confirmationText({ ...unconfirmed, faults })).toContain('in a run of 2 scenarios');
});

it('reads the stored plan of a violation, if it exists', () => {
  const directory = temporaryFolder('plans');
  expect(scenarioPlans({ results, directory }, 'D')).toEqual([null]);
  mkdirSync(join(directory, 'run-2'));
  writeFileSync(join(directory, 'run-2/plan.json'), JSON.stringify(plan.slice(0, 1)));
  expect(scenarioPlans({ results, directory }, 'D')).toEqual(plans);
});

it('names the scenarios of a run, with its real duration and without lateness', () => {
  const record = { from: 0, until: 1, hasLeader: true, events: [] };
  const results = resultsWith({
    phasesNs: { main: 1e9, heal: 4e9 },
    scenarios: [
      { ...record, id: 's1', outcome: 'performed', there: 'n2' },
      { ...record, id: 's2', outcome: 'missed', reason: 'REASON' },
    ],
    faults: [
      {
        id: 's1.1',
        kind: 'kill',
        injectedAt: 2e9,
        healedAt: 3e9,
        planned: { at: 1e9, until: 1e9 },
        resolved: { kind: 'kill', nodes: ['n2'] },
        evidence: { effective: true, summary: 'exited', mechanism: 'signal', measurements: null },
      },
    ],
  });
  const run = { spec, results, directory: 'D', page: null, history: [], bugs: [], repeat: 'R' };
  const text = terminalReport(run).map(plainText).join('\n');
  expect(text).toContain('3 scenarios, 3.0s, seed');
  expect(text).toContain(`1 scenario performed: s1 bridge (triggered by "${event}" on n2)`);
  expect(text).toContain('2 scenarios not completed: s2 bridge (REASON), s3 bridge (not started)');
  expect(text).not.toContain('late');
  expect(mainPhaseText(spec, null)).toBe('at most 10m');
});

it('shows no countdown while scenarios run', () => {
  const progress = new RunProgress(() => 0);
  progress.phase('main', '3 scenarios planned');
  expect(liveLines(progress, spec, 0).map(plainText)[0]).toBe('main  3 scenarios planned 0s');
});
