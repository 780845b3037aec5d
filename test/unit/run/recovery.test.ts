// When a failed recovery or a crash is a violation, and when it is only a reason for `unknown`.

import { describe, expect, it } from 'vitest';
import { crashesOf } from '../../../src/run/recovery/crashes.ts';
import { recoveryResult } from '../../../src/run/recovery/result.ts';
import { Starvation } from '../../../src/run/recovery/starvation.ts';

const kill = (...nodes) => ({
  ...{ id: 'f1', kind: 'kill', injectedAt: 5e9, healedAt: 6e9 },
  resolved: { kind: 'kill', nodes },
});
const facts = {
  crashes: [],
  failure: null,
  limitMs: 30_000,
  isGuaranteed: true,
  isApplication: true,
  exemption: null,
};

function outcomeOf(more) {
  const { result, doubts } = recoveryResult({ ...facts, faults: [kill('db')], ...more });
  return [...(result?.anomalies ?? []).map(({ kind }) => kind), ...doubts.map(({ code }) => code)];
}

describe('a failed recovery', () => {
  const obstacle = { kind: 'not-recovered', text: 'no order succeeded', isCertain: true, ops: [] };
  const failure = { faults: [kill('db')], obstacle, waitedMs: 30_000, starvation: null };

  it('is a violation', () => {
    expect(outcomeOf({ failure })).toEqual(['not-recovered']);
  });

  it.each([
    ['on a starved host', { failure: { ...failure, starvation: 'no processor time' } }],
    ['before any fault', { failure: { ...failure, faults: [] } }],
    ['without a guarantee', { failure, isGuaranteed: false }],
    ['after damage', { failure, exemption: 'a fault damaged synced data' }],
  ])('is inconclusive %s', (_, more) => {
    expect(outcomeOf(more)).toEqual(['no-recovery']);
  });
});

describe('a crash without a policy', () => {
  const exit = { node: 'app', reason: 'exited with code 1', code: 1 };
  const crashesAt = (seconds, faults) =>
    crashesOf(
      seconds.map((at) => ({ exit, time: at * 1e9, restart: 'forced' })),
      faults,
      30_000,
    );

  it.each([
    ['before the fault', 4, kill('db'), ['node-exited']],
    ['during the fault', 5.5, kill('db'), ['crashed']],
    ['soon after the fault', 9, kill('db'), ['crashed']],
    ['long after the fault', 60, kill('db'), ['node-exited']],
    ['on its own restart', 6.2, kill('app'), ['crashed']],
    ['while it starts together with its database', 6.2, kill('app', 'db'), []],
  ])('%s', (_, seconds, fault, expected) => {
    expect(outcomeOf({ faults: [fault], crashes: crashesAt([seconds], [fault]) })).toEqual(
      expected,
    );
  });

  it('is listed once if it repeats', () => {
    expect(crashesAt([5.1, 5.4, 6.2], [kill('db')])).toMatchObject([{ time: 5.1e9, times: 3 }]);
  });
});

it.each([
  ['idle', 1, 0, null],
  ['beside two busy processes', 0.5, 0, null],
  ['overloaded', 0.1, 0, 'a process got 10 % of a processor'],
  ['suspended', 1, 20_000, 'Ordeal itself was held up for 20.0 s'],
])('starvation of a host that is %s', (_, share, lateMs, evidence) => {
  const starvation = new Starvation(30_000, undefined, () => share);
  starvation.paused(20, 20 + lateMs);
  for (let ms = lateMs; ms < 30_000; ms += 20) starvation.paused(20, 20);
  expect(starvation.evidence).toBe(evidence);
});
