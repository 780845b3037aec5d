// Jobs and restart policies while Compose services start.

import { expect, it } from 'vitest';
import { FAILS_TWICE, IDLE, implementationOf } from '../../support/compose-services.ts';
import { simulateServers } from '../../support/simulated-servers.ts';
import { slowTest } from '../../support/tiers.ts';

const SLOW_JOB = 'setTimeout(() => {}, 5000);';

function start(services, drive = ({ sleep }) => sleep(1)) {
  const implementation = implementationOf({ app: { program: IDLE }, ...services }, ['app']);
  return simulateServers({ app: '' }, drive, { implementation });
}

it('waits for a job on which nothing depends, but not for a worker', async () => {
  const { cluster, exits } = await start({
    seed: { program: SLOW_JOB },
    mailer: { program: IDLE },
  });
  expect(Math.floor(cluster.clock.now() / 1e9)).toBe(5);
  expect(exits).toEqual([]);
});

slowTest('starts a node only after the job on which it depends', async () => {
  const app = {
    program: 'setInterval(console.log, 1000, "up");',
    depends_on: { job: { condition: 'service_completed_successfully' } },
  };
  const { lines } = await start({ app, job: { program: SLOW_JOB } }, ({ sleep }) => sleep(1_500));
  expect(lines('app')).toEqual(['up']);
});

slowTest('restarts a service by its policy until it stays up', async () => {
  const app = { program: FAILS_TWICE + IDLE, restart: 'always' };
  const { exits } = await start(
    { app, seed: { program: SLOW_JOB } },
    async ({ cluster, sleep }) => {
      expect(await cluster.nodeState('app')).toEqual({ status: 'running', life: 'app#3' });
      await sleep(1);
    },
  );
  expect(exits).toEqual([]);
});

slowTest.each([
  ['fails', { program: FAILS_TWICE }, /the job seed failed: exit code 1: TypeError: the database/],
  [
    'uses up its attempts',
    { program: FAILS_TWICE, restart: 'on-failure:1' },
    /failed after 1 restart:/,
  ],
  [
    'never ends',
    { program: `console.log('locked'); ${IDLE}` },
    /within 240 s; its log ends with: locked/,
  ],
  [
    'is in a crash loop',
    { program: 'setTimeout(() => { throw new Error("no table") }, 20000)', restart: 'on-failure' },
    /after 3 restarts: .*no table/,
  ],
])('reports a job that %s', async (_, seed, message) => {
  await expect(start({ seed })).rejects.toThrow(message);
});

slowTest('reports a later exit of a helper, which can then be restarted', async () => {
  const { exits } = await start(
    { mailer: { program: SLOW_JOB } },
    async ({ cluster, untilDown }) => {
      await untilDown('mailer');
      await cluster.processes.restart('mailer');
      expect(await cluster.nodeState('mailer')).toMatchObject({ status: 'running' });
    },
  );
  expect(exits).toMatchObject([{ node: 'mailer', code: 0 }]);
});
