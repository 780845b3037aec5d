// The C library that is preloaded into simulated databases.

import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { image } from '../../../src/config/define.ts';
import { POSTGRESQL_PRELOAD } from '../../../src/runtime/sim/stepped/postgresql/frames.ts';
import { compilerArguments } from '../../../src/runtime/sim/stepped/preload/library.ts';
import { REDIS_PRELOAD } from '../../../src/runtime/sim/stepped/redis/frames.ts';
import { simulateServers } from '../../support/simulated-servers.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { slowTest } from '../../support/tiers.ts';

it.each([REDIS_PRELOAD, POSTGRESQL_PRELOAD])('$file compiles without warnings', async (preload) => {
  const args = compilerArguments(join(temporaryFolder('preload'), 'shim.so'), preload);
  expect(args).toEqual(expect.arrayContaining(['-Wall', '-Wextra']));
  expect(args).not.toContain('-Werror');
  expect((await execa('cc', ['-Werror', ...args])).stderr).toBe('');
});

slowTest(
  'passes on the keepalive options with which databases drop a dead client',
  async () => {
    const client = join(import.meta.dirname, 'tcp/database-sessions.mjs');
    const postgres = () => ({
      run: image('postgres'),
      args: ['--tcp_keepalives_idle=2', '--tcp_keepalives_interval=1', '--tcp_keepalives_count=2'],
      env: { POSTGRES_HOST_AUTH_METHOD: 'trust' },
      ports: { sql: 5432 },
    });
    const redis = () => ({
      run: image('redis:7'),
      args: ['--tcp-keepalive', '3'],
      ports: { redis: 6379 },
    });
    const nodes = { watcher: client, holder: client, postgres, redis };
    const { lines } = await simulateServers(nodes, async ({ cluster, sleep, untilDown }) => {
      await sleep(2_000);
      await cluster.links.setLinks(
        ['postgres', 'redis'].map((to) => ({ from: 'holder', to, cut: true, lossPercent: 0 })),
      );
      await untilDown('watcher');
    });
    expect(lines('watcher')).toEqual(['3 2 1', '5 1 1', '7 1 0', '9 0 0']);
  },
  240_000,
);
