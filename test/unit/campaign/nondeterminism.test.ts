// Every kind of cell reports that a replay of its violation differed.

import { describe, expect, it } from 'vitest';
import { endOfOutcome, endOfResults, withHunted } from '../../../src/campaign/run-end.ts';
import { resultsOfHistory } from '../../../src/check/history-results.ts';
import { outcomeOfRun } from '../../../src/run/judging/outcome.ts';
import { merge } from '../../../src/verdict/outcome.ts';
import { planOfSeeds, ran, summaryOf } from './support/campaigns.ts';

const { plan } = planOfSeeds(1);
// Longer than the limit for texts in a journal.
const differed = { code: 'nondeterminism', text: `event 1 was ${'x'.repeat(600)}, but then y` };
const undecided = { code: 'checker-undecided', text: 'out of time' };
const noted = (text) => `${text} (${differed.text})`;
const textOf = (end) => summaryOf(plan, [ran(plan.cells[0].id, end)], '2026-06-15').cells[0].text;

// A journal stores the violations with a diagnosis in another field than those without one.
describe.each([
  ['without a diagnosis', false],
  ['with a diagnosis', true],
])('a violation %s', (_, isDiagnosed) => {
  const titled = (kind) => (isDiagnosed ? `Title. ${kind}` : kind);
  function runWith(kind, ...doubts) {
    if (kind === null) return resultsOfHistory({}, [], doubts);
    const diagnosis = {
      diagnoses: [{ id: kind, title: 'Title', summary: kind }],
      unclassified: [],
    };
    const anomalies = [{ kind, summary: kind, ops: [] }];
    const c = { verdict: 'invalid', anomalies, ...(isDiagnosed && diagnosis) };
    return resultsOfHistory({ c }, [], doubts);
  }
  const hunted = outcomeOfRun(runWith('stale', differed));

  it('has the note in a plain cell', () => {
    expect(textOf(endOfResults(runWith('stale', differed)))).toBe(noted(titled('stale')));
  });

  it.each([
    [null, 'stale'],
    ['stale', 'stale'],
    ['lost', 'lost'],
  ])('has the note once in a hunt whose stored run found %s', (kind, shown) => {
    expect(textOf(withHunted(runWith(kind, differed), hunted))).toBe(noted(titled(shown)));
  });

  it('keeps its text in a hunt whose stored run is undecided', () => {
    const end = withHunted(runWith(null, undecided), outcomeOfRun(runWith('stale')));
    expect(textOf(end)).toBe(titled('stale'));
  });

  it("keeps the text of each reason of a hunt's stored run", () => {
    const { gaps } = withHunted(runWith(null, differed, undecided), hunted);
    expect(gaps).toContainEqual(undecided);
  });

  it('has the note in a regression test, unless another violation differed', () => {
    expect(textOf(endOfOutcome(hunted))).toBe(noted(titled('stale')));
    const trials = merge([outcomeOfRun(runWith('lost')), hunted]);
    expect(textOf(endOfOutcome(trials))).toBe(titled('lost'));
  });
});
