// The points that the gate makes of a series of calls.

import { describe, expect, it } from 'vitest';
import { sleep } from '../../../src/base/clock.ts';
import { CallExplorer } from '../../../src/run/points/calls/call-explorer.ts';
import { BASIC_EFFECTS } from '../../../src/run/points/levels.ts';
import { PlannedPoints } from '../../../src/run/points/planned-points.ts';
import { PointSession } from '../../../src/run/points/session.ts';
import { CLIENT } from '../../../src/runtime/abilities/points.ts';
import { Ledger } from '../../../src/sweep/ledger.ts';
import { createVirtualClock } from '../../support/virtual-clock.ts';

function application(selection = {}) {
  const clock = createVirtualClock();
  const exploration = { group: null, selection, faultsMax: 0, points: [], settled: [] };
  const session = new PointSession(
    { exploration, script: null },
    { system: {}, workload: { operations: {} } },
    [],
  );
  const explorer = new CallExplorer(session);
  session.attach({ clock, kill: async () => undefined, restart: async () => undefined });
  session.beginMain({ retry: () => undefined });
  /** Returns a function that completes the call. */
  const begin = (name, fields) => {
    let reply = null;
    explorer.gate.call({
      ...{ from: 'app', to: 'db', connection: 1, protocol: 'http', name, shape: '', role: 'write' },
      ...{ hasReply: true, canFail: true, requestIds: [], release: () => undefined, ...fields },
      isOpen: () => true,
      send(_, onReply) {
        reply = onReply;
      },
    });
    return () => reply({ status: 'ok', requestIds: [] });
  };
  const call = (...names) => names.map((name) => begin(name)());
  let serial = 0;
  const act = (handle, values = {}, f = 'order') => {
    const op = { process: 0, f, value: { id: `r${serial++}`, ...values } };
    explorer.op({ ...op, type: 'invoke' });
    const end = f === 'observe' ? () => undefined : begin('POST /', { from: CLIENT, to: 'app' });
    handle(op.value.id);
    end();
    explorer.op({ ...op, type: 'ok' });
  };
  const paths = (phase = 'action') =>
    session.table.seen
      .filter(({ point }) => point.phase === phase && point.call.from === 'app')
      .map(({ point }) => [...point.path, point.call].filter(({ from }) => from === 'app'))
      .map((calls) => calls.map(({ name }) => name).join(', '));
  const wait = (ms) => clock.runUntilSettled(sleep(clock, ms));
  return { session, explorer, begin, call, act, paths, wait };
}

describe('the points of an action', () => {
  it('differ by their whole path', () => {
    const { act, call, paths } = application();
    for (const first of ['A', 'B', 'A']) act(() => call(first, 'C'));
    expect(paths()).toEqual(['A', 'A, C', 'B', 'B, C']);
  });

  it('differ inside and outside a transaction', () => {
    const { act, begin, call, paths } = application();
    for (const isAtomic of [true, false, true, false]) {
      act(() => {
        if (isAtomic) begin('BEGIN', { role: 'begin' })();
        call('A', 'B');
        if (isAtomic) begin('COMMIT', { role: 'commit' })();
      });
    }
    expect(paths()).toEqual(['A', 'A, B', 'A, B, COMMIT', 'A', 'A, B']);
  });

  it.each([
    ['write', [1, 2, 3, 4, 5, 6, 9]],
    ['read', [1, 2, 9]],
  ])('cover the first iterations of a loop of %ss, and the last', (role, iterations) => {
    const { session, act, begin } = application();
    for (const length of [8, 8, 8, 9, 9, 9, 10])
      act(() => Array.from({ length }, () => begin('A', { role })()));
    const points = session.table.seen.slice(1).map(({ point }) => point);
    expect(points.map(({ iteration, path }) => iteration ?? path.length)).toEqual(iterations);
  });

  it('ignore the order of parallel calls', () => {
    const { act, begin, call, paths } = application();
    for (const names of ['AB', 'BA']) {
      act(() => {
        for (const end of [...names].map((name, connection) => begin(name, { connection }))) end();
        call('C');
      });
    }
    expect(paths()).toEqual(['A', 'B', 'A, B, C']);
  });

  it('exclude a poll that falls into it', () => {
    const { act, call, paths } = application();
    call('POLL');
    act(() => call('A', 'POLL', 'B'));
    expect(paths()).toEqual(['A', 'A, B']);
  });

  it('include a call with its id, even if a job begins with the same call', async () => {
    const { act, begin, call, paths, wait } = application();
    call('PUBLISH');
    await wait(500);
    act((id) => begin('PUBLISH', { requestIds: [id] })());
    expect(paths()).toEqual(['PUBLISH']);
  });

  it('keep a rare branch behind a name that is merged later', async () => {
    const { explorer, act, call, paths } = application();
    const variants = Array.from({ length: 30 }, (_, sku) => ({ action: 'order', values: { sku } }));
    const idle = async () => undefined;
    const stepper = {
      ...{ sleep: idle, until: idle },
      work: { required: ['order'], probes: { variants: () => variants } },
      next: async ({ values = { sku: 0 } } = {}) =>
        act(() => call(`GET /${values.sku}`, values.sku === 3 ? 'RARE' : 'USUAL'), values),
    };
    await explorer.discover({ stepper, symptoms: { settle: idle, lagsMs: {} } });
    expect(paths().sort()).toEqual(['GET /*', 'GET /*, RARE', 'GET /*, USUAL']);
  });
});

describe('the level core', () => {
  /** Each action is a list of calls. Those that begin with R are reads. */
  function coreOf(...actions) {
    const { session, act, begin } = application();
    let isInTransaction = false;
    const make = (name) => {
      const role =
        { BEGIN: 'begin', COMMIT: 'commit' }[name] ?? (name[0] === 'R' ? 'read' : 'write');
      isInTransaction = role === 'begin' || (isInTransaction && role !== 'commit');
      begin(name, { role, isInTransaction, protocol: 'postgresql' })();
    };
    for (const [index, calls] of actions.entries())
      act(() => calls.split(' ').forEach(make), {}, `f${index}`);
    const ledger = new Ledger({});
    ledger.add({ points: session.table.seen, tried: {} });
    return ledger.swept
      .filter(({ point }) => point.call.from === 'app')
      .map(({ point, levels }) =>
        [point.call.name, ...BASIC_EFFECTS.filter((each) => levels[each] === 'core')].join(' '),
      );
  }
  const ALL = BASIC_EFFECTS.join(' ');

  it('fails each read, the first write and the commit, and kills once for each durable state', () => {
    expect(coreOf('R1 R2 BEGIN W1 R3 W2 COMMIT R4')).toEqual([
      'R1 error kill',
      'R2 error',
      'BEGIN lost-request',
      'W1 error hold',
      'R3 error',
      'W2',
      `COMMIT ${ALL}`,
      'R4 error',
    ]);
  });

  it('tries a shared prefix once, up to its first write', () => {
    expect(coreOf('R1 R2 W R3', 'R1 R2 W R3').slice(4)).toEqual([
      'R1',
      'R2',
      `W ${ALL}`,
      'R3 error',
    ]);
  });

  it('does not merge like writes', () => {
    expect(coreOf('W W W')).toEqual([`W ${ALL}`, `W ${ALL}`, `W ${ALL}`]);
  });
});

describe('a call whose table has a new name', () => {
  const NAME = 'INSERT INTO "Order Details"';
  const FORMER = 'INSERT INTO {id}';

  /** Has a point in a restart, a transaction and a loop. */
  async function pointsOf(name, formerName, only) {
    const { session, act, begin, call } = application({ only });
    const insert = () => begin(name, { formerName })();
    await session.kill('app');
    insert();
    call('RECOVER');
    act(() => {
      begin('BEGIN', { role: 'begin' })();
      call('INSERT INTO orders');
      insert();
      begin('COMMIT', { role: 'commit' })();
    });
    act(() => [1, 2, 3].forEach(insert), {}, 'fill');
    return session.table.seen;
  }
  const selectedBy = (only, points) => {
    const ledger = new Ledger({ only });
    ledger.add({ points, tried: {} });
    // A resumed sweep has only what was stored.
    const resumed = new Ledger({ only }, JSON.parse(JSON.stringify(ledger.swept)));
    expect(resumed.unmatched).toEqual([]);
    return resumed.trials.filter(({ isEligible }) => isEligible);
  };

  it('is selected by the former id of each point, as by the new one', async () => {
    const before = await pointsOf(FORMER);
    const after = await pointsOf(NAME, FORMER, ['any']);
    expect(after.map(({ point, formerId }) => formerId ?? point.id)).toEqual(
      before.map(({ point }) => point.id),
    );
    const renamed = after.filter(({ formerId }) => formerId !== undefined);
    expect(renamed.map(({ point }) => point.call.name)).toEqual([
      ...[NAME, 'RECOVER'],
      ...[NAME, 'COMMIT'],
      ...[NAME, NAME, NAME],
    ]);
    for (const { point, formerId } of renamed) {
      for (const suffix of ['', ':error']) {
        const [former, current] = [formerId, point.id].map((id) =>
          selectedBy([id + suffix], after).map(({ key, level }) => [key, level]),
        );
        expect(former).not.toEqual([]);
        expect(former).toEqual(current);
      }
    }
  });

  it('has no former id in a sweep without --only', async () => {
    expect((await pointsOf(NAME, FORMER)).filter((seen) => 'formerId' in seen)).toEqual([]);
  });
});

describe('a restart', () => {
  it('excludes the calls of an observation', async () => {
    const { session, act, call, paths } = application();
    act(() => call('A'));
    act(() => call('LIST'), {}, 'observe');
    await session.kill('app');
    call('RECOVER');
    act(() => call('LIST'), {}, 'observe');
    expect(paths('restart')).toEqual(['RECOVER']);
  });

  it('excuses no exit once the service has retried its call and serves', async () => {
    const { session, act, call } = application();
    await session.kill('app');
    session.allowExit('app');
    call('RECOVER', 'RECOVER');
    act(() => call('A'));
    expect(session.absorbs({ node: 'app', code: 1 })).toBe(false);
  });
});

describe('a request that its action does not await', () => {
  it('does not have an earlier reconnection in its path', () => {
    const { session, act, begin, call, paths } = application();
    session.trial = [{ point: { id: 'p', phase: 'action' }, effect: 'lost-reply' }];
    call('DECLARE');
    session.endTrial();
    act(() => undefined);
    begin('PUBLISH', { requestIds: ['r0'] })();
    expect(paths('background')).toEqual(['DECLARE', 'PUBLISH']);
  });

  it('matches its plan before and after the response, but not in another action', () => {
    const call = { from: 'app', to: 'mq', name: 'PUBLISH' };
    const point = { kind: 'calls', id: 'p', phase: 'background', action: 'ship', call, path: [] };
    const fault = { kind: 'point', at: 1, until: 9, params: { point, effect: 'kill' } };
    const planned = new PlannedPoints([fault], () => 1);
    const during = (action) =>
      planned.see({ point: { ...point, id: 'q', phase: 'action', action }, effects: ['kill'] });
    expect([during('ship'), during('pay')]).toEqual([['kill'], []]);
  });
});
