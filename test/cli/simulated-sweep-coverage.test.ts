// The points that a sweep of calls covers, and those that it reports as missing.

import { describe, expect, it } from 'vitest';
import { sweptApp } from '../support/swept-app.ts';
import { nightlyTest } from '../support/tiers.ts';
import { LONG, sweep } from './support/call-sweep.ts';
import { startOrdeal } from './support/ordeal.ts';

describe('coverage', () => {
  it('excludes the calls of the setup and of logins', LONG, async () => {
    const system = {
      setup: [{ post: '/pay', body: { id: 'first' } }],
      session: { steps: [{ post: '/sell', body: { id: 'login' } }] },
    };
    const { points } = await sweep(sweptApp('none', ['tip'], { system }), '--only', 'nothing');
    expect(points.map(({ point }) => `${point.phase} ${point.call.name}`)).toEqual([
      'start POST /read/migrations',
      'start POST /create/table',
      'start POST /add/migrations',
      'action POST /tip',
      'action POST /read/rates',
      'action POST /read/limits',
      'action POST /append/tips',
    ]);
  });

  nightlyTest('has no new paths if a restart overlaps with an action', LONG, async () => {
    const { points } = await sweep(sweptApp('late-index', ['tip']), '--only', '/append/tips');
    const phases = points
      .filter(({ point }) => JSON.stringify(point).includes('/add/indexes'))
      .map(({ point }) => point.phase);
    expect(new Set(phases)).toEqual(new Set(['start', 'restart']));
  });

  it('is missing if an action never works', LONG, async () => {
    const system = { actions: { tip: { post: '/tpi' } } };
    const { exitCode, reasons } = await sweep(sweptApp('none', ['tip'], { system }));
    expect([exitCode, reasons]).toEqual([2, [expect.stringContaining('not acknowledged')]]);
  });

  it('is missing if a planned point does not occur', LONG, async () => {
    const call = { from: 'app', to: 'store', name: 'POST /removed' };
    const point = { kind: 'calls', id: 'p', phase: 'action', call, path: [] };
    const plan = [
      { id: 'f1', kind: 'point', at: 1, until: 500, params: { point, effect: 'kill' } },
    ];
    const words = ['run', '--runtime', 'sim', '--time-limit', '1s', '--plan', JSON.stringify(plan)];
    const { exitCode, stdout } = await startOrdeal(words, {}, sweptApp('none', ['tip']));
    expect([exitCode, stdout]).toEqual([2, expect.stringContaining('was not injected')]);
  });
});
