// The log line that explains a failed start or recovery.

import { describe, expect, it } from 'vitest';
import { Secrets } from '../../../src/base/secrets/secrets.ts';
import {
  causesIn,
  everySecond,
  type Log,
  operation,
  reason,
  violation,
} from './support/logged-run.ts';

const ERROR = 'error: data is not empty (attempt %d)';
const NOISE = 'error: cannot export metrics';
const fault = (from: number, until: number, outcome: string, afterMs: number): object => ({
  ...{ kind: 'kill', injectedAt: from * 1e9, healedAt: until * 1e9 },
  ...{ evidence: { effective: false }, recovery: { outcome, afterMs } },
});
/** Healthy from 1 s to 4 s and from 7 s to 10 s. The failed wait lasts from 12 s to 22 s. */
const FAILED = {
  phasesNs: { main: 1e9 },
  faults: [fault(4, 6, 'recovered', 1_000), fault(10, 12, 'not-recovered', 10_000)],
};
const FINDING = violation('recovery', { kind: 'not-recovered', details: { node: 'n3' } });
const ofLog = (log: Log, results = FINDING, secrets?: Secrets) =>
  causesIn({
    results: { ...FAILED, ...results },
    logs: { n1: everySecond(10, 22, 'error: cannot reach n3'), n3: log },
    ...(secrets && { secrets }),
  });

describe('a repeated line', () => {
  it.each([
    ['a finding', FINDING],
    ['a reason', reason('no-recovery', { node: 'n3' })],
    ['a silent node', { ...reason('no-recovery'), nodes: { n1: { role: 'leader' }, n3: null } }],
  ])('explains %s, and an error comes first', (_, results) => {
    expect(ofLog(everySecond(12, 30, ERROR, 'retrying'), results)).toEqual({
      'repeated-log-line': 'n3 keeps logging: error: data is not empty (attempt 21)',
    });
  });

  it.each([
    [1, 4],
    [7, 10],
  ])('is not one that the node logged while it was healthy, from %i s', (from, until) => {
    const healthy = everySecond(from, until, NOISE);
    expect(ofLog([...healthy, ...everySecond(12, 22, NOISE)])).toEqual({});
    expect(ofLog([...healthy, ...everySecond(12, 22, 'waiting for a lock', NOISE)])).toEqual({
      'repeated-log-line': 'n3 keeps logging: waiting for a lock',
    });
  });

  it('is not an ordinary line that the node also logged during its start', () => {
    const log = [...everySecond(0, 1, 'read: none'), ...everySecond(12, 22, 'read: none')];
    expect(ofLog(log)).not.toHaveProperty('repeated-log-line');
  });

  it('is found in the middle of a long log', () => {
    const log = [...everySecond(12, 22, ERROR), ...everySecond(22, 2_000, NOISE)];
    expect(ofLog(log)['repeated-log-line']).toContain('(attempt 21)');
  });

  it('may have occurred during the start, or during an earlier fault', () => {
    const log = [0, 5].flatMap((from) => everySecond(from, from + 1, NOISE));
    expect(ofLog([...log, ...everySecond(12, 22, NOISE)])).toHaveProperty('repeated-log-line');
  });

  it.each<[string, Log]>([
    ['ended early', everySecond(12, 15, ERROR)],
    ['was one burst', everySecond(20, 21, ERROR, ERROR, ERROR)],
  ])('is only the last line if it %s', (_, log) => {
    expect(Object.keys(ofLog(log))).toEqual(['last-log-line']);
  });

  it('explains a cluster that never served only if it is an error', () => {
    const of = (text: string) =>
      causesIn({ results: reason('no-recovery'), logs: { n1: everySecond(0, 5, text) } });
    expect(of(NOISE)).toEqual({ 'repeated-log-line': `n1 keeps logging: ${NOISE}` });
    expect(of('handled a request')).toEqual({});
  });

  it('stays text, and has no part of a secret where it is clipped', () => {
    const secret = 'hunter2-s3cr3t-value';
    const line = `error: \u001b[31mbad login\u0000 ${'x'.repeat(270)} ${secret}`;
    const secrets = new Secrets({ values: [secret], names: [] });
    const text = ofLog(everySecond(12, 22, line), FINDING, secrets)['repeated-log-line'];
    expect(text).toMatch(/^n3 keeps logging: error: bad/);
    expect(text).not.toMatch(/hunter|\p{Cc}/u);
  });
});

it('quotes the last line of a node that is stuck', () => {
  expect(ofLog([[13, 'replaying the journal']])).toEqual({
    'last-log-line': 'The last log line of n3, at 13.000s: replaying the journal',
  });
});

describe('no line is quoted', () => {
  const log = everySecond(12, 22, ERROR);

  it.each([
    ['another finding', violation('linearizable', { details: { node: 'n3' } })],
    ['another reason', reason('checker-undecided')],
    ['an unready pod', reason('no-recovery', { node: 'n3', causes: ['unready-pod'] })],
    ['a crash loop', { ...reason('no-recovery'), crashes: [{ node: 'n3', time: 13e9 }] }],
    [
      'a summary that has it',
      reason('no-recovery', { node: 'n3', text: ERROR.replace('%d', '1') }),
    ],
  ])('for %s', (_, results) => {
    expect(ofLog(log, results)).toEqual({});
  });

  it('if the system served, and missed no recovery', () => {
    const events = operation({ f: 'write', value: 1 });
    expect(causesIn({ results: reason('no-recovery'), events, logs: { n3: log } })).toEqual({});
  });

  it('from before the fault, or without logs', () => {
    expect(ofLog([[0, ERROR]])).toEqual({});
    expect(causesIn({ results: { ...FAILED, ...FINDING } })).toEqual({});
  });
});
