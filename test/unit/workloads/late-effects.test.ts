// How long a run waits for missing effects, in virtual time.

import { expect, it } from 'vitest';
import { cutShortResult } from '../../../checkers/rules/lateness.ts';
import { createRandom } from '../../../src/base/random.ts';
import { limit } from '../../../src/generator/limit.ts';
import { phases } from '../../../src/generator/phases.ts';
import { simulate } from '../../../src/generator/simulate.ts';
import { LateEffects } from '../../../src/run/live/late-effects.ts';
import { rulesWorkload } from '../../../workloads/rules/rules.ts';

const order = { name: 'order', request: 'POST /orders', id: 'uuid', values: {}, weight: 1 };
const condition = { kind: 'exactlyOnce', action: 'order', request: order.request };

function observe(rowsOf, { faultAt = 0, hurriedAt = 1_000, isInvalid = false, other, ...fields }) {
  const rule = {
    name: 'once',
    condition,
    everyMs: null,
    withinMs: 15_000,
    lateMs: 100_000,
    ...fields,
  };
  const rules = other ? [rule, { ...rule, name: 'other' }] : [rule];
  const work = rulesWorkload('shop', [order], rules).create({ random: createRandom(1) });
  const ids = [];
  let seconds = 0;
  const late = new LateEffects({ isHurried: () => seconds >= hurriedAt }, false);
  Object.assign(late, { faultAt, findViolation: () => isInvalid });
  const history = simulate(phases(limit(5, work.generator), work.probes.observeFinally(late)), {
    concurrency: 1,
    answer({ f, key, value, time }) {
      seconds = Math.round(time / 1e9);
      if (f === 'order') ids.push(value.id);
      const rows = (key === 'other' ? other : rowsOf)([...ids], seconds);
      return { type: rows === null ? 'fail' : 'ok', value: rows, latencyNs: 1e6 };
    },
  });
  const checked = work.checkers[0].check(history);
  const { verdict, cause } = late.cutShort.has('once') ? cutShortResult(checked) : checked;
  return { result: cause ?? verdict, seconds, warnings: late.warnings };
}

const prompt = (ids) => ids;
const lost = (ids) => ids.slice(1);
const late = (ids, seconds) => (seconds < 60 ? lost(ids) : ids);
const draining = (ids, seconds) => ids.slice(0, 1 + seconds / 33);
const doubled = (ids) => [...ids, ids[0]];
const doubledAt = (at) => (ids, seconds) => (seconds < at ? ids : doubled(ids));
const unreadableAt = (at) => (ids, seconds) => (seconds === at ? null : lost(ids));

it.each([
  ['a lost effect', lost, {}, 'invalid', 101],
  ['a lost effect long after its fault', lost, { faultAt: -70e9 }, 'invalid', 31],
  ['a lost effect without a fault', lost, { faultAt: null }, 'invalid', 15],
  ['a late effect with an explicit within', late, { lateMs: undefined }, 'invalid', 15],
  ['a late effect in an invalid run', late, { isInvalid: true }, 'cut-short', 15],
  ['a backlog that still shrinks', draining, {}, 'cut-short', 101],
  ['a backlog that no longer shrinks', draining, { faultAt: -10e9 }, 'invalid', 91],
  ['a duplicate', doubled, {}, 'invalid', 15],
  ['a duplicate in a hurry', doubled, { hurriedAt: 0 }, 'invalid', 1],
  ['a prompt effect in a hurry', prompt, { hurriedAt: 0 }, 'valid', 2],
  ['a duplicate just after a hurry', doubledAt(1), { hurriedAt: 0 }, 'invalid', 1],
  ['one failed observation at the deadline', unreadableAt(101), {}, 'invalid', 103],
  ['a watch in a hurry', prompt, { hurriedAt: 3, watchMs: 60_000 }, 'cut-short', 3],
  ['a hurry before within', lost, { hurriedAt: 5, lateMs: undefined }, 'cut-short', 5],
  ['a hurry after within', lost, { hurriedAt: 21 }, 'cut-short', 21],
])('%s', (_, rowsOf, settings, result, seconds) => {
  expect(observe(rowsOf, settings)).toEqual({ result, seconds, warnings: [] });
});

it('reports when a late effect arrived', () => {
  const text = expect.stringContaining('arrived 61 s after the fault; set within: 130s');
  const warnings = [{ code: 'late-effect', text }];
  expect(observe(late, {})).toEqual({ result: 'valid', seconds: 63, warnings });
});

it.each([
  ['the default within', {}],
  ['the suggested within', { withinMs: 130_000, lateMs: undefined }],
])('observes the other checks again after a late effect, with %s', (_, fields) => {
  const resultOf = (rowsOf) => observe(rowsOf, { ...fields, other: late }).result;
  expect(resultOf(doubledAt(60))).toBe('invalid');
  expect(resultOf(prompt)).toBe('valid');
  expect(resultOf((ids, seconds) => (seconds > 60 && seconds < 70 ? null : ids))).toBe('valid');
});
