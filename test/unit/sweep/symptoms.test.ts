// The symptoms of business rules, and the faults that they are attributed to.

import { describe, expect, it } from 'vitest';
import { RuleLog } from '../../../checkers/rules/rule-log.ts';
import { createRandom } from '../../../src/base/random.ts';
import { SymptomWatch } from '../../../src/run/points/symptom-watch.ts';
import { symptomReader } from '../../../workloads/rules/symptoms.ts';
import { variantsOf } from '../../../workloads/rules/variants.ts';

function ruleWith(condition, everyMs = null) {
  const log = new RuleLog();
  const reader = symptomReader({ name: 'rule', condition, everyMs, withinMs: 2_000 }, log);
  let index = 0;
  const record = (op, type) => {
    for (const each of ['invoke', type])
      log.push({ ...op, type: each, process: 0, time: index, index: index++ });
  };
  const act = (id, type = 'ok') => record({ f: 'pay', value: { id } }, type);
  const observe = (rows) => {
    record({ ...reader.probe, value: rows }, 'ok');
    return reader.read();
  };
  return { reader, act, observe };
}

describe('a symptom', () => {
  it('names its request', () => {
    const { act, observe } = ruleWith({ kind: 'exactlyOnce', action: 'pay', request: '' });
    for (const id of ['a', 'b']) act(id);
    expect(observe(['a', 'b', 'b'])).toMatchObject([{ kind: 'duplicate-effect', request: 'b' }]);
  });

  it('of a sum is not explained by an earlier indeterminate request', () => {
    const { reader, act, observe } = ruleWith({
      kind: 'change',
      terms: [{ action: 'pay', sign: 1 }],
    });
    observe([0]);
    act('a', 'info');
    expect(observe([0])).toEqual([]);
    reader.accept();
    act('b');
    expect(observe([2])).toHaveLength(1);
  });
});

function watching({ needsPatience = false, isQuiet = false, everyMs = null } = {}) {
  const { reader, observe } = ruleWith({ kind: 'noRows' }, everyMs);
  const table = { tried: new Set(), harmful: new Set(), get: () => ({ needsPatience }) };
  const session = {
    ...{ spec: {}, onDown: [], injections: [], trial: [], dependencies: { observer: {} } },
    ...{ table: isQuiet ? null : table, idle: async () => undefined },
    endTrial: () => session.trial.pop(),
  };
  let rows = intact;
  const stepper = {
    now: 0,
    live: { clients: { overdue: null }, recovery: null },
    until: async (holds) => holds(),
    work: { probes: { readSymptoms: () => [reader] } },
    perform: async () => observe(rows(stepper.now / 1e6)) && { type: 'ok' },
    async sleep(ms) {
      stepper.now += ms * 1e6;
    },
  };
  const announced = [];
  const watch = new SymptomWatch(session, stepper, () => announced.push(findings().suspected));
  /** `before` and `after` return the rows around the request that follows the fault. */
  const trial = async (id, before, after) => {
    const fault = { id, point: { id }, effect: 'error', requests: new Set(), isQuiet };
    table.tried.add(id);
    for (const list of [session.injections, session.trial]) list.push(fault);
    rows = before;
    await watch.inspect();
    rows = after;
    await watch.endTrial();
  };
  const findings = () => ({
    retried: [...watch.repaired].map(({ id }) => id).sort(),
    suspected: watch.suspicions(true).map(({ faults }) => faults[0]),
  });
  return { trial, findings, stepper, watch, announced };
}

const broken = () => ['row'];
const intact = () => [];
const brokenFor = (limitMs) => (ms) => (ms < limitMs ? broken() : intact());

describe('the damage of a fault', () => {
  it.each([
    ['stays', {}, broken, broken, [], ['a:error']],
    ['heals promptly', {}, brokenFor(50), intact, [], []],
    ['is overwritten', {}, broken, intact, ['a'], []],
    ['heals in a patient trial', { needsPatience: true }, brokenFor(1_500), intact, [], []],
    [
      'is overwritten after a patient trial',
      { needsPatience: true },
      broken,
      intact,
      [],
      ['a:error'],
    ],
    ['is overwritten, but must never exist', { everyMs: 1 }, broken, intact, [], ['a:error']],
  ])('%s', async (_, settings, before, after, retried, suspected) => {
    const { trial, findings } = watching(settings);
    await trial('a', before, after);
    expect(findings()).toEqual({ retried, suspected });
  });

  it('outlasts a patient trial, and is repaired by the next fault', async () => {
    const { trial, findings } = watching({ needsPatience: true });
    await trial('a', broken, broken);
    await trial('b', intact, intact);
    expect(findings().suspected).toEqual(['a:error']);
  });

  it('is announced at the end of its trial, and withdrawn when it is gone', async () => {
    const { trial, announced } = watching();
    await trial('a', broken, broken);
    expect(announced).toEqual([['a:error']]);
    await trial('b', broken, broken);
    await trial('c', intact, intact);
    expect(announced).toEqual([['a:error'], []]);
  });

  it('may hide behind that of another, until both are gone', async () => {
    const { trial, findings } = watching();
    await trial('a', broken, broken);
    await trial('b', broken, intact);
    await trial('c', intact, intact);
    expect(findings().retried).toEqual(['a', 'b']);
  });

  it.each([
    [20_000, false],
    [40_000, true],
  ])('of a quiet plan lasts %d ms, and ends the requests: %s', async (ms, isFrozen) => {
    const { trial, stepper } = watching({ isQuiet: true });
    await trial('a', brokenFor(ms), intact);
    expect(stepper.isFrozen).toBe(isFrozen);
  });
});

it('waits only once for a check that cannot be observed', async () => {
  const { watch, stepper } = watching();
  stepper.perform = async () => ({ type: 'fail' });
  await watch.endTrial();
  const { now } = stepper;
  await watch.endTrial();
  expect([now >= 2e9, stepper.now]).toEqual([true, now]);
});

describe('the variants of an action', () => {
  const variants = (values) => variantsOf(createRandom(1), { values });

  it('are all combinations, if those are few', () => {
    const all = variants({ a: ['x', 'y'], b: { min: 1, max: 3 } });
    expect(all.map(({ a, b }) => a + b).sort()).toEqual(['x1', 'x2', 'x3', 'y1', 'y2', 'y3']);
  });

  it('otherwise have each value, and the ends of a long range', () => {
    const all = variants({ a: { min: 1, max: 100 }, b: { min: 0, max: 1e6 } });
    expect(new Set(all.map(({ a }) => a)).size).toBe(100);
    expect(all.map(({ b }) => b)).toEqual(expect.arrayContaining([0, 1e6]));
  });
});
