import { describe, expect, it } from 'vitest';
import { withClassifier } from '../../../checkers/diagnosis/classifier.ts';
import { diagnoseResults } from '../../../checkers/diagnosis/diagnose.ts';
import { independentKeys } from '../../../checkers/independent.ts';
import { endOfResults, outcomeOfEnd } from '../../../src/campaign/run-end.ts';
import { resultsOfHistory } from '../../../src/check/history-results.ts';
import { checkBudget, judge } from '../../../src/library/limits.ts';
import { faultsAround } from '../../../src/run/findings/finding-faults.ts';
import { findingsOfRun, idsOfRun } from '../../../src/run/findings/findings.ts';
import { likenessOf } from '../../../src/run/findings/same-bug.ts';
import { outcomeOfRun } from '../../../src/run/judging/outcome.ts';
import { checkRecorded } from '../../../src/run/soak/check-recorded.ts';
import { gate } from '../../../src/verdict/gate.ts';
import { merge, PASSED } from '../../../src/verdict/outcome.ts';

const [STALE, LOST, TIE] = ['stale-read', 'lost-write', 'lost-write-or-stale-read'];
const TWICE = 'write-applied-twice';
/** A tie that earlier releases called a loss. */
const LIKELY = 'likely';
const anomalyOf = (kind) => ({ kind, summary: kind, ops: [] });

/** An occurrence is an id, followed by its kinds of fault. */
function invalid(occurrences, rest = []) {
  return withClassifier({ verdict: 'invalid', anomalies: ['a', 'b'].map(anomalyOf) }, () => ({
    occurrences: occurrences.map((text) => ({
      hypotheses: (text === LIKELY ? TIE : text.split(' ')[0]).split('-or-'),
      ...(text === LIKELY && { formerly: [LOST] }),
      assumption: text,
      ops: [],
    })),
    rest: rest.map(anomalyOf),
  }));
}

async function runWith(result) {
  const faultsOf = ({ assumption }) => assumption.split(' ').slice(1);
  return resultsOfHistory(await diagnoseResults({ c: result }, checkBudget(), faultsOf), [], []);
}

/** An entry is a signature, followed by its kinds of fault. */
function gated(outcome, entries) {
  const known = entries.map((text) => {
    const [signature, ...faults] = text.split(' ');
    return {
      signature,
      reason: 'open',
      expires: '2099-01-01',
      strict: false,
      ...(faults.length > 0 && { faults }),
    };
  });
  const { status, warnings = [] } = gate(outcome, { expect: 'valid', known, today: '2027-01-01' });
  return [status, ...warnings.map(({ code }) => code)].join(' ');
}

describe('known entries for diagnosed findings', () => {
  it.each([
    [[STALE], [], [STALE], 'known'],
    [[STALE, LOST], [], [STALE], 'invalid'],
    [[STALE], ['a'], [STALE], 'invalid'],
    [[STALE], ['masked'], [STALE], 'invalid'],
    [[STALE], ['b'], [STALE, 'c/b'], 'known'],
    [[], ['a'], [STALE], 'invalid'],
    [[TIE], [], [STALE], 'invalid'],
    [[TIE], [], [TIE], 'known ambiguous-anomaly possible-loss'],
    [[TIE], [], [TIE, STALE], 'known ambiguous-anomaly possible-loss'],
    [[TIE], [], [STALE, LOST], 'known'],
    [[LOST], [], [TIE], 'invalid'],
    [[`${TIE}-or-${TWICE}`], [], [TIE, STALE], 'known ambiguous-anomaly possible-loss'],
    [[`${TIE}-or-${TWICE}`], [], [TIE], 'invalid'],
    [[`${TIE}-or-${TWICE}`], [], [STALE], 'invalid'],
    [[`${LOST}-or-${TWICE}`], [], [TIE, STALE], 'invalid'],
    [[TIE, STALE], [], [STALE], 'known ambiguous-anomaly possible-loss'],
    [[STALE, LOST], ['masked'], ['c/a', 'c/b'], 'known broad-entry possible-loss'],
    [[LIKELY], [], [LOST], 'known ambiguous-anomaly'],
    [[LIKELY, TIE], [], [LOST], 'known ambiguous-anomaly'],
    [[LIKELY, STALE], [], [STALE], 'invalid'],
    [[LIKELY, STALE], [], [TIE, STALE], 'known ambiguous-anomaly possible-loss'],
    [[LIKELY, LOST], [], [TIE], 'invalid'],
    [[STALE], [], ['c/a'], 'invalid'],
    [[`${STALE} kill partition`], [], [`${STALE} partition`], 'known'],
    [[`${STALE} partition`, `${STALE} kill`], [], [`${STALE} partition`], 'invalid other-faults'],
    [[`${STALE} partition`, STALE], [], [`${STALE} partition`], 'invalid other-faults'],
    [[`${STALE} pause`, `${STALE} kill`], [], [`${STALE} pause`, `${STALE} kill`], 'known'],
  ])('%j and unclassified %j, with %j: %s', async (occurrences, rest, entries, expected) => {
    const results = await runWith(invalid(occurrences, rest));
    expect(gated(outcomeOfRun(results), entries)).toBe(expected);
    const end = JSON.parse(JSON.stringify(endOfResults(results)));
    expect(end.signature).toBe('c/a');
    expect(gated(outcomeOfEnd(end), entries)).toBe(expected);
  });

  it('warns of a possible loss beside an entry for losses after other faults', async () => {
    const runs = await Promise.all(
      [[`${LOST} power`], [`${STALE} pause`, `${TIE} pause`]].map((each) => runWith(invalid(each))),
    );
    const merged = merge(runs.map(outcomeOfRun));
    expect(gated(merged, [`${LOST} power`, STALE])).toBe('known possible-loss');
    expect(gated(merged, [LOST, STALE])).toBe('known');
  });

  it('accepts a tie that joined the finding of an unproven loss', async () => {
    const run = await runWith(invalid([LIKELY, 'lost-write-or-write-applied-twice']));
    expect(idsOfRun(run)).toHaveLength(2);
    expect(gated(outcomeOfRun(run), [LOST])).toMatch(/^known/);
  });

  it('accepts a former id only if every run had it', async () => {
    const [likely, tie] = await Promise.all(
      [LIKELY, TIE].map(async (each) => outcomeOfRun(await runWith(invalid([each])))),
    );
    expect(gated(merge([likely, likely]), [LOST])).toMatch(/^known/);
    expect(gated(merge([likely, tie]), [LOST])).toBe('invalid');
    expect(gated(merge([tie, likely]), [LOST])).toBe('invalid');
  });

  it('keeps the faults of every run in the one merged finding', async () => {
    const runs = await Promise.all(
      ['pause', 'kill'].map((kind) => runWith(invalid([`${STALE} ${kind}`]))),
    );
    const merged = merge(runs.map(outcomeOfRun));
    expect(merged.violations).toHaveLength(1);
    expect(gated(merged, [`${STALE} pause`])).toBe('invalid other-faults');
  });
});

describe('anomalies that a classifier has not seen', () => {
  it('keep their signatures if a wrapper adds one', async () => {
    const result = invalid([STALE]);
    result.anomalies.push(anomalyOf('added'));
    expect(idsOfRun(await runWith(result))).toEqual(['c/a', 'c/b', 'c/added']);
  });

  it('keep their signatures if the classifier throws', async () => {
    const result = withClassifier(invalid([]), () => Promise.reject(new Error('broken model')));
    expect(idsOfRun(await runWith(result))).toEqual(['c/a', 'c/b']);
  });

  it('stay unclassified on one key if others have a diagnosis', async () => {
    const check = ([{ key }]) =>
      key === 'other' ? { verdict: 'invalid', anomalies: [anomalyOf('a')] } : invalid([key]);
    const history = [STALE, 'other', LOST].map((key) => ({ key, process: 0 }));
    const checkers = await judge(history, [independentKeys({ name: 'c', promise: null, check })]);
    expect(idsOfRun({ checkers })).toEqual([LOST, STALE, 'c/a']);
  });
});

it.each([
  [[LOST], [], 'identical'],
  [[STALE], [], 'other'],
  [[TIE], [], 'tied'],
  [[STALE, TIE], [], 'possible'],
  [[STALE], ['a'], 'possible'],
  [[STALE], ['masked'], 'possible'],
])('%j and unclassified %j are like a lost write: %s', async (occurrences, rest, expected) => {
  const results = await runWith(invalid(occurrences, rest));
  const last = findingsOfRun(results).at(-1);
  expect(likenessOf(last, { id: LOST, signature: 'c/a' })).toBe(expected);
});

it.each([
  [1, 2, []],
  [1, 12, ['kill']],
  [32, 33, ['pause']],
  [22, 31, ['kill', 'pause']],
  [60, 61, ['pause', 'clock']],
])('the faults around the time from %i to %i are %j', (from, until, expected) => {
  const faults = [
    { kind: 'kill', injectedAt: 10, healedAt: 20 },
    { kind: 'pause', injectedAt: 30, healedAt: 40 },
    { kind: 'clock', injectedAt: 35, healedAt: 50 },
  ];
  expect(faultsAround(faults, from, until).map(({ kind }) => kind)).toEqual(expected);
});

it('a long history stays unclassified if its second check leaves a key undecided', async () => {
  let checksOfLost = 0;
  const check = ([{ key }]) =>
    key === LOST && checksOfLost++ > 0
      ? { verdict: 'unknown', reason: 'too hard' }
      : invalid([key]);
  const events = [STALE, LOST]
    .flatMap((key) => ['invoke', 'ok'].map((type) => ({ key, type, f: 'read', value: null })))
    .map((op, index) => ({ ...op, process: 0, index, time: index }));
  const history = {
    length: events.length,
    slice: (from, to) => events.slice(from, to),
    [Symbol.iterator]: () => events.values(),
  };
  const checker = independentKeys({ name: 'c', promise: null, check });
  const { c } = await checkRecorded([checker], history, checkBudget(), 100, () => 1e9);
  expect(idsOfRun(await runWith(c))).toEqual(['c/a', 'c/b']);
});

it.each([
  ['panic', 'SIGSEGV', [['kill'], ['pause']]],
  ['inside', 'one-leader', [['kill'], ['pause']]],
  ['recovery', 'crashed', [['kill']]],
])('%s/%s during a kill may have occurred with %j', (name, kind, expected) => {
  const faults = ['clock', 'kill', 'pause'].map((kind, at) => ({
    kind,
    injectedAt: 10 * at,
    healedAt: 10 * at + 5,
  }));
  const anomalies = [{ ...anomalyOf(kind), details: { time: 12 } }];
  const [finding] = findingsOfRun({
    checkers: { [name]: { verdict: 'invalid', anomalies } },
    faults,
  });
  expect(finding.faultKinds).toEqual(expected);
});

describe('the reasons of an entry', () => {
  const [id, reasons] = ['cannot-start/bad header', ['node-exited']];
  const signatures = ['restart/exit-on-own-data', 'liveness/no-progress'];
  const statusWith = (...entries) => {
    const violations = signatures.map((signature) => ({
      kind: 'violation',
      id,
      signature,
      text: '',
      faultKinds: [['kill']],
    }));
    const gaps = [{ code: 'node-exited', text: '', signatures: [id] }];
    const known = entries.map((entry) => ({ ...entry, expires: '2099-01-01', strict: false }));
    return gate({ ...PASSED, violations, gaps }, { expect: 'valid', known, today: '2027-01-01' })
      .status;
  };

  it('need not be repeated for each checker that reports the same id', () => {
    expect(statusWith({ signature: signatures[0], reasons }, { signature: signatures[1] })).toBe(
      'known',
    );
  });

  it.each([
    ['kill', 'known'],
    ['power', 'unknown'],
  ])('apply only with its faults: %s gives %s', (kind, status) => {
    expect(statusWith({ signature: id, reasons, faults: [kind] }, { signature: id })).toBe(status);
  });
});
