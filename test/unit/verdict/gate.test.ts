// The rules of the gate, as examples and as properties of random outcomes.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { withKnown } from '../../../src/campaign/applied-known.ts';
import { gateCell } from '../../../src/campaign/cell-gate.ts';
import {
  endOfResults,
  endOfSweep,
  outcomeOfEnd,
  withHunted,
} from '../../../src/campaign/run-end.ts';
import { NO_MEASUREMENTS, resultsOfHistory } from '../../../src/check/history-results.ts';
import { exitCodeOf } from '../../../src/cli/exit-codes.ts';
import { concludeHistory } from '../../../src/run/judging/judge.ts';
import { outcomeOfRun } from '../../../src/run/judging/outcome.ts';
import { groupResults } from '../../../src/search/groups.ts';
import { outcomeOfSearch } from '../../../src/search/outcome.ts';
import { outcomeOfSweep } from '../../../src/sweep/outcome.ts';
import { gate } from '../../../src/verdict/gate.ts';
import { limitsClause } from '../../../src/verdict/limits.ts';
import { merge, PASSED } from '../../../src/verdict/outcome.ts';
import { gateOf, statuses } from '../../../src/verdict/status.ts';
import { sortReasons } from '../../../src/verdict/weight.ts';
import { footprintSweep } from '../../support/sweep-results.ts';
import { scaled } from '../../support/tiers.ts';
import { judged, planOfSeeds, ran, summaryOf } from '../campaign/support/campaigns.ts';

const today = '2026-06-15';
const { plan } = planOfSeeds(2);
const [cell] = plan.cells;
const entry = (signature, more = {}) => ({
  signature,
  reason: 'tracked',
  expires: today,
  strict: false,
  ...more,
});
const policyWith = (...known) => ({ expect: 'valid', known, today });
const statusOf = (outcome, ...known) => gate(outcome, policyWith(...known)).status;
const violated = (kinds) => ({
  verdict: 'invalid',
  anomalies: kinds.map((kind) => ({ kind, summary: kind, ops: [] })),
});

/** A run whose check `c` has anomalies of these kinds. */
function runWith(kinds, codes = []) {
  const doubts = codes.map((code) => ({ code, text: code }));
  return resultsOfHistory(kinds.length === 0 ? {} : { c: violated(kinds) }, [], doubts);
}

describe('a known entry', () => {
  const outage = outcomeOfRun(runWith(['crash'], ['no-recovery']));
  const withOutage = entry('c/crash', { reasons: ['no-recovery'] });

  it('accepts only the gaps that it lists', () => {
    const gated = gate(outage, policyWith(entry('c/crash')));
    expect(gated.status).toBe('unknown');
    expect(gated.text).toContain('reasons: [no-recovery]');
    expect(statusOf(outage, withOutage)).toBe('known');
    const worse = runWith(['crash'], ['no-recovery', 'node-behind']);
    expect(statusOf(outcomeOfRun(worse), withOutage)).toBe('unknown');
  });

  it('accepts no gap of a violation outside its actions', () => {
    const inActions = (...actions) => ({
      ...outage,
      violations: actions.map((action) => ({ ...outage.violations[0], actions: [action] })),
    });
    const order = { ...withOutage, actions: ['order'] };
    const refund = entry('c/crash', { actions: ['refund'] });
    expect(statusOf(inActions('order'), order, refund)).toBe('known');
    expect(statusOf(inActions('refund'), order, refund)).toBe('unknown');
    expect(statusOf(inActions('order', 'refund'), order, refund)).toBe('unknown');
    expect(statusOf(inActions('order', 'refund'), order, { ...withOutage, ...refund })).toBe(
      'known',
    );
  });

  it.each([
    [['crash'], [], [], 'known'],
    [['crash'], ['no-recovery'], [], 'unknown'],
    [['crash'], ['no-recovery'], ['no-recovery'], 'known'],
    [[], ['nondeterminism'], [], 'unknown'],
    [[], ['nondeterminism'], ['nondeterminism'], 'known'],
    [[], ['nondeterminism', 'no-recovery'], ['nondeterminism', 'no-recovery'], 'unknown'],
    [['stale'], [], [], 'invalid'],
  ])(
    'for a rerun with %j and %j, and the reasons %j, gives %s',
    (kinds, codes, reasons, status) => {
      const result = { seed: 1, outcome: outcomeOfRun(runWith(['crash'])) };
      const rerun = runWith(kinds, codes);
      const inSearch = outcomeOfSearch([result], 'complete', [
        { result, outcome: outcomeOfRun(rerun) },
      ]);
      const inCampaign = outcomeOfEnd(withHunted(rerun, result.outcome));
      for (const outcome of [inSearch, inCampaign])
        expect(statusOf(outcome, entry('c/crash', { reasons }))).toBe(status);
    },
  );

  it('accepts no gap of a run without its violation', () => {
    for (const kinds of [[], ['stale']]) {
      const other = outcomeOfRun(runWith(kinds, ['no-recovery']));
      expect(statusOf(merge([outage, other]), withOutage, entry('c/stale'))).toBe('unknown');
    }
  });

  it('accepts no gap after it expires, and no failure of the harness', () => {
    expect(statusOf(outage, entry('c/crash'), { ...withOutage, expires: '2026-06-14' })).toBe(
      'unknown',
    );
    const lost = outcomeOfRun(runWith(['crash'], ['engine-lost']));
    expect(statusOf(lost, entry('c/crash', { reasons: ['engine-lost'] }))).toBe('unknown');
  });

  it('does not pass a run that stopped at its violation, or was interrupted', () => {
    const exitCode = (run) => exitCodeOf(gate(outcomeOfRun(run), policyWith(entry('c/stale'))));
    expect(exitCode({ ...runWith(['stale']), stopped: { checker: 'c', index: 1, time: 1 } })).toBe(
      2,
    );
    expect(exitCode(runWith(['stale'], ['interrupted']))).toBe(130);
    expect(exitCode(runWith(['lost'], ['interrupted']))).toBe(1);
  });

  it('does not hide a lost effect for which the run no longer waited', async () => {
    const run = {
      ...{ spec: { ...cell.spec, rate: 0 }, operations: {}, plan: [], live: {} },
      work: { checkers: [{ name: 'c', promise: 'once' }], required: [], final: null },
      measured: { ...NO_MEASUREMENTS, doubts: [], cutShort: ['c'] },
    };
    const check = async () => ({ c: violated(['duplicate-effect', 'lost-effect']) });
    const outcome = outcomeOfRun({ ...(await concludeHistory([], run, {}, check)), doubts: [] });
    const duplicate = entry('c/duplicate-effect');
    expect(gate(outcome, policyWith(duplicate))).toMatchObject({
      status: 'unknown',
      cause: 'c/lost-effect',
    });
    expect(statusOf(outcome, duplicate, entry('c/lost-effect'))).toBe('known');
  });

  it('does not hide an anomaly that a relayed error may explain', async () => {
    const request = { process: 0, f: 'order', value: null };
    const history = [
      { ...request, index: 0, time: 1, type: 'invoke' },
      { ...request, index: 1, time: 2, type: 'fail', error: { code: 'http-500', text: '' } },
    ];
    const resolved = { links: [], errors: [{ status: 500, when: 'after' }] };
    const fault = { id: 'f1', kind: 'http', resolved, injectedAt: 0, healedAt: 3, evidence: {} };
    const run = {
      ...{ spec: { ...cell.spec, rate: 0 }, operations: {}, plan: [], live: {} },
      work: { checkers: [{ name: 'c', promise: 'once' }], required: [], final: null },
      measured: { ...NO_MEASUREMENTS, doubts: [], faults: [fault] },
    };
    const check = async (_, [, { type }]) => ({
      c: violated(type === 'fail' ? ['duplicate', 'refused'] : ['duplicate']),
    });
    const { unconfirmed } = await concludeHistory(history, run, {}, check);
    expect(unconfirmed).toMatchObject([{ signature: 'c/refused' }]);
  });

  it('names the faults that an accepted outage prevented, and calls no other failure gone', () => {
    const faults = [{ id: 'f1', recovery: { outcome: 'not-recovered' } }];
    const policy = policyWith(entry('c/down'), entry('c/stale', { strict: true }));
    expect(gate(outcomeOfRun({ ...runWith(['down']), faults }), policy)).toMatchObject({
      status: 'known',
      limits: [{ code: 'faults-omitted' }],
    });
  });

  it('does not hide a key that the same check could not decide', () => {
    const status = (keys) => {
      const c = { ...violated(['stale']), statistics: { 'undecided-keys': keys } };
      return statusOf(outcomeOfRun(resultsOfHistory({ c }, [], [])), entry('c/stale'));
    };
    expect([0, 1].map(status)).toEqual(['known', 'unknown']);
  });

  it('applies to a journal that has only the codes', () => {
    const result = ran(
      cell.id,
      judged('invalid', { signature: 'c/crash', doubts: ['no-recovery'] }),
    );
    const status = (known) => gateCell({ ...cell, known: [known] }, result, today).status;
    expect([entry('c/crash'), withOutage].map(status)).toEqual(['unknown', 'known']);
  });
});

it.each([
  ['one cell shows it', [['stale'], []], ['known', 'valid']],
  ['no cell shows it', [[], []], ['fixed', 'fixed']],
  ['a cell did not run', [[]], ['valid', 'not-run']],
])('applies a strict entry of --known to a campaign in which %s', (_, runs, expected) => {
  const results = runs.map((kinds, index) =>
    ran(plan.cells[index].id, endOfResults(runWith(kinds))),
  );
  const applied = { file: 'known.yaml', known: [entry('c/stale', { strict: true })], today };
  const { cells } = summaryOf(plan, results, today, withKnown(plan.cells, applied, results));
  expect(cells.map(({ status }) => status)).toEqual(expected);
});

describe('a search', () => {
  const seedsOf = (...runs) =>
    runs.map((run, seed) => ({ seed, verdict: run.verdict, outcome: outcomeOfRun(run) }));

  it('gives its own group to each failure beside an accepted one', () => {
    const seeds = seedsOf(
      runWith(['stale']),
      runWith(['stale'], ['no-recovery']),
      runWith(['stale', 'lost']),
    );
    const groups = groupResults(seeds, policyWith(entry('c/stale')));
    expect(groups.map(({ name }) => name)).toEqual(['c/lost', 'unknown: no-recovery', 'c/stale']);
  });

  it('lists every limit, and names those of all seeds in its verdict', () => {
    const warned = (...codes) => ({
      ...runWith([]),
      warnings: codes.map((code) => ({ code, text: code })),
    });
    const { limits } = outcomeOfSearch(
      seedsOf(warned('no-failover'), warned('no-failover', 'node-untested')),
      'complete',
    );
    expect(limits.map(({ text }) => text)).toEqual([
      'no-failover (seed 0; 2 of 2 seeds)',
      'node-untested (seed 1; 1 of 2 seeds)',
    ]);
    expect(limitsClause(limits)).toBe('not tested: failover');
  });

  it('is inconclusive without a seed', () => {
    expect(statusOf(outcomeOfSearch([], 'complete'))).toBe('unknown');
  });
});

describe('for any outcome', () => {
  const holds = (...parts) => fc.assert(fc.property(...parts), { numRuns: scaled(4_000) });
  const sample = footprintSweep();
  const [untested] = sample.footprints.untested;
  const SIGNATURES = ['c/a', 'c/b'];
  const CODES = ['no-recovery', 'checker-undecided', 'engine-lost'];
  const few = (arbitrary, maxLength = 2) => fc.array(arbitrary, { maxLength });
  const anyEntry = fc.record({
    signature: fc.constantFrom(null, ...SIGNATURES, untested.signature),
    expires: fc.constantFrom(today, '2099-01-01', '2026-06-14'),
    strict: fc.boolean(),
    reasons: fc.subarray(CODES),
  });
  const anyPolicy = fc.record({
    expect: fc.constantFrom('valid', 'valid', 'valid', 'invalid'),
    known: few(anyEntry, 4),
    today: fc.constant(today),
  });
  const anyGap = fc.record({
    code: fc.constantFrom(...CODES),
    text: fc.constant('a gap'),
    signatures: fc.subarray(SIGNATURES),
  });
  const anyRun = fc
    .tuple(fc.subarray(['a', 'b']), few(fc.constantFrom(...CODES)))
    .map((parts) => runWith(...parts));
  const anySweep = fc
    .record({
      signatures: fc.subarray(SIGNATURES),
      gaps: few(anyGap),
      writes: fc.subarray([untested]),
      ending: fc.constantFrom(
        'complete',
        'complete',
        'complete',
        'time-limit',
        'bail',
        'abandoned',
      ),
      selection: fc.constantFrom({}, {}, { points: ['calls'] }),
      level: fc.constantFrom('valid', 'valid', 'not-run'),
    })
    .map(({ signatures, gaps, writes, ending, selection, level }) => {
      const reasons = [...gaps, ...writes]
        .map(({ text }) => text)
        .concat(ending === 'complete' ? [] : ending);
      return {
        ...{ ...sample, reasons, ending, selection },
        verdict: signatures.length > 0 ? 'invalid' : reasons.length > 0 ? 'unknown' : 'valid',
        violations: signatures.map((signature) => ({ ...sample.violations[0], signature })),
        gaps,
        footprints: { ...sample.footprints, untested: writes },
        levels: [{ level: 'files', result: level, faults: 1, tried: 0, estimatedMs: 0 }],
      };
    });
  const anyOutcome = fc.oneof(anyRun.map(outcomeOfRun), anySweep.map(outcomeOfSweep));

  it('adding a gap never improves the status', async () => {
    await holds(anyOutcome, anyGap, anyPolicy, (outcome, gap, policy) => {
      const before = gate(outcome, policy).status;
      const after = gate(merge([outcome, { ...PASSED, gaps: [gap] }]), policy).status;
      // These two claim that a violation is absent, which an inconclusive outcome cannot show.
      if (before === 'fixed' || before === 'missed') expect([before, 'unknown']).toContain(after);
      else expect(statuses.indexOf(after)).toBeLessThanOrEqual(statuses.indexOf(before));
    });
  });

  it('an entry without reasons never removes a gap', async () => {
    await holds(anyOutcome, few(anyEntry, 4), (outcome, entries) => {
      const gated = gate(outcome, policyWith(...entries.map(({ reasons, ...rest }) => rest)));
      expect(gated.gaps).toEqual(sortReasons(outcome.gaps));
      if (outcome.gaps.length > 0) expect(gateOf(gated.status)).not.toBe('valid');
    });
  });

  it('the order and grouping of merges do not matter', async () => {
    await holds(anyOutcome, anyOutcome, anyOutcome, anyPolicy, (a, b, c, policy) => {
      const decisive = (outcome) => [gate(outcome, policy).status, outcome.isWhole, outcome.ending];
      for (const parts of [
        [c, b, a],
        [b, merge([a, c])],
        [merge([c, a]), b, b],
      ])
        expect(decisive(merge(parts))).toEqual(decisive(merge([a, b, c])));
    });
  });

  it.each([
    ['sweep', anySweep, outcomeOfSweep, endOfSweep],
    ['run', anyRun, outcomeOfRun, endOfResults],
  ])('a %s has the same exit code alone and as a cell', async (_, anyResults, outcomeOf, endOf) => {
    await holds(anyResults, anyPolicy, (results, policy) => {
      const alone = gate(outcomeOf(results), policy);
      const stored = JSON.parse(JSON.stringify(endOf(results)));
      const { exitCode, cells } = summaryOf(plan, [ran(cell.id, stored)], today, [
        { ...cell, ...policy },
      ]);
      expect([cells[0].status, exitCode]).toEqual([alone.status, exitCodeOf(alone)]);
    });
  });
});
