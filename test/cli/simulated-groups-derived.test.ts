// Runs and gates of simulated Compose systems whose map follows from their statuses.

import { describe, expect, it } from 'vitest';
import { GATE, project, SIM, SLOW } from './support/groups.ts';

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
