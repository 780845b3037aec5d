// The maintenance commands of Redis, which both work in a child process.

import { setTimeout as delay } from 'node:timers/promises';
import type { MaintenanceHook } from 'ordeal';
import { withServer } from './connections.ts';

const POLL_MS = 20;
const BUSY = /^(rdb_bgsave_in_progress|aof_rewrite_in_progress|aof_rewrite_scheduled):1/m;

export const maintenance: Readonly<Record<string, MaintenanceHook>> = {
  rewrite: inBackground('BGREWRITEAOF', 'aof_last_bgrewrite_status'),
  save: inBackground('BGSAVE', 'rdb_last_bgsave_status'),
};

/** `status` is the field of INFO that has the command's result. */
function inBackground(command: string, status: string): MaintenanceHook {
  return (node, signal) =>
    withServer(node, node.home, signal, async (client) => {
      const infoWhenIdle = async (): Promise<string> => {
        for (;;) {
          const info = await client.info('persistence');
          if (!BUSY.test(info)) return info;
          await delay(POLL_MS, undefined, { signal });
        }
      };
      const succeeds = async (): Promise<boolean> => {
        await client.call(command);
        return (await infoWhenIdle()).includes(`${status}:ok`);
      };
      await infoWhenIdle();
      // After a failed save, Redis refuses writes until another one succeeds.
      if (!(await succeeds()) && !(await succeeds())) throw new Error(`${command} failed twice`);
    });
}
