// A known entry can limit an id that names no action to the actions that had the finding.

import { expect, it } from 'vitest';
import { knownFailureOf } from '../../../src/campaign/known-entries.ts';
import { endOfSweep, outcomeOfEnd } from '../../../src/campaign/run-end.ts';
import { suggestedEntries } from '../../../src/report/gate.ts';
import { outcomeOfSweep } from '../../../src/sweep/outcome.ts';
import { gate } from '../../../src/verdict/gate.ts';
import { footprintSweep } from '../../support/sweep-results.ts';

const signature = 'footprints/not-stored:empty-response';
const sample = footprintSweep();
const inRefund = { point: sample.points.at(-1).point, effect: 'error' };
const results = {
  ...sample,
  reasons: [],
  violations: [{ ...sample.violations[0], signature, similar: [inRefund] }],
  footprints: { ...sample.footprints, untested: [] },
};

it.each([
  [undefined, 'known'],
  [['order', 'refund'], 'known'],
  [['order'], 'invalid'],
])('with the actions %j, a sweep is %s, alone and in a campaign', (actions, status) => {
  const known = [knownFailureOf({ signature, actions, expires: '2030-01-01' })];
  for (const outcome of [outcomeOfSweep(results), outcomeOfEnd(endOfSweep(results))])
    expect(gate(outcome, { expect: 'valid', known, today: '2029-01-01' }).status).toBe(status);
});

it('suggests the actions only for an id that does not name them', () => {
  const entryOf = (each) =>
    suggestedEntries({ ...gate(outcomeOfSweep(each)), file: 'known.yaml' }).lines.join('\n');
  expect(entryOf(results)).toContain('actions: ["order","refund"]');
  expect(entryOf(sample)).not.toContain('actions');
});
