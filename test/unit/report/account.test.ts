import { describe, expect, it } from 'vitest';
import type { Anomaly } from '../../../checkers/checker.ts';
import type { Json } from '../../../src/base/json.ts';
import type { FaultRecord } from '../../../src/faults/fault-record.ts';
import type { Op, OpType } from '../../../src/history/types.ts';
import { accountOf, causeOf, findingsOf } from '../../../src/report/failure/account.ts';
import type { Finding } from '../../../src/report/failure/anomaly-details.ts';
import { plainText } from '../../../src/report/line.ts';
import { explain } from '../../../src/report/terminal/terminal-failure.ts';
import type { RunResults } from '../../../src/results/run.ts';

/** An operation of two events, 1 ms long. */
function operation(index: number, ms: number, f: string, value: Json | undefined): Op[] {
  const event = (at: number, time: number, type: OpType): Op => ({
    index: at,
    time: time * 1e6,
    type,
    process: index,
    f,
    key: 'k1',
    ...(value === undefined || (f === 'read' && type === 'invoke') ? {} : { value }),
  });
  return [event(index, ms, 'invoke'), event(index + 1, ms + 1, 'ok')];
}

function noted(index: number, text: string): Json {
  return { row: 0, process: index, line: index, returnLine: index + 1, call: 0, text };
}

const fault = (id: string, from: number, to: number): FaultRecord => ({
  id,
  kind: 'kill',
  injectedAt: from * 1e6,
  healedAt: to * 1e6,
  resolved: { kind: 'kill', nodes: ['n1'] },
  evidence: { effective: true, summary: 'down', mechanism: 'test', measurements: null },
});

function results(
  anomalies: readonly Anomaly[],
  faults: readonly FaultRecord[] = [],
  finalMs?: number,
): RunResults {
  return {
    verdict: 'invalid',
    checkers: { linearizable: { verdict: 'invalid', anomalies } },
    doubts: [],
    faults,
    operations: { invoked: 0, ok: 0, fail: 0, info: 0 },
    nodes: {},
    durationsMs: {},
    phasesNs: finalMs === undefined ? {} : { final: finalMs * 1e6 },
    stopped: null,
  };
}

/** Write 1, write 2, read 2, read 1: each after the one before. */
const wentBack = [
  ...operation(0, 10, 'write', 1),
  ...operation(2, 20, 'write', 2),
  ...operation(4, 30, 'read', 2),
  ...operation(6, 40, 'read', 1),
];

function nonlinearizable(core: readonly number[], selfContained = true): Anomaly {
  return {
    kind: 'nonlinearizable',
    summary: 'read → 1 fits no order',
    key: 'k1',
    ops: core.flatMap((index) => [index, index + 1]),
    details: {
      model: 'register',
      failing: noted(6, 'read → 1'),
      prefixOperations: 4,
      operations: 4,
      pending: [],
      core: {
        operations: core.map((index) => noted(index, '')),
        reason: 'they contradict',
        selfContained,
      },
    },
  };
}

function accountFor(anomaly: Anomaly, faults: readonly FaultRecord[] = [], finalMs?: number) {
  const all = results([anomaly], faults, finalMs);
  return accountOf({ checker: 'linearizable', anomaly }, all, wentBack);
}

describe('the account of a failure', () => {
  it('says plainly that a read went back, where it did', () => {
    const { sentences } = accountFor(nonlinearizable([0, 2, 4, 6]));
    expect(sentences[0]).toBe(
      'Stale read on key k1: at 0.041s process 6 read 1, but 2 had been written after it, ' +
        'and process 4 had read 2 at 0.031s, before this read began.',
    );
    expect(sentences[1]).toContain('cannot be linearized (model register): they contradict.');
  });

  it('states a stale read once in the terminal, instead of the summary of the checker', () => {
    const lines = explain(results([nonlinearizable([0, 2, 4, 6])]), wentBack, []).map(plainText);
    expect(lines.slice(0, 3)).toEqual([
      'What broke',
      '  key k1: nonlinearizable: stale read: at 0.041s process 6 read 1, but 2 had been written ' +
        'after it, and process 4 had read 2 at 0.031s, before this read began',
      '    #0  0.010s to 0.011s  process 0  write k1 1 → ok',
    ]);
    expect(lines.join('\n')).not.toMatch(/fits no order|they contradict/);
  });

  it('gives the summary of the checker as the cause of any other anomaly', () => {
    expect(causeOf(nonlinearizable([4, 6]), wentBack)).toBe('read → 1 fits no order');
  });

  it('takes the word of the writer where nobody read the newer value', () => {
    const { sentences } = accountFor(nonlinearizable([0, 2, 6]));
    expect(sentences[0]).toContain(
      'and process 2 had received the acknowledgement at 0.021s, before this read began',
    );
  });

  it('says no more than is known where it is not that simple', () => {
    const { sentences } = accountFor(nonlinearizable([4, 6]));
    expect(sentences).toHaveLength(1);
    expect(sentences[0]).toMatch(/^On key k1: read → 1 cannot be linearized/);
  });

  it('names the faults that were active then, in order; else the last before; else none', () => {
    const anomaly = nonlinearizable([0, 2, 4, 6]);
    const then = accountFor(anomaly, [
      fault('f2', 20, 25),
      fault('f1', 5, 12),
      fault('f3', 60, 70),
    ]);
    expect(then.faults.when).toBe('then');
    expect('faults' in then.faults && then.faults.faults.map(({ id }) => id)).toEqual(['f1', 'f2']);
    const before = accountFor(anomaly, [fault('f1', 1, 2), fault('f2', 3, 4)]);
    expect(before.faults).toMatchObject({ when: 'before', faults: [{ id: 'f2' }] });
    expect(accountFor(anomaly, [fault('f1', 60, 70)]).faults.when).toBe('not-yet');
    expect(accountFor(anomaly).faults.when).toBe('none-planned');
  });

  it('does not blame faults that were active only between the damage and the final reads', () => {
    const anomaly = nonlinearizable([0, 6]);
    const faults = [fault('f1', 9, 12), fault('f2', 25, 30)];
    const { faults: then } = accountFor(anomaly, faults, 35);
    expect(then).toMatchObject({ when: 'then', faults: [{ id: 'f1' }] });
  });

  it('tells of what broke inside when it did, and puts what clients saw before it', () => {
    const anomaly: Anomaly = {
      kind: 'one-leader-per-term',
      summary: 'n1 and n2 both led in term 3',
      ops: [],
      details: {
        ...{ promise: 'At most one node leads in a term.', source: 'section 5.2' },
        ...{ time: 22e6, nodes: ['n1', 'n2'], values: { term: 3 } },
      },
    };
    const inside = { verdict: 'invalid', anomalies: [anomaly] } as const;
    const alone = {
      ...results([], [fault('f1', 20, 25), fault('f2', 30, 35)]),
      checkers: { inside },
    };
    const account = accountOf({ checker: 'inside', anomaly }, alone, wentBack);
    expect(account.sentences).toEqual([
      'An internal invariant was violated at 0.022s: n1 and n2 both led in term 3. No client has observed it yet.',
    ]);
    expect(account.promise).toBe('At most one node leads in a term.');
    expect(account.faults).toMatchObject({ when: 'then', faults: [{ id: 'f1' }] });
    const seen = results([nonlinearizable([0, 2, 4, 6])]);
    const both = { ...seen, checkers: { inside, ...seen.checkers } };
    const [first] = findingsOf(both);
    expect(first?.checker).toBe('linearizable');
    expect(accountOf(first as Finding, both, wentBack).inside).toMatchObject({
      ...{ kind: 'one-leader-per-term', time: 22e6 },
      ...{ values: [['term', '3']] },
    });
  });

  it('puts what says little behind what says more', () => {
    const vague = nonlinearizable([6], false);
    const telling: Anomaly = { kind: 'overlapping-leases', summary: 'both held it', ops: [0, 2] };
    const found = findingsOf(results([vague, telling]));
    expect(found.map(({ anomaly }) => anomaly.kind)).toEqual([
      'overlapping-leases',
      'nonlinearizable',
    ]);
  });

  it('tells of a cycle by the keys and the operations, as the tables name them', () => {
    const step = (from: number, to: number, text: string, key: string): Json => ({
      from,
      to,
      relation: 'rw',
      text,
      key,
    });
    const anomaly: Anomaly = {
      kind: 'G2-item',
      summary: '2 transactions',
      ops: [0, 2],
      details: {
        cycle: [0, 2],
        steps: [
          step(0, 2, "#0 did not see #2's append of 2 to x", 'x'),
          step(2, 0, "#2 did not see #0's append of 1 to y", 'y'),
        ],
      },
    };
    expect(accountFor(anomaly).sentences[0]).toBe(
      "On keys x and y: #0 comes before #2, because #0 did not see #2's append of 2 to x; but " +
        "#2 comes before #0, because #2 did not see #0's append of 1 to y. No order of these transactions satisfies all of these dependencies.",
    );
  });
});
