import { expect, it } from 'vitest';
import { sleep } from '../../../../src/base/clock.ts';
import { CallGate } from '../../../../src/run/points/calls/call-gate.ts';
import { PlannedPoints } from '../../../../src/run/points/planned-points.ts';
import { PointSession } from '../../../../src/run/points/session.ts';
import { CLIENT } from '../../../../src/runtime/abilities/points.ts';
import { createVirtualClock } from '../../../support/virtual-clock.ts';

it.each([
  ['exchange 2', 1],
  ['POST /charge', 0],
])('injects at an HTTP/2 call that is planned as %s, with %i doubts', async (planned, doubts) => {
  const link = { from: 'app', to: 'store' };
  const call = { ...link, name: planned };
  const point = { kind: 'calls', id: 'p', phase: 'action', call, path: [] };
  const plan = [{ kind: 'point', at: 1, until: 9, params: { point, effect: 'lost-request' } }];
  const dependencies = { system: {}, workload: { operations: {} } };
  const session = new PointSession({ plan, script: null }, dependencies, plan);
  const [gate, clock, lost] = [new CallGate(session), createVirtualClock(), []];
  session.attach({ clock });
  session.beginMain({ log: { injected: () => undefined } });
  const take = (name, ends) =>
    gate.take({
      ...{ ...ends, name, shape: '', protocol: 'http2', role: 'write', requestIds: [] },
      isOpen: () => true,
      send: () => undefined,
      reset: () => lost.push(name),
    });
  gate.op({ type: 'invoke', process: 0, f: 'order', value: { id: 'r0' } });
  take('POST /', { from: CLIENT, to: 'app' });
  take('POST /price', link);
  take('POST /charge', link);
  await clock.runUntilSettled(sleep(clock, 1));
  expect([lost, session.doubts.length]).toEqual([['POST /charge'], doubts]);
});

it("matches a job's second opaque call in a plan that does not number it", () => {
  const call = { from: 'app', to: 'db', name: 'exchange' };
  const point = { kind: 'calls', id: 'p', phase: 'background', call, path: [call] };
  const second = { ...point, id: 'q', call: { ...call, name: 'exchange 2' } };
  const wantedAfter = (path) => {
    const params = { point: { ...point, path }, effect: 'kill' };
    const planned = new PlannedPoints([{ kind: 'point', at: 1, until: 9, params }], () => 1);
    return planned.see({ point: second, effects: ['kill'] });
  };
  expect([wantedAfter([call]), wantedAfter([])]).toEqual([['kill'], []]);
});

it('goes on to other faults if the caller always closes its side before the reply', () => {
  const dependencies = { system: {}, workload: { operations: {} } };
  const session = new PointSession({ script: [] }, dependencies, []);
  const [gate, injected] = [new CallGate(session), []];
  session.attach({ clock: createVirtualClock() });
  session.beginMain({});
  session.see = ({ point, effects }) =>
    effects.filter((each) => point.call.from === 'app' && ['clean-close', 'hold'].includes(each));
  session.inject = ({ effect }) => injected.push(effect);
  const take = (from, to) => {
    let isOpen = true;
    gate.take({
      ...{ from, to, name: 'POST /', shape: '', protocol: 'http', role: 'write', requestIds: [] },
      hasReply: true,
      isOpen: () => isOpen,
      release: () => undefined,
      send(_, onReply) {
        isOpen = false;
        onReply({ status: 'ok', requestIds: [] });
      },
    });
  };
  for (const id of ['r0', 'r1']) {
    gate.op({ type: 'invoke', process: 0, f: 'order', value: { id } });
    take(CLIENT, 'app');
    take('app', 'store');
  }
  expect(injected).toEqual(['hold']);
});

it('does not let an error pass whose abort the database refused', async () => {
  const call = { from: 'app', to: 'db', name: 'insert orders' };
  const point = { kind: 'calls', id: 'p', phase: 'action', call, path: [] };
  const plan = [{ kind: 'point', at: 1, until: 9, params: { point, effect: 'error' } }];
  const dependencies = { system: {}, workload: { operations: {} } };
  const session = new PointSession({ plan, script: null }, dependencies, plan);
  const [gate, clock] = [new CallGate(session), createVirtualClock()];
  session.attach({ clock });
  session.beginMain({ log: { injected: () => undefined } });
  const held = {
    shape: '',
    role: 'write',
    requestIds: [],
    isOpen: () => true,
    send: () => undefined,
  };
  gate.op({ type: 'invoke', process: 0, f: 'order', value: { id: 'r0' } });
  gate.take({ ...held, from: CLIENT, to: 'app', name: 'POST /', protocol: 'http' });
  gate.take({
    ...held,
    ...call,
    protocol: 'mongodb',
    canFail: true,
    fail: (_, refuse) => refuse(),
  });
  await clock.runUntilSettled(sleep(clock, 1));
  expect(session.doubts).toEqual([
    { code: 'fault-without-evidence', text: expect.stringContaining('db refused to abort') },
  ]);
});
