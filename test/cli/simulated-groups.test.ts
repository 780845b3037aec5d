// Runs and gates of simulated Compose systems with several groups, a gateway, or an application.

import { describe, expect, it } from 'vitest';
import { nightlyTest } from '../support/tiers.ts';
import { GATE, project, SIM, SLOW } from './support/groups.ts';

describe('the gate of two groups behind a gateway', SLOW, () => {
  const SECOND = `sweep store ${GATE} --only leader-isolated@b`;

  it('passes the scenarios of the second group and the gateway', async () => {
    const output = await project('two-groups')(`sweep store ${GATE} --only @b --only gateway`, 0);
    // Once in the progress, and once in the result.
    expect(output.match(/cluster a: a\d \(leader\).*?; b: b\d \(leader\)/g)).toHaveLength(2);
    expect(output).toMatch(/checked \d+ scenarios: 4 passed/);
  });

  it('does not take the writes of one group for a failover of the other', async () => {
    const command = `run store ${SIM} --nemesis partition --liveness none --time-limit 21s`;
    const output = await project('two-groups')(command, 2, { STICKY: 'a' });
    expect(output).toContain('no new leader served a write');
    expect(output).toContain('not tested: failover of b');
  });

  it('waits for a member that goes offline after the recovery', async () => {
    const command = `run store ${SIM} --plan two-failovers.json --time-limit 2m`;
    expect(await project('two-groups')(command, 0, { REPAIRS: 'a' })).toContain('2 scenarios');
  });

  nightlyTest('finds asynchronous replication in the second group', async () => {
    const output = await project('two-groups')(SECOND, 1, { LOSSY: 'b' });
    expect(output).toContain('if the leader is isolated in the group b');
  });

  nightlyTest('is unknown if the second group does not fail over', async () => {
    const output = await project('two-groups')(`${SECOND} --verbose`, 2, { STUCK: 'b' });
    expect(output).toContain('again on a fresh cluster');
  });
});

describe('the gate of an application', SLOW, () => {
  it.each([
    ['none', 0, 'scenarios: 1 passed'],
    ['a', 1, 'if the leader is isolated'],
  ])('with the lossy group %s exits with %i', async (LOSSY, code, text) => {
    const command = `sweep shop ${GATE} --only leader-isolated`;
    expect(await project('two-groups')(command, code, { LOSSY })).toContain(text);
  });
});
