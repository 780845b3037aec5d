// Counts the containers, volumes and networks that a process has in the engine.

import { engine } from './engine.ts';

export async function resourcesOf(pid: number): Promise<number> {
  const { docker } = engine();
  const filters = { label: [`dev.ordeal.pid=${pid}`] };
  const containers = await docker.listContainers({ all: true, filters });
  const { Volumes } = await docker.listVolumes({ filters });
  return [...containers, ...(Volumes ?? []), ...(await docker.listNetworks({ filters }))].length;
}
