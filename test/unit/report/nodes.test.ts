import { describe, expect, it } from 'vitest';
import type { Anomaly } from '../../../checkers/checker.ts';
import { statsChecker } from '../../../checkers/stats.ts';
import type { FaultRecord } from '../../../src/faults/fault-record.ts';
import type { Op, OpType } from '../../../src/history/types.ts';
import { intervalsDrawing } from '../../../src/report/html/drawings/intervals.ts';
import { nodesSection } from '../../../src/report/html/nodes-section.ts';
import { roleTone } from '../../../src/report/html/role-tone.ts';
import { servicesSection } from '../../../src/report/html/services-section.ts';
import { plainText } from '../../../src/report/line.ts';
import { operationsAt } from '../../../src/report/operations.ts';
import { finalState } from '../../../src/report/overview/nodes.ts';
import { nodeActivity } from '../../../src/report/stored/node-activity.ts';
import { OperationBuilder } from '../../../src/report/stored/operation-builder.ts';
import { terminalReport } from '../../../src/report/terminal/terminal.ts';
import { nodeLines } from '../../../src/report/terminal/terminal-nodes.ts';
import type { RunResults } from '../../../src/results/run.ts';
import { storedProblem } from '../../../src/run/stored/stored-json.ts';
import { mapOf } from '../../../src/system/cluster-map.ts';
import { runSpec } from '../../support/run-spec.ts';
import { resultsWith } from './support/results.ts';

function operation(index: number, second: number, f: string, node: string, type: OpType): Op[] {
  const invoke: Op = { index, time: second * 1e9, type: 'invoke', process: index, f, node };
  return [invoke, { ...invoke, index: index + 1, time: invoke.time + 1e6, type }];
}

/** The last operation is a final read. */
const history = [
  ...operation(0, 2, 'add', 'n1', 'ok'),
  ...operation(2, 10, 'add', 'n3', 'info'),
  ...operation(4, 20, 'add', 'n2', 'fail'),
  ...operation(6, 50, 'read', 'n3', 'ok'),
];

function pause(second: number, node = 'n3'): FaultRecord {
  return {
    id: `f${second}`,
    kind: 'pause',
    injectedAt: second * 1e9,
    healedAt: (second + 0.5) * 1e9,
    resolved: { kind: 'pause', nodes: [node] },
    evidence: { effective: true, summary: 'paused', mechanism: 'test', measurements: null },
  };
}

function reportOf(parts: Partial<RunResults>): string {
  const run = { spec: runSpec({}), directory: 'run', page: null, history, bugs: [], repeat: '' };
  return terminalReport({ ...run, results: resultsWith(parts) })
    .map(plainText)
    .join('\n');
}

function violationOf(parts: Partial<Anomaly>, faults: readonly FaultRecord[] = []): string {
  const anomalies = [{ kind: 'diverged', summary: 'it differs', ops: [1, 7], ...parts }];
  const checkers = { check: { verdict: 'invalid', anomalies } } as const;
  return reportOf({ verdict: 'invalid', checkers, faults, phasesNs: { final: 50e9 } });
}

describe('the table of nodes', () => {
  it('has the operations and the final state of each node', async () => {
    const stats = await statsChecker.check(history, {
      timeMsMax: 1e4,
      memoryBytesMax: 1e9,
      now: () => 0,
    });
    const anomalies = [{ kind: 'diverged', summary: '', ops: [], details: { node: 'n3' } }];
    const report = reportOf({
      checkers: { stats, 'node-reads': { verdict: 'invalid', anomalies } },
      failovers: 1,
      nodes: {
        n1: { role: 'Primary' },
        n2: null,
        n3: { role: 'replica' },
        n4: { role: 'witness' },
      },
      finalReads: {
        n1: { outcome: 'served' },
        n2: { outcome: 'failed', error: 'timeout' },
        n3: { outcome: 'behind' },
      },
    });
    expect(report).toContain(
      [
        '  node  ok  failed  indeterminate  final state',
        '  n1     1       0              0  Primary; served the final reads',
        '  n2     0       1              0  no response; failed the final reads (timeout)',
        '  n3     1       0              1  replica; did not catch up; violation: diverged',
        '  n4     0       0              0  witness',
      ].join('\n'),
    );
  });

  it('does not say that a node served the final reads if it failed one', () => {
    const anomalies = [{ kind: 'read-not-served', summary: '', ops: [], details: { node: 'n1' } }];
    const results = resultsWith({
      checkers: { 'node-reads': { verdict: 'invalid', anomalies } },
      finalReads: { n1: { outcome: 'served' } },
    });
    expect(finalState('n1', results).map(({ text }) => text)).toEqual([
      'violation: read-not-served',
    ]);
  });

  it('counts the operations that the client does not have', async () => {
    const error = { code: 'not-offered', text: '' };
    const cas = { process: 0, f: 'cas', value: null };
    const events = [
      { ...cas, index: 0, time: 0, type: 'invoke' },
      { ...cas, index: 1, time: 1, type: 'fail', error },
    ];
    const budget = { timeMsMax: 1e4, memoryBytesMax: 1e9, now: () => 0 };
    const stats = await statsChecker.check(events, budget);
    expect(reportOf({ checkers: { stats } })).toContain(
      '1 of the failures: the client does not support these cas',
    );
  });

  it('is not printed if operations have no node', () => {
    expect(nodeLines(resultsWith({ failovers: 1, nodes: { n1: null, n2: null } }))).toEqual([]);
  });

  it('keeps the failing node of a large cluster', () => {
    const served = Array.from({ length: 11 }, (_, place) => [
      `n${place + 1}`,
      { outcome: 'served' },
    ]);
    const finalReads = { ...Object.fromEntries(served), n12: { outcome: 'behind' } };
    expect(nodeLines(resultsWith({ finalReads })).map(plainText).slice(-2)).toEqual([
      'n12   did not catch up',
      '3 more nodes in the report',
    ]);
  });

  it('counts an operation in the interval in which it began', () => {
    const builder = new OperationBuilder();
    for (const op of history) builder.push(op);
    const [, third] = nodeActivity(builder.rows(), { from: 0, to: 50e9 });
    expect(third?.node).toBe('n3');
    expect(third?.intervals[20]).toEqual({ ok: 0, fail: 0, info: 1 });
    expect(third?.intervals.at(-1)).toEqual({ ok: 1, fail: 0, info: 0 });
  });

  it.each([
    ['StateLeader', null, 'leader'],
    ['writer', 'n1', 'leader'],
    ['non-primary', 'n2', 'follower'],
    ['Candidate', null, 'candidate'],
    [null, null, 'silent'],
  ])('colours the role %s with the leader %s as %s', (role, leader, tone) => {
    expect(roleTone({ time: 0, node: 'n1', role, leader })).toBe(tone);
  });
});

describe('the explanation of a violation', () => {
  it('names the nodes of operations and of transactions', () => {
    expect(violationOf({})).toMatch(/process 0 on n1 {2}add.*\n.*process 6 on n3 {2}read/);
    const explanation = ['#0 (process 0): append k 1', '#6 (process 6): r k []'];
    expect(violationOf({ details: { cycle: [0, 6], explanation } })).toContain(
      '#6 (process 6 on n3): r k []',
    );
  });

  it('names a fault between a write and the final read', () => {
    const report = violationOf({}, [pause(10)]);
    expect(report).toMatch(/faults between these operations:\n +f10 .* pause n3/);
    expect(report).not.toContain('no fault had been injected');
  });

  it.each([
    ['before the write', [1, 7], 1],
    ['during the write', [1, 7], 2],
    ['just before the final read', [7], 40],
  ])('names the fault on the reading node, besides one %s', (_, ops, second) => {
    const report = violationOf({ ops }, [pause(second, 'n2'), pause(10)]);
    expect(report).toMatch(/pause n2\n.*:\n +f10 .* pause n3/);
  });

  it('quotes a panic, with the fault at its time', () => {
    const details = { node: 'n3', time: 10.2e9, lastLines: ['panic: bad index'] };
    expect(violationOf({ kind: 'panic', ops: [], details }, [pause(10), pause(20)])).toMatch(
      /lines of n3:\n +panic: bad index\n +active faults:\n +f10 /,
    );
  });

  it('draws the faults of a service nearest to the violation', () => {
    const faults = Array.from({ length: 20 }, (_, second) => pause(second));
    const all = [{ name: 'n3', isNode: true, faults: faults.map(({ id }) => id) }];
    const services = {
      all,
      links: [],
      clients: [],
      withoutFault: [],
      withoutRequest: [],
      faultsOnUnusedLinks: [],
    };
    const { markup } = servicesSection({
      results: resultsWith({ faults, services }),
      brokeAtNs: 15e9,
    });
    expect(markup.match(/(?<=<title>)f\d+/g)?.join(' ')).toBe('f15 f14 f16 f13 f17 f12 f18');
  });

  it('draws the faults nearest to its operations', () => {
    const faults = Array.from({ length: 40 }, (_, place) => pause(place + 3));
    const { markup } = intervalsDrawing(operationsAt(history, [0, 6]), faults, null);
    expect(markup.match(/f\d+(?= pause)/g)).toEqual(['f3', 'f4', 'f5', 'f40', 'f41', 'f42']);
    expect(markup).toContain('Of the 40 faults in this period, the 6 nearest');
  });
});

describe('the notes on failovers', () => {
  it('give the measured time', () => {
    expect(reportOf({ failovers: 2, failoverMs: 340 })).toContain(
      '2 failovers seen; measured failover time: 340ms',
    );
  });

  it('leave it to the results whether a missing failover is a gap', () => {
    const none = { failovers: 0, faults: [pause(1)] };
    expect(reportOf(none)).toContain('0 failovers seen');
    expect(reportOf(none)).not.toMatch(/gap|not test/);
    const warnings = [{ code: 'no-failover', text: 'n1 kept leading' }];
    expect(reportOf({ ...none, warnings })).toContain('  gap: no-failover: n1 kept leading');
  });
});

describe('the map of the cluster', () => {
  const nodes = ['n1', 'n2', 'lb'];
  const cluster = mapOf([{ name: '<db>', nodes: ['n1', 'n2'], leader: 'n2' }], nodes, ['lb'], true);
  const tableOf = (parts: Partial<RunResults>): string => {
    const statuses = [{ node: 'n1', time: 0, role: 'follower' }];
    return nodesSection({ results: resultsWith(parts), nodes, statuses, faults: [], endNs: 1e9 })
      .markup;
  };

  it('is in the terminal and in the table of nodes', () => {
    expect(reportOf({ cluster })).toContain('  cluster  <db>: n2 (leader), n1; clients reach lb\n');
    expect(tableOf({ cluster })).toMatch(/n1<\/th><td>&#60;db&#62;<.*lb<\/th><td>gateway</s);
  });

  it.each([[[{ name: 'cluster', nodes }]], [[]]])('is omitted for the groups %j', (groups) => {
    const plain = { cluster: mapOf(groups, nodes, nodes, false) };
    expect([reportOf(plain), tableOf(plain)]).toEqual([reportOf({}), tableOf({})]);
  });

  it('is validated in stored results', () => {
    expect(storedProblem(resultsWith({ cluster }), 'results', { strict: true })).toBeNull();
    const damaged = resultsWith({ cluster: { ...cluster, groups: [{ name: 'db' }] } });
    expect(storedProblem(damaged, 'results')).toContain('nodes');
  });
});
