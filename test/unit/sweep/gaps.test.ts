// The typed gaps of a sweep, given scripted results of its runs.

import { describe, expect, it } from 'vitest';
import { outcomeOfSweep } from '../../../src/sweep/outcome.ts';
import { gate } from '../../../src/verdict/gate.ts';
import { doubt, LOST, once, sweepEvents } from './scripted-events.ts';
import { INVALID, suspecting, sweep } from './scripted-sweep.ts';

const OUTAGE = {
  verdict: 'unknown',
  doubts: [
    { code: 'no-recovery', text: 'down' },
    { code: 'final-reads-failed', text: 'no reads' },
  ],
};
const codesOf = ({ gaps }) => gaps.map(({ code }) => code);

describe('the gaps of a sweep', () => {
  it.each([
    ['calls', () => sweep({ outcome: (ids) => ids.includes('c') && OUTAGE })],
    ['events', () => sweepEvents({ result: once(OUTAGE) })],
  ])('of %s have every code of an inconclusive run', async (_, run) => {
    const { gaps, reasons } = await run();
    expect(gaps).toMatchObject([
      { code: 'no-recovery', text: reasons[0], run: 'run-3' },
      { code: 'final-reads-failed', isExtra: true },
    ]);
    expect(reasons).toHaveLength(1);
  });

  it('have the reasons of a failed control', async () => {
    const results = await sweep({ outcome: () => OUTAGE });
    expect(codesOf(results)).toEqual(['no-recovery', 'final-reads-failed']);
  });

  it('are kept on resuming, also from a release that stored only their texts', async () => {
    const stored = await sweepEvents({ result: once(OUTAGE) });
    expect((await sweepEvents({ stored })).gaps).toEqual(stored.gaps);
    const older = { ...stored, gaps: undefined, resume: { ...stored.resume, gaps: undefined } };
    expect((await sweepEvents({ stored: older })).gaps).toEqual([
      { code: 'sweep-inconclusive', text: 'down (run-3)' },
    ]);
  });
});

describe('a later run of the same faults', () => {
  it.each([
    ['fault-without-evidence', [], 'valid'],
    ['checker-undecided', [], 'valid'],
    ['no-recovery', ['overloaded'], 'valid'],
    ['checker-undecided', ['observation-failed'], 'unknown'],
    ['no-recovery', [], 'unknown'],
    ['client-misspoke', [], 'unknown'],
    ['record-lost', [], 'unknown'],
  ])('after %s %j gives %s, for calls and events', async (code, causes, verdict) => {
    const results = { verdict: 'unknown', doubts: [{ code, causes, text: code }] };
    const outcome = (_, { number }) => number === 2 && results;
    const confirming = { 2: { suspicions: suspecting('a') }, 3: results };
    const sweeps = [
      await sweep({ outcome }),
      await sweep({ outcome, reached: () => ['a'] }),
      await sweep({ outcome: (_, { number }) => confirming[number] }),
      await sweep({ stored: await sweep({ outcome: (ids) => ids.includes('c') && results }) }),
      await sweepEvents({
        result: once(results),
        selection: { only: ['bridge', 'leader-killed'] },
      }),
    ];
    expect(sweeps.map((each) => each.verdict)).toEqual(sweeps.map(() => verdict));
  });

  it('is needed after an undecided check, even if their step passes on another path', async () => {
    const results = await sweep({
      traits: { a: { step: 's' }, b: { step: 's' } },
      reached: (number) => (number <= 2 ? ['a', 'b'] : ['a']),
      outcome: (_, { number }) => number === 2 && doubt('checker-undecided'),
    });
    expect(results).toMatchObject({ verdict: 'unknown', b: 'inconclusive' });
  });
});

describe.each([
  [
    'calls',
    'rule/bad',
    INVALID,
    (results, stored) => sweep({ stored, outcome: (ids) => ids.includes('c') && results }),
  ],
  [
    'events',
    'set/lost-element',
    LOST,
    (results, stored) =>
      sweepEvents({
        stored,
        selection: { only: ['bridge'] },
        result: ([first]) => first?.name === 'bridge' && results,
      }),
  ],
])('an accepted violation in a sweep of %s', (_, signature, violation, run) => {
  async function statusOf(changes, reasons = []) {
    const results = { ...violation, ...changes };
    const resumed = await run(results, await run(results, null));
    const known = [{ signature, reasons, expires: '2099-01-01' }];
    return gate(outcomeOfSweep(resumed), { expect: 'valid', known, today: '2026-01-01' }).status;
  }

  it.each([
    [['no-recovery', 'final-reads-failed'], ['no-recovery'], 'unknown'],
    [['no-recovery'], ['no-recovery'], 'known'],
    [['checker-undecided'], [], 'unknown'],
    [['checker-undecided/cut-short', 'fault-not-carried-out'], [], 'known'],
    [['interrupted', 'final-reads-failed'], [], 'known'],
  ])('with the reasons %j, of which %j are accepted, is %s', async (names, reasons, status) => {
    const doubts = names.map((text) => {
      const [code, ...causes] = text.split('/');
      return { code, causes, text };
    });
    const suspicions = suspecting('c');
    expect(await statusOf({ doubts, suspicions }, reasons)).toBe(status);
  });

  it('does not hide the violation of another check', async () => {
    const anomalies = [{ kind: 'not-recovered', summary: '', ops: [] }];
    const checkers = { ...violation.checkers, recovery: { verdict: 'invalid', anomalies } };
    expect(await statusOf({ checkers })).toBe('invalid');
  });
});

describe('an accepted violation of a cluster', () => {
  const violating = (...kinds) => ({
    verdict: 'invalid',
    checkers: {
      set: { verdict: 'invalid', anomalies: kinds.map((kind) => ({ kind, summary: '', ops: [] })) },
    },
  });
  const STALE = violating('stale-read');
  const entry = (kind, reasons = []) => ({
    signature: `set/${kind}`,
    reasons,
    expires: '2099-01-01',
  });
  const statusOf = (results, ...known) =>
    gate(outcomeOfSweep(results), { expect: 'valid', known, today: '2026-01-01' }).status;

  /** The scenario `bridge` has the result `first` once, and then `later`. */
  function sweepBridge(first, later, stored = null) {
    const results = [first];
    const result = ([scenario]) => scenario?.name === 'bridge' && (results.pop() ?? later);
    return sweepEvents({ stored, selection: { only: ['bridge'] }, result });
  }

  it.each([
    ['the same run', violating('stale-read', 'phantom'), STALE],
    ['a later run', STALE, violating('phantom')],
  ])('does not hide another anomaly of its check in %s', async (_, first, later) => {
    const resumed = await sweepBridge(STALE, STALE, await sweepBridge(first, later));
    expect(statusOf(resumed, entry('stale-read'))).toBe('invalid');
    expect(statusOf(resumed, entry('stale-read'), entry('phantom'))).toBe('known');
  });

  it('does not accept the outage of a run with another anomaly', async () => {
    const results = await sweepBridge(STALE, { ...doubt('no-recovery'), ...LOST });
    const outage = ['no-recovery'];
    expect(statusOf(results, entry('stale-read', outage), entry('lost-element'))).toBe('unknown');
    expect(statusOf(results, entry('stale-read'), entry('lost-element', outage))).toBe('known');
  });
});
