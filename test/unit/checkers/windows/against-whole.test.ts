// Windowed and online checks against the check of the whole history. With windows of one event,
// every invocation is a boundary, so each anomaly spans several.

import { describe, expect, it } from 'vitest';
import { counterChecker } from '../../../../checkers/counter.ts';
import { checkListAppend, listAppendChecker } from '../../../../checkers/elle/list-append.ts';
import { modelNames } from '../../../../checkers/elle/models.ts';
import { OnlineListAppend } from '../../../../checkers/elle/windows/online.ts';
import { independentKeys } from '../../../../checkers/independent.ts';
import { linearizable } from '../../../../checkers/linearizable/checker.ts';
import { casRegister } from '../../../../checkers/linearizable/models/register.ts';
import { OnlineLinearizability } from '../../../../checkers/linearizable/online/online.ts';
import { NeedsWholeHistory, windowedCheckOf } from '../../../../checkers/windows/windowed-check.ts';
import { MISTAKES, soakHistory } from '../../../support/soak-history.ts';
import { scaled } from '../../../support/tiers.ts';

const budget = { timeMsMax: 1e9, memoryBytesMax: 2 ** 30, now: () => 0 };
const checkers = {
  register: linearizable({ model: casRegister({ strict: true }) }),
  counter: independentKeys(counterChecker),
  'list-append': listAppendChecker(),
};
const SEEDS = scaled(800, 24);

function* histories(kind, count = SEEDS) {
  for (let seed = 0; seed < count; seed++) {
    const mistake = MISTAKES[seed % MISTAKES.length];
    yield { seed, mistake, history: soakHistory(kind, seed, { mistake }) };
  }
}

function inWindows(checker, history, windowEvents) {
  return windowedCheckOf(checker).check(history, { ...budget, windowEvents, eventsMax: Infinity });
}

function watch(online, history) {
  for (const op of history) online.push(op);
  return online.advance(Infinity);
}

describe.each(Object.keys(checkers))('%s', { timeout: 600_000 }, (kind) => {
  const checker = checkers[kind];

  it('has the same verdict in windows', async () => {
    const seen = new Set();
    for (const { seed, mistake, history } of histories(kind)) {
      const whole = await checker.check(history, budget);
      if (mistake === 'none') expect(whole.verdict).toBe('valid');
      seen.add(whole.verdict);
      const result = await inWindows(checker, history, [1, 1, 20, 60, 200][seed % 5]);
      expect(result.verdict, `seed ${seed}`).toBe(whole.verdict);
      const anomalies = whole.anomalies?.toSorted((a, b) => a.ops[0] - b.ops[0]);
      if (kind === 'counter') expect(result).toEqual({ ...whole, anomalies });
      if (kind === 'register') expect(result.anomalies?.[0].ops).toEqual(whole.anomalies?.[0].ops);
      if (whole.verdict !== 'valid') continue;
      // Windows of transactions overlap, so they count some dependencies twice.
      expect({ ...result.statistics, dependencies: 0 }).toEqual({
        ...whole.statistics,
        dependencies: 0,
      });
    }
    expect([...seen].sort()).toEqual(['invalid', 'valid']);
  });

  it('reports most violations during the run, and only real ones', async () => {
    let invalid = 0;
    let found = 0;
    for (const { seed, history } of histories(kind)) {
      const { verdict } = await checker.check(history, budget);
      if (verdict === 'invalid') invalid++;
      if (watch(checker.online(), history) === null) continue;
      expect(verdict, `seed ${seed}`).toBe('invalid');
      found++;
    }
    expect(found).toBeGreaterThan(0.8 * invalid);
  });
});

it('never contradicts the whole history for a weaker model', { timeout: 600_000 }, async () => {
  const seen = new Set();
  for (const { seed, history } of histories('list-append')) {
    const model = modelNames[(seed + Math.floor(seed / modelNames.length)) % modelNames.length];
    const checker = listAppendChecker({ consistency: [model] });
    const whole = await checker.check(history, budget);
    const { verdict } = await inWindows(checker, history, 60).catch((error) => {
      expect(error).toBeInstanceOf(NeedsWholeHistory);
      expect(checkListAppend(history).verdict).toBe('invalid');
      return { verdict: 'unknown' };
    });
    seen.add(verdict);
    if (verdict !== 'unknown') expect(verdict, `${model}, seed ${seed}`).toBe(whole.verdict);
    if (watch(checker.online(), history) !== null) {
      expect(whole.verdict, `${model}, seed ${seed}`).toBe('invalid');
    }
  }
  expect(seen.size).toBe(3);
});

it('does not take a released key for a new one', { timeout: 600_000 }, () => {
  for (let seed = 0; seed < SEEDS / 6; seed++) {
    const lists = new OnlineListAppend(checkListAppend, {}, 8);
    expect(watch(lists, soakHistory('list-append', seed))).toBeNull();
    const registers = new OnlineLinearizability(casRegister(), { idleEvents: 8 });
    expect(watch(registers, soakHistory('register', seed)).verdict).toBe('possible');
  }
});
