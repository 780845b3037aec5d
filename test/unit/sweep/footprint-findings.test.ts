// The findings for review and the untested writes of a sweep, across runs and resumes.

import { expect, it } from 'vitest';
import { findingSummaries } from '../../../src/report/sweep/findings.ts';
import { coverageLimits } from '../../../src/sweep/coverage-limits.ts';
import { FootprintFindings } from '../../../src/sweep/footprint-findings.ts';
import { Ledger } from '../../../src/sweep/ledger.ts';
import { limitsClause } from '../../../src/verdict/limits.ts';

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
