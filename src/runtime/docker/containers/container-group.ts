// The control group of a container, through the engine's API.

import type Docker from 'dockerode';
import { type ControlGroup, CPU_PERIOD_MICROSECONDS } from '../../host/with-pressure.ts';
import { call } from '../engine/engine.ts';
import { statusOf } from '../engine/engine-errors.ts';
import { statsOf } from './container-metrics.ts';
import { runInside } from './run-inside.ts';

/** The engine accepts no lower limit, and cannot remove one. */
const MEMORY_BYTES = { minimum: 6 * 2 ** 20, unlimited: 2 ** 50 };
const ALLOCATE_TIMEOUT_MS = 2_000;

/** `memoryBytes` is the container's own limit, if it has one. */
export function containerGroup(
  container: Docker.Container,
  memoryBytes: number | null,
): ControlGroup {
  const what = 'limiting the resources of a container';
  const setMemory = (bytes: number): Promise<unknown> =>
    container.update({ Memory: bytes, MemorySwap: bytes });
  return {
    async setCpuQuota(quota) {
      await call(
        what,
        container.update({ CpuPeriod: CPU_PERIOD_MICROSECONDS, CpuQuota: quota ?? -1 }),
      );
    },
    async limitMemory(bytes) {
      const limit = Math.max(bytes, MEMORY_BYTES.minimum);
      const refused = (error: unknown): null => {
        if (![409, 500].includes(statusOf(error) ?? 0)) throw error;
        return null;
      };
      return await call(
        what,
        setMemory(limit).then(() => limit, refused),
      );
    },
    async restoreMemory() {
      await call(what, setMemory(memoryBytes ?? MEMORY_BYTES.unlimited));
    },
    async throttling() {
      const data = (await call(what, statsOf(container))).cpu_stats?.throttling_data;
      return {
        periods: data?.periods ?? 0,
        throttledPeriods: data?.throttled_periods ?? 0,
        throttledNs: data?.throttled_time ?? 0,
      };
    },
    memoryBytes: async () => (await call(what, statsOf(container))).memory_stats?.usage ?? 0,
    async outOfMemoryKills() {
      const { State: state } = await call(what, container.inspect());
      return Number(state.OOMKilled && !state.Running);
    },
    async allocate() {
      // Starting it is the allocation, so the program need not exist or succeed.
      await Promise.allSettled([
        runInside(container, ['true'], AbortSignal.timeout(ALLOCATE_TIMEOUT_MS)),
      ]);
    },
  };
}
