// Generated plans name the faults that they omit, and do not hide a failed recovery.

import { describe, expect, it } from 'vitest';
import { FINISHED, KILLS, project } from '../support/recovering-app.ts';
import { nightlyRows, nightlyTest } from '../support/tiers.ts';
import { run } from './support/recovery-run.ts';

describe('a generated plan', () => {
  it('names the kinds that a short run had no time for', async () => {
    const { verdict, faults, omittedNemeses } = await run(project('none'), ['--time-limit', '3s']);
    expect(verdict).toBe('valid');
    const kinds = [...faults.map(({ kind }) => kind), ...omittedNemeses];
    expect(kinds.sort().join()).toBe('connection,http,kill,partition,pause,recreate,restart');
  });

  nightlyTest('does not cure a dead pool with an upgrade', async () => {
    const versions = [{ name: 'v1' }, { name: 'v2', services: { app: { environment: { V: 2 } } } }];
    const system = { versions, nodes: ['app', 'store'], recoverWithin: '8s' };
    const { anomaly } = await run(project('dead-pool', { system }), KILLS.with(1, 'upgrade,kill'));
    expect(anomaly.summary).toMatch(/from f\d \(kill store\) within/);
  });

  const pending = { noRows: 'eventually', service: 'store', get: '/pending', within: '3s' };
  it.each([
    ['dead-pool', 'not-recovered', { finished: FINISHED }, 'the pool is closed'],
    ...nightlyRows(['stalls', 'stalled', { finished: FINISHED }, 'finished saw no effect']),
    ['stalls', 'stalled', { pending }, 'the rows of the check pending remained'],
  ])('does not cure %s with a later kill', async (flaw, kind, checks, text) => {
    const { exitCode, anomaly, faults } = await run(project(flaw, { system: { checks } }), KILLS);
    const { id, recovery } = faults.at(-1);
    expect([exitCode, recovery.outcome]).toEqual([1, 'not-recovered']);
    expect(anomaly).toMatchObject({ kind, details: { faults: [id] } });
    expect(anomaly.summary).toContain(`${id} (kill store)`);
    expect(anomaly.summary).toContain(text);
  });
});
