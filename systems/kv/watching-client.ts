// A client of the store for those who watch keys. What was written to such a key is a list, so that
// who looks away misses nothing.

import type { Client, MessagingContext } from '../../src/system/system.ts';
import { openKvClient } from './client.ts';

export async function openWatchingClient(context: MessagingContext): Promise<Client> {
  const store = await openKvClient(context);
  return {
    invoke: ({ f, key = '', value = null }) =>
      f === 'watch'
        ? store.ask({ type: 'watch', key, after: value ?? 0 })
        : store.invoke({ f: 'append', key, value }),
    close: () => store.close(),
  };
}
