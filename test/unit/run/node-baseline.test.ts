// Which errors are normal for a node depends on how its cluster's followers answered before a fault.

import { expect, it } from 'vitest';
import { NodeBaseline } from '../../../src/run/nodes/node-baseline.ts';
import { set } from '../../../workloads/set.ts';

const error = (code, text, type = 'fail') => ({ type, f: 'add', error: { code, text } }) as never;
const OK = { type: 'ok', f: 'add' };
const NOT_LEADER = error('http-503', 'not the leader');
const GO_TO = (node) => error('http-503', `try ${node}, request 4f${node.length}`);
const WEDGED = error('client-error', 'it answered with status 500: log mismatch', 'info');
const DOWN = error('ECONNREFUSED', 'connect ECONNREFUSED');
const LOADING = error('http-503', 'loading snapshot');
const STANDBY = error('http-405', 'standby');
const names = ['ash', 'birch', 'cedar'];
const once = (answer) => names.slice(1).map((node) => [node, answer]);
const followers = (answer) => [...once(answer), ...once(answer)];
const FAULT = ['kill-start', 'kill-heal'];

/** A step is a node with its answer, or an event of a fault. Each takes a second. */
function after(...steps) {
  const baseline = new NodeBaseline(set.operations, {
    names,
    clientNodes: () => names,
    hasOneLeader: () => true,
    topology: () => undefined,
  });
  for (const [index, step] of steps.entries()) {
    const place = { index, time: index * 1e9 };
    if (typeof step === 'string') {
      baseline.op({ ...place, type: 'info', process: 'nemesis', f: step });
      continue;
    }
    const [node, answer] = step;
    baseline.op({ ...place, type: 'invoke', process: 0, f: answer.f, node });
    baseline.op({ ...place, process: 0, node, ...answer });
  }
  return baseline;
}

it('a node of a forwarding cluster must serve again', () => {
  const baseline = after(
    ['ash', OK],
    ['birch', OK],
    ['cedar', NOT_LEADER],
    ['cedar', OK],
    ...FAULT,
  );
  expect(baseline.isHealthyError('cedar', NOT_LEADER)).toBe(false);
  expect(baseline.isOutage('cedar', NOT_LEADER)).toBe(true);
});

it('a deposed leader may refuse as the followers did, whichever node it names', () => {
  const baseline = after(['ash', OK], ...followers(GO_TO('ash')), ...FAULT, ['birch', OK]);
  expect(baseline.isHealthyError('ash', GO_TO('birch'))).toBe(true);
  expect(baseline.isHealthyError('ash', WEDGED)).toBe(false);
  expect(baseline.isOutage('ash', DOWN)).toBe(true);
  expect(baseline.isOutage('ash', error('http-503', 'other words'))).toBe(false);
});

it("a follower's new error after a fault is not learned", () => {
  const baseline = after(['ash', OK], ['birch', NOT_LEADER], ...FAULT, ['birch', WEDGED]);
  expect(baseline.isFailing('birch', 'write')).toBe(true);
});

it("a read-only replica's refusal does not excuse a node that took writes", () => {
  const readOnly = error('http-405', 'method not allowed');
  const baseline = after(['ash', OK], ['birch', OK], ['cedar', readOnly], ...FAULT);
  expect(baseline.isHealthyError('cedar', readOnly)).toBe(true);
  expect(baseline.isHealthyError('birch', readOnly)).toBe(false);
});

it('followers that started slowly are held to the service that they gave later', () => {
  const turns = Array.from({ length: 12 }, (_, turn) => [turn % 2 ? 'ash' : 'birch', OK]);
  const baseline = after(['ash', OK], ...followers(DOWN), ...FAULT, ...turns);
  expect(baseline.isHealthyError('birch', DOWN)).toBe(false);
});

it('a node that never served is explained only by followers that refuse', () => {
  const unexplained = (...steps) => after(['ash', OK], ...steps).unexplainedError('cedar');
  expect(unexplained(['birch', NOT_LEADER], ['cedar', NOT_LEADER])).toBeNull();
  expect(unexplained(['birch', OK], ['cedar', NOT_LEADER])).toMatchObject(NOT_LEADER);
  expect(unexplained(['birch', NOT_LEADER], ['cedar', WEDGED])).toMatchObject(WEDGED);
});

it('an error that a node has returned from the start is not healthy', () => {
  const read = { type: 'ok', f: 'read' };
  const onlyReads = after(['ash', OK], ['birch', OK], ['cedar', read], ['cedar', WEDGED]);
  expect(onlyReads.unexplainedError('cedar')).toMatchObject(WEDGED);
  const neverStarts = after(['ash', OK], ['cedar', LOADING], ['birch', NOT_LEADER]);
  expect(neverStarts.unexplainedError('cedar')).toMatchObject(LOADING);
  expect(after(['ash', OK], ...followers(WEDGED)).unexplainedError('cedar')).toMatchObject(WEDGED);
});

it("the followers' refusal replaces the error of their start", () => {
  const baseline = after(
    ['ash', OK],
    ...followers(LOADING),
    ...FAULT,
    ['ash', OK],
    ...followers(STANDBY),
  );
  expect(baseline.isHealthyError('ash', STANDBY)).toBe(true);
  expect(baseline.isHealthyError('cedar', LOADING)).toBe(false);
  expect(baseline.isOutage('cedar', WEDGED)).toBe(true);
});

it.each([WEDGED, error('http-500', 'EROFS: read-only file system')])(
  'followers that all break with %j are not healthy',
  (broken) => {
    const baseline = after(
      ['ash', OK],
      ...followers(NOT_LEADER),
      ...FAULT,
      ['ash', OK],
      ...followers(broken),
    );
    expect(baseline.isHealthyError('cedar', broken)).toBe(false);
  },
);

it.each([
  [1, false],
  [4, true],
])('%i referrals between successes show a sharded store: %s', (times, isSharded) => {
  const relapses = Array(times)
    .fill([
      ['cedar', NOT_LEADER],
      ['cedar', OK],
    ])
    .flat();
  const baseline = after(['ash', OK], ...followers(OK), ...relapses, ...FAULT);
  expect(baseline.isHealthyError('cedar', NOT_LEADER)).toBe(isSharded);
});

it('an election before the first fault does not show that followers serve', () => {
  const baseline = after(['ash', OK], ['birch', OK], ['ash', NOT_LEADER], ...FAULT);
  expect(baseline.isHealthyError('birch', NOT_LEADER)).toBe(true);
});

it.each([
  [
    'a conflict on the leader',
    [
      ['ash', { type: 'ok', f: 'read' }],
      ['ash', error('conflict', '')],
    ],
  ],
  ['one referral', [['ash', OK], ...followers(GO_TO('ash')), ...once(NOT_LEADER)]],
])("%s does not replace the followers' usual refusal", (_, steps) => {
  const baseline = after(...steps, ['ash', OK], ...followers(GO_TO('ash')), ...FAULT);
  expect(baseline.isHealthyError('ash', GO_TO('birch'))).toBe(true);
});

it('a node that only refuses must do so like the other followers', () => {
  const own = error('storage-error', 'storage failed to open');
  const baseline = after(['ash', OK], ['birch', NOT_LEADER], ['cedar', own]);
  expect(baseline.unexplainedError('cedar')).toMatchObject(own);
});

it('followers that forward writes must not fail every read', () => {
  const failed = { ...(WEDGED as object), type: 'fail', f: 'read' };
  const baseline = after(
    ['ash', OK],
    ...followers(OK),
    ['ash', { type: 'ok', f: 'read' }],
    ...followers(failed),
  );
  expect(baseline.unexplainedError('cedar')).toMatchObject(failed);
});
