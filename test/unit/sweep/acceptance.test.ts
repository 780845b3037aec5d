// Which runs a cluster's violation costs, with `bail` and with known entries.

import { describe, expect, it } from 'vitest';
import { scenarios } from '../../../nemeses/scenario/catalog.ts';
import { coverageLimits } from '../../../src/sweep/coverage-limits.ts';
import { outcomeOfSweep } from '../../../src/sweep/outcome.ts';
import { gate } from '../../../src/verdict/gate.ts';
import { diagnosed, doubt, sweepEvents } from './scripted-events.ts';

const NAMES = ['leader-isolated', 'bridge', 'leader-killed', 'leader-paused'];
const policyWith = (fields = {}) => ({
  expect: 'valid',
  today: '2027-01-01',
  known: [{ signature: 'lost-write', expires: '2027-01-01', strict: false, ...fields }],
});
const recordsOf = (plan) =>
  plan.map((_, index) => ({
    ...{ id: `s${index + 1}`, outcome: 'performed', hasLeader: true, failoverMs: 700 },
    ...{ from: 100 * index, until: 100 * index + 100, events: [] },
  }));

/** `leader-paused` loses a write. `ops` gets the index of that scenario's first event. */
function sweepWith({
  ops = (from) => [from + 1, from + 2],
  ids = ['lost-write'],
  more = {},
  ...settings
} = {}) {
  return sweepEvents({
    selection: { levels: ['scenarios'] },
    events: {
      scenarios: scenarios.filter(({ name }) => NAMES.includes(name)),
      ...{ besideMain: [], faults: ['isolate', 'kill', 'pause'], rate: 40 },
    },
    result: (plan) => {
      const index = plan.findIndex(({ name }) => name === 'leader-paused');
      if (index < 0) return null;
      const result = diagnosed('set/lost-element', ...ids);
      result.checkers.set.anomalies[0].ops = ops(100 * index);
      return { ...result, scenarios: recordsOf(plan), ...more };
    },
    ...settings,
  });
}
const stuckInBridge = (plan) =>
  plan.some(({ name }) => name === 'bridge') ? doubt('node-stuck') : null;
const timesOf = ({ performed }, scenario) =>
  performed.filter(({ name }) => name === scenario).length;
const statusOf = (results, policy) => gate(outcomeOfSweep(results), policy).status;

describe('bail at the level scenarios', () => {
  it('names no trigger without a confirmation, which a resumed sweep adds', async () => {
    const stored = await sweepWith({ bail: true });
    expect(stored).toMatchObject({ verdict: 'invalid', ending: 'bail', counts: { violated: 1 } });
    expect(stored.violations).toMatchObject([
      { isConfirmed: false, appearedIn: { point: { scenario: 'leader-paused' } } },
    ]);
    expect(stored.violations[0].text).toBe('TITLE in a run of 3 scenarios');
    expect(timesOf(stored, 'leader-paused')).toBe(1);
    const resumed = await sweepWith({ stored });
    expect(resumed.ending).toBe('complete');
    expect(resumed.violations).toMatchObject([{ isConfirmed: true, recurrence: { failed: 3 } }]);
  });

  it.each([
    [{ bail: true }, 'abandoned'],
    [{ bail: false }, 'complete'],
    [{ bail: true, policy: policyWith({ reasons: ['node-stuck'] }) }, 'complete'],
  ])('ends at a stuck node with %j: %s', async (settings, ending) => {
    const results = await sweepWith({ ...settings, result: stuckInBridge });
    expect(results).toMatchObject({ verdict: 'unknown', ending });
    expect(new Set(results.gaps.map(({ text }) => text)).size).toBe(results.gaps.length);
    expect(results.gaps[0].code).toBe('node-stuck');
  });

  it('ends at a new id in a run with an accepted one', async () => {
    const policy = policyWith();
    const results = await sweepWith({ bail: true, policy, ids: ['lost-write', 'stale-read'] });
    expect([results.ending, statusOf(results, policy)]).toEqual(['bail', 'invalid']);
  });

  it('keeps the violation of an aborted run, and decides none of its scenarios', async () => {
    const results = await sweepWith({ bail: true, more: { doubts: doubt('interrupted').doubts } });
    expect(results).toMatchObject({ verdict: 'invalid', counts: { violated: 0, passed: 1 } });
  });
});

describe('an accepted id', () => {
  const policy = policyWith();

  it('costs no further run, and does not end the sweep', async () => {
    const results = await sweepWith({ policy, bail: true });
    expect([results.ending, statusOf(results, policy)]).toEqual(['complete', 'known']);
    expect(NAMES.map((name) => timesOf(results, name))).toEqual([1, 1, 1, 1]);
  });

  it.each([{ expires: '2026-12-31' }, { faults: ['partition'] }])(
    'is confirmed with %j',
    async (fields) => {
      const ids = [{ id: 'lost-write', faultKinds: [['partition']] }];
      const { violations } = await sweepWith({ policy: policyWith(fields), ids });
      expect(violations).toMatchObject([{ recurrence: { clusters: 3 } }]);
    },
  );

  it.each([
    ['began in them', { ops: (from) => [1, from + 2] }, 1, 'known'],
    ['has no time', { ops: () => [] }, 2, 'known'],
    ['consists of final reads', { ops: () => [9_000] }, 2, 'known'],
    ['comes with a gap', { more: { doubts: doubt('final-reads-failed').doubts } }, 1, 'unknown'],
  ])('repeats the earlier scenarios together if it %s', async (_, settings, times, status) => {
    const results = await sweepWith({ policy, ...settings });
    expect(results.specs.at(-1).plan.map(({ params }) => params.name)).toEqual(NAMES.slice(1, 3));
    expect([timesOf(results, 'leader-paused'), statusOf(results, policy)]).toEqual([times, status]);
  });
});

describe('an accepted loss in a scenario that was not fully tested', () => {
  const policy = policyWith();
  const sweepLacking = (fields, doubts = [], evidence = { effective: true }) =>
    sweepWith({
      policy,
      result: (plan) => {
        const index = plan.findIndex(({ name }) => name === 'leader-paused');
        if (index < 0) return null;
        const result = diagnosed('set/lost-element', 'lost-write');
        result.checkers.set.anomalies[0].ops = [100 * index + 1, 100 * index + 2];
        const records = recordsOf(plan).map((each, at) => ({
          ...each,
          ...(at === index && fields),
        }));
        const faults = evidence.effective
          ? []
          : [
              {
                id: `${records[index].id}.1`,
                kind: 'pause',
                resolved: { nodes: ['n1'] },
                evidence,
              },
            ];
        return { ...result, doubts, faults, scenarios: records };
      },
    });

  it('is unknown if its fault had no effect', async () => {
    const { doubts } = doubt('fault-without-evidence');
    expect(statusOf(await sweepLacking({}, doubts, { effective: false }), policy)).toBe('unknown');
  });

  it.each([
    [{ unmet: { premise: 'quorum', reason: 'no write', isPromised: true } }, []],
    [{ hasLeader: false }, []],
    [{ outcome: 'unfinished', reason: 'no time' }, doubt('fault-not-carried-out').doubts],
  ])('is unknown with %j', async (fields, doubts) => {
    expect(statusOf(await sweepLacking(fields, doubts), policy)).toBe('unknown');
  });

  it.each([
    { unmet: { premise: 'failover', reason: 'no failover' } },
    { outcome: 'impossible', reason: 'no target' },
  ])('keeps the limit of %j', async (fields) => {
    const results = await sweepLacking(fields);
    expect(statusOf(results, policy)).toBe('known');
    expect(coverageLimits(results)).toContainEqual(
      expect.objectContaining({ code: 'scenario-not-reached', subject: 'leader-paused' }),
    );
  });
});

describe('an accepted loss that only the final reads show', () => {
  const policy = policyWith();
  const runtime = { name: 'docker' };
  const lossOf = (ops, scenarios) => {
    const result = diagnosed('set/lost-element', 'lost-write');
    result.checkers.set.anomalies[0].ops = ops;
    return { ...result, showsAtEnd: true, ...(scenarios.length > 0 && { scenarios }) };
  };
  /** `leader-killed` destroys a write of `leader-paused`, whose record also has these fields. */
  const destroyingWrite = (fields) => (plan) => {
    const [victim, cause] = ['leader-paused', 'leader-killed'].map((each) =>
      plan.findIndex(({ name }) => name === each),
    );
    const records = recordsOf(plan).map((each, at) => ({ ...each, ...(at === victim && fields) }));
    if (cause < 0) return { scenarios: records };
    return lossOf([100 * (victim >= 0 && victim < cause ? victim : cause) + 1, 9_000], records);
  };

  it('does not hide the missing premise of the scenario that lost a write', async () => {
    const unmet = { premise: 'quorum', reason: 'the majority served no write', isPromised: true };
    const results = await sweepWith({ policy, runtime, result: destroyingWrite({ unmet }) });
    expect(statusOf(results, policy)).toBe('unknown');
  });

  it('does not keep a resumed core from running that scenario', async () => {
    const settings = { policy, runtime, result: destroyingWrite({}) };
    const stored = await sweepWith(settings);
    const selection = { levels: ['scenarios', 'core'] };
    const trialOf = ({ points }) =>
      points.find(({ point }) => point.scenario === 'leader-paused').trials.scenario;
    const resumed = await sweepWith({ ...settings, stored, selection });
    expect([stored, resumed].map(trialOf)).toEqual(['violated', 'passed']);
  });

  it('needs a fault, even if its anomaly names only the write', async () => {
    const result = (plan) => lossOf([1], recordsOf(plan));
    expect(statusOf(await sweepWith({ policy, runtime, result }), policy)).toBe('unknown');
  });
});

describe('the earlier scenarios of a run', () => {
  it('pass before a new violation', async () => {
    expect(timesOf(await sweepWith(), 'leader-killed')).toBe(1);
  });

  it('share another run if the last one did not finish, and its gap stays', async () => {
    const result = (plan) => {
      if (plan.length < 3) return null;
      const records = recordsOf(plan);
      records[2].outcome = 'unfinished';
      return { ...doubt('no-recovery'), scenarios: records };
    };
    const { specs, verdict } = await sweepWith({ result });
    expect(specs.slice(-2).map(({ plan }) => plan.length)).toEqual([2, 1]);
    expect(verdict).toBe('unknown');
  });
});
