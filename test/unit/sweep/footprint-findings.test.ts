// The findings for review and the untested writes of a sweep, across runs and resumes.

import { expect, it } from 'vitest';
import { READ_FOOTPRINT } from '../../../checkers/footprints/reading.ts';
import { limitsSuffix } from '../../../src/report/gate.ts';
import { findingSummaries } from '../../../src/report/sweep/findings.ts';
import { coverageLimits } from '../../../src/sweep/coverage-limits.ts';
import { FootprintFindings } from '../../../src/sweep/footprint-findings.ts';
import { Ledger } from '../../../src/sweep/ledger.ts';
import { limitsClause } from '../../../src/verdict/limits.ts';
import { suspecting, sweep } from './scripted-sweep.ts';

const counts = { 'not-reached': 0 };
const write = (action) => ({ signature: `footprints/untested:${action}` });
const finding = (id, kind, fails) => ({ kind, fails, claim: 'it differs', fault: `${id}:error` });

/** Each point is named after the status of its fault. */
function resultsOf(footprints, { earlier, untested, skipped, alone = [], isComplete = true } = {}) {
  const points = ['passed', 'violated', 'pending'].map((id) => ({
    point: {
      kind: 'calls',
      id,
      phase: 'action',
      call: { from: 'app', to: 'db', name: id },
      path: [],
    },
    trials: { error: id },
  }));
  const findings = new FootprintFindings(new Ledger({}, points), {
    stored: { footprints: earlier },
    untested,
    skipped,
  });
  findings.observe({ name: 'run', results: { explored: { footprints, isComplete } } });
  findings.observeConfirmation('run-2', 'passed:error', alone);
  return findings.results;
}

it('lists each fault of a finding once, also after a resume', () => {
  const findings = ['passed', 'pending', 'pending'].map((id) => finding(id, 'race:a', false));
  const earlier = resultsOf({ findings });
  expect(earlier.review).toMatchObject([
    { signature: 'footprints/race:a', similar: [{ point: { id: 'pending' } }] },
  ]);
  expect(resultsOf({ findings }, { earlier })).toEqual(earlier);
});

it('lists failing damage as unconfirmed only if its fault has passed', () => {
  const findings = ['passed', 'violated', 'pending'].map((id) =>
    finding(id, `not-stored:${id}`, true),
  );
  expect(resultsOf({ findings }).review).toMatchObject([
    { signature: 'footprints/unconfirmed-not-stored:passed' },
  ]);
});

it('follows the latest search, and keeps the recorded routes without an action', () => {
  const earlier = resultsOf({ swept: ['a'], untested: [write('b')] }, { untested: [write('c')] });
  expect(resultsOf({ swept: ['b'], untested: [write('a')] }, { earlier })).toMatchObject({
    swept: ['b'],
    untested: [write('c'), write('a')],
  });
});

it('ignores a search that was cut short', () => {
  expect(resultsOf({ untested: [write('list')] }, { isComplete: false }).untested).toEqual([]);
});

it('counts a write as swept only after its core faults', () => {
  const swept = ['passed', 'violated', 'pending', 'not-reached'];
  const points = swept.map((action) => ({
    point: { kind: 'calls', phase: 'action', action },
    trials: { error: action, kill: 'pending' },
    levels: { error: 'core', kill: 'equivalent' },
  }));
  const results = { points, footprints: { swept, untested: [] } };
  expect(findingSummaries({ results })).toEqual(['2 of 4 writes swept']);
});

it('names a partial duplicate as a limit, because it may be a second charge', () => {
  const findings = ['partly-doubled:charges', 'race:a'].map((kind) =>
    finding('passed', kind, false),
  );
  const limits = coverageLimits({ counts, points: [], footprints: resultsOf({ findings }) });
  expect(limitsClause(limits)).toBe('not tested: harm of duplicate changes in charges');
});

it('names the skipped writes of the recording and the search once, also after a resume', () => {
  const [session, mail] = ['UPDATE sessions', 'POST /mail'].map((name) => ({ name, text: name }));
  const earlier = resultsOf({ skipped: [mail] }, { skipped: [session] });
  const footprints = resultsOf({ skipped: [mail] }, { earlier });
  expect(footprints.untested).toEqual([]);
  expect(coverageLimits({ counts, points: [], footprints })).toMatchObject([
    { code: 'write-skipped', subject: 'UPDATE sessions' },
    { code: 'write-skipped', subject: 'POST /mail' },
  ]);
});

it('names the services whose state was not observed, also after a resume', () => {
  const earlier = resultsOf({ unobserved: ['cache'] });
  const footprints = resultsOf({ unobserved: ['bank'] }, { earlier, isComplete: false });
  expect(limitsClause(coverageLimits({ counts, points: [], footprints }))).toBe(
    'not tested: state of bank, state of cache',
  );
});

it('lists damage that only the confirmation of a fault has shown', () => {
  expect(resultsOf({}, { alone: [finding('passed', 'race:a', false)] }).review).toMatchObject([
    { signature: 'footprints/race:a', run: 'run-2' },
  ]);
});

it('names a link without a timeout as a limit, and only unobserved state after `invalid`', () => {
  const findings = [finding('passed', 'no-timeout:app-to-bank', false)];
  const footprints = resultsOf({ findings, unobserved: ['bank'] });
  const limits = coverageLimits({ counts, points: [], footprints });
  expect(['valid', 'invalid'].map((verdict) => limitsSuffix(verdict, limits))).toEqual([
    '; not tested: state of bank, timeouts on app-to-bank',
    '; not tested: state of bank',
  ]);
});

const damage = { action: 'pay', request: 'POST /pay', response: '', expected: [], actual: [] };
const damagedRun = {
  suspicions: suspecting('a'),
  explored: {
    footprints: { findings: [{ ...finding('a', 'not-stored:pay', true), summary: '', damage }] },
  },
};

it('remembers damage that awaited its confirmation when the sweep was interrupted', async () => {
  const end = new AbortController();
  const stored = await sweep({
    hasFootprints: true,
    signal: end.signal,
    outcome: (ids) => {
      if (ids.length === 0) return;
      end.abort();
      return damagedRun;
    },
  });
  const resumed = await sweep({ hasFootprints: true, stored });
  expect([stored.a, resumed.a, resumed.b]).toEqual(['pending', 'review', 'passed']);
});

it('lists a crash that only a confirmation has shown', async () => {
  const ops = [{ stage: 'begin' }, { stage: 'first', fault: { id: 'f1' } }].map((reading) => ({
    type: 'ok',
    f: READ_FOOTPRINT,
    key: 'pay',
    value: { episode: '1', ...reading },
  }));
  const crashes = [{ node: 'app-1', reason: 'exit code 1', faults: ['f1'], restart: 'policy' }];
  const { footprints } = await sweep({
    hasFootprints: true,
    outcome: (ids, { isAlone }) => (isAlone ? { ops, crashes } : ids.length > 0 && damagedRun),
  });
  expect(footprints.review.map(({ signature }) => signature)).toEqual([
    'footprints/unconfirmed-not-stored:pay',
    'footprints/crash:app',
  ]);
});
