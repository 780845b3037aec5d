// The typed gaps of a sweep, given scripted results of its runs.

import { describe, expect, it } from 'vitest';
import { doubt, once, sweepEvents } from './scripted-events.ts';
import { suspecting, sweep } from './scripted-sweep.ts';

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

  it('say that the sweep did not finish, apart from the reasons of a failed control', async () => {
    const results = await sweep({ outcome: () => OUTAGE });
    expect(codesOf(results)).toEqual(['no-recovery', 'final-reads-failed', 'sweep-unfinished']);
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
