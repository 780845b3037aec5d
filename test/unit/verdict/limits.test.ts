// The words with which a verdict line names what was not tested.

import { expect, it } from 'vitest';
import { type Limit, limitsClause } from '../../../src/verdict/limits.ts';

const limit = (code: string, subject?: string): Limit => ({ code, text: 'a sentence', subject });

it('names each untested thing once, in the order of the table', () => {
  const limits = [limit('action-untested', 'activate'), limit('no-failover'), limit('no-failover')];
  expect(limitsClause(limits)).toBe('not tested: failover, action activate');
});

it('has words for a stored warning without a subject', () => {
  expect(limitsClause([limit('moment-untested')])).toBe('not tested: some moments');
});

it('ignores other warnings and unknown codes', () => {
  expect(limitsClause(['late-effect', 'new', 'constructor'].map((code) => limit(code)))).toBeNull();
});

it('abridges many subjects without hiding another kind of limit', () => {
  const actions = [...'abcde'].map((name) => limit('action-untested', name));
  expect(limitsClause([...actions, limit('nemesis-untested', 'clock')])).toBe(
    'not tested: action a, action b, action c and 2 more, clock faults',
  );
});
