// The start of a cluster whose nodes are in zones.

import { expect, it, vi } from 'vitest';
import { inZones } from '../../../src/faults/zoned-runtime.ts';
import type { ClusterSpec, Runtime } from '../../../src/runtime/types.ts';
import { regionalKv } from '../../../systems/regional-kv/index.ts';

it('stops the cluster if the delays between zones do not take effect', async () => {
  const stop = vi.fn(async () => []);
  const links = { setLinks: vi.fn(), transit: async () => ({ kind: 'arrived', ms: 0 }) };
  const runtime = {
    capabilities: async () => ({ 'delay-messages': { available: true } }),
    start: async () => ({ links, stop }),
  } as unknown as Runtime;
  const zoned = inZones(runtime, regionalKv.zones!(['n1', 'n2', 'n3']));
  const { signal } = new AbortController();
  await expect(zoned.start({} as ClusterSpec, signal)).rejects.toThrow('took 0 ms');
  expect(stop).toHaveBeenCalledOnce();
});
