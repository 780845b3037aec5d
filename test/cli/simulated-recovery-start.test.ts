// The rehearsal of a simulated application, and mistakes that end its run at the start.

import { describe, expect, it } from 'vitest';
import { KILL_STORE, KILLS, ORDER, project } from '../support/recovering-app.ts';
import { nightlyTest } from '../support/tiers.ts';
import { startOrdeal } from './support/ordeal.ts';
import { run } from './support/recovery-run.ts';

describe('the rehearsal', () => {
  it('ends the run with the request, the response and the likely cause', async () => {
    const folder = project('none', { system: { actions: { order: { post: '/ordres/{id}' } } } });
    const { exitCode, doubts, faults } = await run(folder, ['--time-limit', '1h']);
    expect([exitCode, faults]).toEqual([2, []]);
    const text = /POST \/ordres.*status 404: no such route.*the path or the method is wrong/;
    expect(doubts).toEqual([{ code: 'rehearsal-failed', text: expect.stringMatching(text) }]);
    const validated = await startOrdeal(['validate', '--runtime', 'sim'], {}, folder);
    expect(validated.exitCode).toBe(1);
    expect(validated.stdout).toContain('no such route');
    expect(validated.stdout).not.toContain('was not injected');
  });

  it.each(['slow-first-request', 'needs-carts'])('allows for %s', async (flaw) => {
    const actions = { order: ORDER, cart: { post: '/carts' } };
    const { verdict, doubts } = await run(project(flaw, { system: { actions } }), KILL_STORE);
    expect([verdict, doubts]).toEqual(['valid', []]);
  });
});

describe('bad input', () => {
  nightlyTest('a service that never stays up ends the run with its error', async () => {
    const { exitCode, error } = await run(project('never-starts', { restart: 'always' }), KILLS);
    expect(exitCode).toBe(254);
    expect(error.message).toMatch(/worker.*unreadable state/s);
  });

  it('a limit without a unit is refused', async () => {
    const { exitCode, error } = await run(project('none', { system: { recoverWithin: '30' } }), []);
    expect(exitCode).toBe(254);
    expect(error.message).toMatch(/ordeal.yaml:\d+.*recoverWithin: expected a duration/);
  });
});
