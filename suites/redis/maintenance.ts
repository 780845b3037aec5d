// The maintenance commands of Redis, which both work in a child process.

import { setTimeout as delay } from 'node:timers/promises';
import type { MaintenanceDefinition, MaintenanceHook } from 'ordeal';
import { connect } from './connections.ts';

const POLL_MS = 20;
const BUSY = /^(rdb_bgsave_in_progress|aof_rewrite_in_progress|aof_rewrite_scheduled):1/m;

export const maintenance: readonly MaintenanceDefinition[] = [
  { name: 'rewrite', run: inBackground('BGREWRITEAOF', 'aof_last_bgrewrite_status') },
  { name: 'save', run: inBackground('BGSAVE', 'rdb_last_bgsave_status') },
];

/** `status` is the field of INFO that has the command's result. */
function inBackground(command: string, status: string): MaintenanceHook {
  return async (node, signal) => {
    const client = await connect(node, 'redis');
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
    try {
      await infoWhenIdle();
      // After a failed save, Redis refuses writes until another one succeeds.
      if (!(await succeeds()) && !(await succeeds())) throw new Error(`${command} failed twice`);
    } finally {
      client.disconnect();
    }
  };
}
