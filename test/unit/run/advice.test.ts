// The advice that a finding gets.

import { expect, it } from 'vitest';
import { findingFields } from '../../../src/report/sweep/findings.ts';
import { withAdvice } from '../../../src/run/findings/advice.ts';
import { FindingLog } from '../../../src/sweep/finding-log.ts';
import { Warnings } from '../../../src/sweep/warnings.ts';

const source = 'https://example.com';
const ACKS = { findings: ['lost-write'], text: 'Use acks.', source };
const SYNC = { findings: ['lost-write'], faults: ['power'], text: 'Use fsync.', source };
const ALWAYS = {
  findings: ['lost-write'],
  isDocumented: true,
  text: 'It replicates late.',
  source,
};
const finding = (id, ...kinds) => ({
  kind: 'violation',
  signature: 'set/lost',
  id,
  text: '',
  faultKinds: [kinds],
});

it.each([
  [finding('lost-write', 'partition'), [ACKS, SYNC, ALWAYS], ['Use acks.']],
  [finding('lost-write-or-stale-read', 'power'), [ACKS, SYNC], ['Use acks.', 'Use fsync.']],
  [
    finding('lost-write', 'kill'),
    [SYNC, ALWAYS],
    [`It replicates late. This is documented behaviour: ${source}`],
  ],
  [finding('lost-write'), [SYNC], undefined],
  [finding('stale-read', 'power'), [ACKS, SYNC, ALWAYS], undefined],
  [finding(undefined), [{ ...ACKS, findings: ['set/lost'] }], ['Use acks.']],
])('explains %j', (found, all, advice) => {
  expect(withAdvice(found, all)).toEqual({ ...found, advice });
});

it('shows the advice of all runs of a sweep with their finding', () => {
  const log = new FindingLog();
  log.add(withAdvice(finding('lost-write', 'power'), [ACKS, SYNC]));
  const violation = log.complete(withAdvice(finding('lost-write', 'partition'), [ACKS, SYNC]));
  expect(findingFields(violation)[0]).toEqual([
    'Advice',
    ['Use acks.', 'For another trigger: Use fsync.'],
  ]);
  expect(log.complete(violation)).toEqual(violation);
});

it('notes the unsafe settings of a run that passed', () => {
  const warnings = new Warnings(null, new Set());
  const isolation = { ...ACKS, findings: ['list-append/G2-item'] };
  warnings.observe({ results: { verdict: 'valid', advice: [ACKS, ALWAYS, isolation] } }, 'control');
  expect([...warnings.unsafeSettings]).toEqual(['a setting permits lost-write: Use acks.']);
});

it("notes a setting that loses a queue's messages", () => {
  const warnings = new Warnings(null, new Set());
  const advice = [{ ...ACKS, findings: ['delivery/lost-element'] }];
  warnings.observe({ results: { verdict: 'valid', advice } }, 'control');
  expect([...warnings.unsafeSettings]).toEqual([
    'a setting permits delivery/lost-element: Use acks.',
  ]);
});
