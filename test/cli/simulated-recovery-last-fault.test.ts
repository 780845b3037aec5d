// The verdict on a simulated application that does not serve after its last fault.

import { describe, expect, it } from 'vitest';
import { KILL_STORE, KILLS, kill, ORDER, planned, project } from '../support/recovering-app.ts';
import { nightlyRows, nightlyTest } from '../support/tiers.ts';
import { startOrdeal } from './support/ordeal.ts';
import { run } from './support/recovery-run.ts';

describe('after the last fault', () => {
  it.each([
    ['hangs', {}, /within 30 s: no order succeeded/],
    ...nightlyRows([
      'slow-recovery',
      { system: { recoverWithin: '4s' } },
      /within 4 s: .*reconnecting/,
    ]),
    [
      'dead-pool',
      { spare: true, system: { actions: { order: { ...ORDER, retries: 1 } } } },
      /no request to app succeeded.*the pool is closed/,
    ],
  ])('an application with the flaw %s is invalid', async (flaw, options, summary) => {
    const folder = project(flaw, options);
    const { anomaly } = await run(folder, KILL_STORE);
    expect(anomaly.summary).toMatch(summary);
    expect((await startOrdeal(['check', 'latest'], {}, folder)).exitCode).toBe(1);
  });

  nightlyTest('an application that recovers and then dies is invalid', async () => {
    const { anomaly } = await run(project('dies-later'), KILL_STORE.with(-1, '12s'));
    expect(anomaly.summary).toMatch(/f1 \(kill store\).*out of connections/);
  });

  it.each([
    ['expired-token', /401: token expired/],
    ['sold-out', /409: sold out.*renewedBy/],
  ])('an application that only refuses (%s) is unknown', async (flaw, text) => {
    const { verdict, doubts } = await run(project(flaw), KILL_STORE);
    expect(verdict).toBe('unknown');
    expect(doubts).toEqual([
      { code: 'no-recovery', causes: ['all-refused'], text: expect.stringMatching(text) },
    ]);
  });

  nightlyTest('a written plan that never lets the system serve is unknown', async () => {
    const plan = planned(...[1, 3, 5, 7].map((at) => kill(`f${at}`, 'store', at * 1_000)));
    const { verdict, doubts } = await run(project('slow-recovery'), plan);
    expect(verdict).toBe('unknown');
    expect(doubts[0].text).toContain('after 3 of 4 faults, the next one came before');
  });

  nightlyTest('a failed recovery shrinks to its fault, and is explained', async () => {
    const folder = project('dead-pool', { system: { recoverWithin: '4s' } });
    await run(folder, KILLS);
    const explained = await startOrdeal(['explain', 'latest', '--quick'], {}, folder);
    expect(explained.stdout).toContain('kill store');
    const shrunk = await startOrdeal(['shrink', 'latest'], {}, folder);
    expect(shrunk.stdout).toMatch(/after .* 1 fault,/);
  });
});
