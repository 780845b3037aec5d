// What a node does whose disk has refused a sync: nothing may be assumed of what was written, so it
// must neither go on nor try again.

import type { NodeEnv } from '../../src/node/types.ts';

/** Crashes the node, from a timer: the host sees an exception and not an unhandled rejection. */
export function crashOnDiskFailure(env: NodeEnv, error: unknown): void {
  const why = error instanceof Error ? error.message : String(error);
  env.log('disk-failed', { why, action: 'stopping' });
  env.clock.setTimer(0, () => {
    throw error;
  });
}

/**
 * An environment in which a failed sync crashes the node and never returns. A sync covers all files
 * of a node, so a part that retried its own would hide the loss of another part's writes.
 */
export function stoppingOnDiskFailure(env: NodeEnv): NodeEnv {
  const sync = (): Promise<void> =>
    new Promise((resolve) => {
      env.storage.sync().then(resolve, (error: unknown) => crashOnDiskFailure(env, error));
    });
  return { ...env, storage: { ...env.storage, sync } };
}
