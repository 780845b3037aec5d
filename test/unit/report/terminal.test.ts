import { describe, expect, it } from 'vitest';
import type { CheckResult } from '../../../checkers/checker.ts';
import type { FaultRecord } from '../../../src/faults/fault-record.ts';
import type { Op } from '../../../src/history/types.ts';
import { plainText } from '../../../src/report/line.ts';
import {
  type ReportedRun,
  summaryLine,
  terminalReport,
} from '../../../src/report/terminal/terminal.ts';
import { storyLines } from '../../../src/report/terminal/terminal-story.ts';
import type { RunResults } from '../../../src/results/run.ts';
import { withEarlierGaps } from '../../../src/verdict/untested/earlier-runs.ts';
import { runSpec } from '../../support/run-spec.ts';

const spec = runSpec({
  nemesis: ['partition', 'kill'],
  runtime: 'process',
  timeLimitMs: 15_000,
  seed: 7,
  bugs: ['stale-read'],
});

const partition: FaultRecord = {
  id: 'f1',
  kind: 'partition',
  injectedAt: 1e9,
  healedAt: 3e9,
  resolved: { kind: 'partition', cut: [{ from: 'n1', to: 'n2' }] },
  evidence: {
    effective: true,
    summary: '12 messages dropped',
    mechanism: 'message router',
    measurements: null,
  },
};

const history: Op[] = [
  { index: 0, time: 1.5e9, type: 'invoke', process: 0, f: 'write', key: 'k1', value: 2 },
  { index: 1, time: 1.6e9, type: 'ok', process: 0, f: 'write', key: 'k1', value: 2 },
  { index: 2, time: 1.7e9, type: 'invoke', process: 1, f: 'read', key: 'k1' },
  { index: 3, time: 1.8e9, type: 'ok', process: 1, f: 'read', key: 'k1', value: 1 },
];

const stats: CheckResult = {
  verdict: 'valid',
  statistics: { overall: { latencyMs: { p50: 1.25, p99: 120 } } },
};

const violation: CheckResult = {
  verdict: 'invalid',
  anomalies: [
    { kind: 'nonlinearizable', summary: 'a read went back in time', key: 'k1', ops: [0, 1, 2, 3] },
  ],
};

function results(over: Partial<RunResults>): RunResults {
  return {
    verdict: 'valid',
    checkers: { linearizable: { verdict: 'valid' }, stats },
    doubts: [],
    faults: [partition],
    operations: { invoked: 1_234, ok: 1_200, fail: 30, info: 4 },
    nodes: {},
    durationsMs: {},
    phasesNs: {},
    stopped: null,
    ...over,
  };
}

function report(over: Partial<RunResults>, faults = [partition], showsAllFaults = false): string {
  const run: ReportedRun = {
    spec,
    results: results({ faults, ...over }),
    directory: 'runs/raft-kv/1',
    page: null,
    history,
    bugs: [
      {
        name: 'stale-read',
        breaks: 'A read returns the latest value.',
        workload: 'register',
        nemesis: ['partition'],
        seedsMax: 20,
      },
    ],
    repeat: 'npx ordeal run raft-kv --seed 7',
  };
  return terminalReport(run, showsAllFaults).map(plainText).join('\n');
}

const head =
  '(register, 5 nodes on process, partition, kill, bug stale-read, 15s, seed 7)\n' +
  '  1,234 operations: 1,200 ok, 30 failed, 4 indeterminate; latency p50 1.3ms, p99 120ms\n';
const faultSection =
  '\nFaults\n  f1  1.000s to 3.000s  partition n1 → n2  12 messages dropped (message router)\n';

describe('the report of a run', () => {
  it('that found nothing: verdict, evidence, files, repeat', () => {
    expect(report({})).toBe(
      `valid  no violation found in raft-kv ${head}` +
        '  checkers: linearizable valid, stats valid\n' +
        faultSection +
        '\nFiles   runs/raft-kv/1\n' +
        'Repeat  npx ordeal run raft-kv --seed 7',
    );
  });

  it('that failed ends with the explanation and the command', () => {
    expect(report({ verdict: 'invalid', checkers: { linearizable: violation, stats } })).toBe(
      `invalid  raft-kv violated a guarantee ${head}` +
        '  checkers: linearizable invalid, stats valid\n' +
        '  1 fault: 1 partition; all with evidence (details: --verbose or the report)\n' +
        '\nWhat broke\n' +
        '  key k1: nonlinearizable: a read went back in time\n' +
        '    #0  1.500s to 1.600s  process 0  write k1 2 → ok\n' +
        '    #2  1.700s to 1.800s  process 1  read k1 → 1\n' +
        '  active faults:\n' +
        '    f1  1.000s to 3.000s  partition n1 → n2\n' +
        '  violated guarantee (linearizable): every operation takes effect atomically between ' +
        'its start and its end, so no read is stale\n' +
        '  planted bug stale-read is enabled and violates: A read returns the latest value.\n' +
        '\nFiles   runs/raft-kv/1\n' +
        'Repeat  npx ordeal run raft-kv --seed 7',
    );
  });

  it('names a failed check that states no guarantee', () => {
    const text = report({
      verdict: 'invalid',
      checkers: { 'charged-once': violation, paid: violation },
    });
    expect(text).toContain('violated checks: charged-once, paid');
  });

  it('lists the reasons, gaps and warnings in this order, each with its code', () => {
    const text = report({
      verdict: 'unknown',
      doubts: [{ code: 'no-recovery', text: 'it never served again' }],
      warnings: [
        { code: 'late-effect', text: 'it came late' },
        { code: 'service-untested', text: 'the service db got no fault' },
      ],
    });
    expect(text).toContain(
      [
        '  no-recovery: it never served again',
        '  gap: service-untested: the service db got no fault',
        '  warning: late-effect: it came late',
      ].join('\n'),
    );
  });

  it('derives a gap from the facts only for a run that was stored before version 0.5', () => {
    const stored = results({ omittedNemeses: ['kill'] });
    expect(report(withEarlierGaps(stored, '0.3.0'))).toContain(
      '  gap: nemesis-untested: not injected: kill; raise --time-limit',
    );
    expect(report(withEarlierGaps(stored, '0.5.0'))).not.toContain('not injected');
  });

  it('shows an invariant in a timeline, with only the last operations before it', () => {
    const details = { promise: 'One leads.', source: null, time: 2.5e9, nodes: [], values: {} };
    const anomalies = [{ kind: 'one-leader', summary: 'n1 and n2 led', ops: [], details }];
    const reads = Array.from(
      { length: 40 },
      (_, index): Op => ({ index, time: index * 1e8, type: 'invoke', process: index, f: 'read' }),
    );
    const checkers = { inside: { verdict: 'invalid', anomalies } } as const;
    const lines = storyLines(reads, results({ checkers, faults: [] })).map(plainText);
    expect(lines.slice(4)).toEqual([
      expect.stringContaining('process 25'),
      '   2.500s  one-leader: n1 and n2 led',
      '35 more operations in history.jsonl',
    ]);
    expect(storyLines(reads, results({ checkers: { violation }, faults: [] }))).toHaveLength(40);
  });

  it('says of what broke inside that no client has seen it yet', () => {
    const details = { promise: 'One leads.', source: null, time: 1.5e9, nodes: ['n1'], values: {} };
    const anomalies = [{ kind: 'one-leader', summary: 'n1 and n2 led', ops: [], details }];
    const inside: CheckResult = { verdict: 'invalid', anomalies };
    expect(report({ verdict: 'invalid', checkers: { stats, inside } })).toContain(
      '\nWhat broke\n' +
        '  one-leader: n1 and n2 led\n' +
        '  internal invariant violated at 1.500s; no client has observed it yet\n' +
        '  active faults:\n' +
        '    f1  1.000s to 3.000s  partition n1 → n2\n' +
        '  violated guarantee (invariants): One leads.\n',
    );
    expect(report({ verdict: 'invalid', checkers: { inside } })).toContain('invariants invalid');
    expect(report({ checkers: { stats, inside: { verdict: 'valid' } } })).toContain(
      '  checkers: stats valid\n',
    );
  });

  it('with many faults counts them, and names those without evidence', () => {
    const silent = { ...partition.evidence, effective: false, summary: 'no message dropped' };
    const faults = ['f1', 'f2', 'f3', 'f4', 'f5', 'f6'].map((id) => ({ ...partition, id }));
    const counted =
      '  6 faults: 6 partition; all with evidence (details: --verbose or the report)\n';
    expect(report({}, faults)).toContain(`stats valid\n${counted}\nFiles`);
    const [first, ...others] = faults;
    const text = report({}, [...others, { ...first, evidence: silent } as FaultRecord]);
    expect(text).toContain(
      '  6 faults: 6 partition (details: --verbose or the report)\n' +
        '  f1  1.000s to 3.000s  partition n1 → n2  no evidence: no message dropped (message router)\n',
    );
  });

  it('says that faults were late or met nothing, however few there are', () => {
    const planned = { at: partition.injectedAt - 1.5e9, until: partition.healedAt };
    const faults = ['f1', 'f2'].map((id) => ({ ...partition, id, planned, operationsMet: 0 }));
    const told = '  2 started late, by up to 1.5s; 2 overlapped no operation\n';
    expect(report({}, faults)).toContain(`(message router)\n${told}\nFiles`);
    expect(report({}, [partition])).not.toContain('started late');
  });

  it('has a line for every fault before the verdict, where that is asked for', () => {
    const faults = ['f1', 'f2', 'f3', 'f4', 'f5', 'f6'].map((id) => ({ ...partition, id }));
    const lines = report({}, faults, true).split('\n');
    expect(lines.slice(0, 2)).toEqual([
      'Faults',
      '  f1  1.000s to 3.000s  partition n1 → n2  12 messages dropped (message router)',
    ]);
    expect(lines.indexOf('')).toBe(7);
    expect(lines[8]).toMatch(/^valid {2}/);
  });

  it('sends people to the client first where that did what can look like a violation', () => {
    const doubts = [
      { code: 'client-answered-late', text: '3 writes came late' },
      { code: 'no-recovery', text: 'it never served again' },
    ] as const;
    const [, first, ...others] = report({ verdict: 'invalid', doubts }).split('\n');
    expect(first).toContain('Check the client first');
    expect(first).toContain('3 writes came late');
    expect(others.filter((line) => line.includes('came late'))).toEqual([]);
    expect(others.join('\n')).toContain('it never served again');
    expect(report({ verdict: 'unknown', doubts })).not.toContain('the client first');
  });

  it('that shows nothing says why', () => {
    const doubts = [{ code: 'fault-without-evidence', text: 'fault f1 left none' }] as const;
    const text = report({ verdict: 'unknown', doubts });
    expect(text).toContain('unknown  this run of raft-kv is inconclusive');
    expect(text).toContain('\n  fault-without-evidence: fault f1 left none\n');
  });

  it.each([
    ['no fault was active; the most recent fault:\n    f1  0.100s to 0.200s', 0.1e9, 0.2e9],
    ['no fault had been injected yet\n', 5e9, 6e9],
  ])('does not blame a fault that was not on: %s', (text, injectedAt, healedAt) => {
    const over = { verdict: 'invalid', checkers: { linearizable: violation } } as const;
    expect(report(over, [{ ...partition, injectedAt, healedAt }])).toContain(text);
  });

  it('is cut to what a person follows', () => {
    const many: CheckResult = {
      verdict: 'invalid',
      anomalies: [
        { kind: 'nonlinearizable', summary: 'x', ops: Array.from({ length: 60 }, (_, i) => i) },
        { kind: 'nonlinearizable', summary: 'y', ops: [] },
      ],
    };
    const long = Array.from({ length: 60 }, (_, index): Op => {
      const type = index % 2 === 0 ? 'invoke' : 'ok';
      return { index, time: index, type, process: 0, f: 'read', key: 'k1', value: null };
    });
    const run: ReportedRun = {
      spec,
      results: results({ verdict: 'invalid', checkers: { linearizable: many } }),
      directory: 'd',
      page: null,
      history: long,
      bugs: [],
      repeat: 'r',
    };
    const lines = terminalReport(run).map(plainText);
    expect(lines.filter((line) => line.includes('process 0'))).toHaveLength(12);
    expect(lines).toContain('    18 earlier operations in results.json');
    expect(lines).toContain('  1 more anomaly in results.json');
  });
});

describe('a run among several', () => {
  it('is one line with the first thing that is wrong', () => {
    const line = (over: Partial<RunResults>): string => plainText(summaryLine('a', results(over)));
    expect(line({})).toBe('valid    a  1,234 operations');
    expect(line({ verdict: 'invalid', checkers: { linearizable: violation } })).toBe(
      'invalid  a  nonlinearizable: a read went back in time',
    );
    const doubts = [{ code: 'no-recovery', text: 'it never served again' }] as const;
    expect(line({ verdict: 'unknown', doubts })).toBe(
      'unknown  a  no-recovery: it never served again',
    );
  });
});
