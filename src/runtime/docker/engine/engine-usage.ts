// What the containers of this process use, and what the engine's machine has.

import { ownerName } from '../../../base/host/owner.ts';
import { sumOf, type Usage } from '../../../base/host/process-usage.ts';
import type { EngineUsage } from '../../types.ts';
import { statsOf } from '../containers/container-metrics.ts';
import { call, type Engine } from './engine.ts';
import { OWNER_LABEL } from './labels.ts';

export function engineUsage({ docker }: Engine): Promise<EngineUsage> {
  const read = async (): Promise<EngineUsage> => {
    const filters = { label: [`${OWNER_LABEL}=${ownerName()}`] };
    const [info, containers] = await Promise.all([
      docker.info(),
      docker.listContainers({ filters }),
    ]);
    // A container may be removed meanwhile.
    const all = await Promise.all(
      containers.map(({ Id }) => statsOf(docker.getContainer(Id)).then(usageIn, () => [])),
    );
    return { ...sumOf(all.flat()), cores: info.NCPU, totalBytes: info.MemTotal };
  };
  return call('measuring the containers', read());
}

/** The kernel can drop cached files, so they do not count. */
function usageIn({ cpu_stats, memory_stats }: Awaited<ReturnType<typeof statsOf>>): Usage {
  const { active_file = 0, inactive_file = 0 } = memory_stats?.stats ?? {};
  return {
    memoryBytes: Math.max(0, (memory_stats?.usage ?? 0) - active_file - inactive_file),
    cpuMs: (cpu_stats?.cpu_usage?.total_usage ?? 0) / 1e6,
  };
}
