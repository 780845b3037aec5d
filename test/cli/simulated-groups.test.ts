// Runs and gates of simulated Compose systems with several groups, a gateway, or an application.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { startOrdeal } from './support/ordeal.ts';

const SIM = '--runtime sim --seed 1 --rate 10';
const GATE = `--level scenarios ${SIM}`;
const SLOW = { timeout: 300_000 };

/** Returns a function that runs a command, checks its exit code, and resolves to its output. */
function project(name) {
  const folder = temporaryFolder('groups');
  cpSync(join(import.meta.dirname, 'fixtures/groups', name), folder, { recursive: true });
  return async (command, code, env = {}) => {
    const { exitCode, stdout, stderr } = await startOrdeal(command.split(' '), env, folder);
    expect(exitCode, stderr + stdout).toBe(code);
    return (stderr + stdout).replace(/\s+/g, ' ');
  };
}

describe('without groups in the config', SLOW, () => {
  it.each([`run ${SIM}`, `sweep ${GATE} --bail`])(
    '%s finds lost writes behind a router',
    async (command) => {
      const output = await project('roles-behind-router')(command, 1);
      expect(output).toContain('db1 (leader), db2, db3; clients reach router');
      expect(output).toContain('lost-write');
    },
  );

  it.each([`run ${SIM}`, `sweep ${GATE} --only leader-killed`])(
    '%s fails over a lock service',
    async (command) => {
      const output = await project('election-taken-for-application')(command, 0);
      expect(output).toMatch(/lock\d \(leader\), lock\d, lock\d; /);
      expect(output).not.toContain('not tested: failover');
    },
  );
});

describe('the gate of two groups behind a gateway', SLOW, () => {
  const SECOND = `sweep store ${GATE} --only leader-isolated@b`;

  it('passes the scenarios of the second group and the gateway', async () => {
    const output = await project('two-groups')(`sweep store ${GATE} --only @b --only gateway`, 0);
    expect(output.match(/cluster a: a\d \(leader\).*?; b: b\d \(leader\)/g)).toHaveLength(1);
    expect(output).toContain('Scenarios 4 passed');
  });

  it('does not take the writes of one group for a failover of the other', async () => {
    const command = `run store ${SIM} --nemesis partition --liveness none --time-limit 21s`;
    const output = await project('two-groups')(command, 2, { STICKY: 'a' });
    expect(output).toContain('no new leader served a write');
    expect(output).toContain('not tested: failover of b');
  });

  nightlyTest('finds asynchronous replication in the second group', async () => {
    const output = await project('two-groups')(SECOND, 1, { LOSSY: 'b' });
    expect(output).toContain('if the leader is isolated in the group b');
  });

  nightlyTest('is unknown if the second group does not fail over', async () => {
    const output = await project('two-groups')(SECOND, 2, { STUCK: 'b' });
    expect(output).toContain('again on a fresh cluster');
  });
});

describe('the gate of an application', SLOW, () => {
  it.each([
    ['none', 0, 'Scenarios 1 passed'],
    ['a', 1, 'if the leader is isolated'],
  ])('with the lossy group %s exits with %i', async (LOSSY, code, text) => {
    const command = `sweep shop ${GATE} --only leader-isolated`;
    expect(await project('two-groups')(command, code, { LOSSY })).toContain(text);
  });
});
