// A real server whose clock cannot be shifted or verified.

import { expect, it } from 'vitest';
import { ClockEvidence } from '../../../nemeses/clock/evidence.ts';
import { defaultNemeses } from '../../../src/run/defaults.ts';
import { doubtFaults } from '../../../src/run/judging/fault-facts.ts';
import { unavailableFaultWarnings } from '../../../src/run/judging/unavailable-faults.ts';
import { serverClock } from '../../../src/runtime/deployment/server-capabilities.ts';

it.each([
  [{ offsets: [null, null] }, true, 'cannot be verified (the server was not seen to read'],
  [{ offsets: [0, 0], hasClockHook: true }, true, 'hook still returned the real time'],
  [{ offsets: [null, null], refusal: 'EPERM' }, true, 'cannot be shifted (EPERM)'],
  [{ offsets: [900, 900], hasClockHook: true }, false, 'off by 900 ms'],
  [{ offsets: [5_000, 0], hasClockHook: true }, false, 'off by 5000 ms'],
  [{ offsets: [null, null], status: 'down' }, false, 'not running'],
])('with %j, missed is %s', async (server, missed, summary) => {
  const { offsets, hasClockHook = false, refusal = null, status = 'running' } = server;
  const cluster = {
    clock: { now: () => 0 },
    clocks: { refusal: () => refusal },
    nodeState: async () => ({ status }),
  };
  const readings = [null, ...offsets].map((offsetMs) =>
    offsetMs === null ? null : { time: 0, offsetMs, uncertaintyMs: 1 },
  );
  const fault = { nodes: ['n1'], skew: { type: 'jump', offsetMs: 5_000 } };
  const collector = new ClockEvidence(cluster, 'vDSO', fault, {
    hasClockHook,
    isOn: () => true,
    undisturbedMs: () => 0,
    skewOf: () => ({ offsetMs: 5_000, driftedMs: 0 }),
    measure: async () => readings.shift(),
  });
  await collector.before();
  await collector.during();
  const evidence = await collector.conclude();
  expect(evidence).toMatchObject({ effective: false, summary: expect.stringContaining(summary) });
  expect([evidence.missed === true, collector.endTells()]).toEqual([missed, missed]);
  const isUnshiftable = evidence.summary.includes('cannot be shifted');
  expect(evidence.unavailableOn).toEqual(isUnshiftable ? ['n1'] : undefined);
});

it.each([
  { other: 'kill', isGenerated: true, isTolerated: false },
  { other: 'clock', isGenerated: true, isTolerated: false },
  { other: 'kill', isGenerated: false, isTolerated: false },
  { other: 'kill', isGenerated: false, mayMiss: true, isTolerated: true },
])('a miss beside an effective fault: %j', ({ other, isGenerated, mayMiss, isTolerated }) => {
  const faults = [
    { id: 'f1', kind: other, evidence: { effective: true } },
    { id: 'f2', kind: 'clock', mayMiss, evidence: { effective: false, missed: true } },
  ];
  const codes = doubtFaults([], faults, faults, isGenerated).map(({ code }) => code);
  expect(codes.includes('fault-without-evidence')).toBe(!isTolerated);
});

it.each([
  { tentative: ['clock'], unavailableOn: ['n1'], shifted: 'n2', passes: true, limits: ['clock'] },
  { tentative: [], unavailableOn: ['n1'], shifted: 'n2', passes: false, limits: ['clock'] },
  { tentative: ['clock'], unavailableOn: ['n1'], shifted: 'n1', passes: false, limits: [] },
  { tentative: ['clock'], shifted: 'n2', passes: false, limits: [] },
])('only an unavailable default is excused: %j', (row) => {
  const { tentative, unavailableOn, shifted, passes, limits } = row;
  const faults = [
    { id: 'f1', kind: 'clock', resolved: { nodes: [shifted] }, evidence: { effective: true } },
    { id: 'f2', kind: 'clock', evidence: { effective: false, missed: true, unavailableOn } },
  ];
  const codes = doubtFaults([], faults, faults, true, tentative).map(({ code }) => code);
  expect(codes.includes('fault-without-evidence')).toBe(!passes);
  expect(unavailableFaultWarnings(faults).map(({ subject }) => subject)).toEqual(limits);
});

it.each([true, false])('clock is a default nemesis only with a hook: %s', (tellsTime) => {
  const skew = serverClock({ tellsTime }, 'x64');
  const capabilities = { kill: skew, 'skew-clock-offset': skew, 'skew-clock-rate': skew };
  const run = { system: { nodes: {} }, nodes: 1, options: {} };
  const { nemeses } = defaultNemeses(capabilities, run);
  expect(skew.available).toBe(true);
  expect(nemeses.some(({ name }) => name === 'clock')).toBe(tellsTime);
});
