// Crashes and restart policies of a simulated application.

import { describe, expect, it } from 'vitest';
import { FINISHED, KILL_STORE, project } from '../support/recovering-app.ts';
import { nightlyRows, nightlyTest } from '../support/tiers.ts';
import { run } from './support/recovery-run.ts';

describe('a crash under a fault', () => {
  it.each([
    [{ restart: 'always' }, 'valid', 'policy'],
    ...nightlyRows(
      [{ system: { restartPolicy: 'on-failure' } }, 'valid', 'policy'],
      [{ restart: 'on-failure:1' }, 'invalid', 'forced'],
    ),
    [{}, 'invalid', 'forced'],
  ])('with %j is %s', async (options, expected, restart) => {
    const { verdict, crashes, checkers } = await run(project('crashes', options), KILL_STORE);
    expect([verdict, checkers.finished.verdict]).toEqual([expected, 'valid']);
    expect(crashes.at(-1)).toMatchObject({ node: 'app', faults: ['f1'], restart });
    expect(crashes[0].reason).toContain('Error: lost the connection to the store');
  });

  it('is unknown if the service then exits with code 0 at every start', async () => {
    const system = { recoverWithin: '5s', checks: { added: { ...FINISHED, get: '/added' } } };
    const { verdict, doubts } = await run(
      project('exit-loop', { restart: 'always', system }),
      KILL_STORE,
    );
    expect([verdict, doubts[0].text]).toEqual(['unknown', expect.stringContaining('in a row')]);
  });

  nightlyTest('is invalid if it repeats, although no check observes the service', async () => {
    const system = { recoverWithin: '8s', checks: { added: { ...FINISHED, get: '/added' } } };
    const { anomaly } = await run(project('crash-loop', { restart: 'always', system }), KILL_STORE);
    expect(anomaly.kind).toBe('crash-loop');
    expect(anomaly.summary).toContain('unreadable state');
  });
});
