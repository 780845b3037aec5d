// Puts the volumes of a run's containers on Ordeal's file system.

import type Docker from 'dockerode';
import pLimit from 'p-limit';
import type { NodeId } from '../../../node/types.ts';
import type { ServerDisks } from '../../disk/server-disks.ts';
import { ASSERTION_DIRECTORY } from '../../observation/assertion-output.ts';
import { call } from '../engine/engine.ts';
import type { ServerContainer } from '../nodes/server-specs.ts';
import type { ProjectCopy } from './project-copy.ts';

export class ContainerVolumes {
  readonly disks: ServerDisks;
  /** The engine fills a new volume from the image. That must not overlap the volume's mount. */
  readonly #oneAtATime = pLimit(1);

  constructor(disks: ServerDisks) {
    this.disks = disks;
  }

  /** To be called before any container is created. */
  mountCopies(copy: ProjectCopy): Promise<void> {
    return this.disks.mount('', [...copy.directories.values()]);
  }

  /** Creates a container of a service, and mounts its volumes. */
  create(
    id: NodeId,
    { process, copy }: ServerContainer,
    create: () => Promise<Docker.Container>,
  ): Promise<Docker.Container> {
    return this.#oneAtATime(async () => {
      const container = await create();
      const { Mounts: mounts } = await call(`inspecting ${id}`, container.inspect());
      for (const { Name, Source, Destination: label, RW } of mounts) {
        if (label === ASSERTION_DIRECTORY) continue;
        const copyOf = process.container?.mounts.find(({ target }) => target === label)?.copyOf;
        const path = copy.directories.get(copyOf ?? '')?.path ?? Source;
        if (Name && Name !== copy.volume) await this.disks.mount(id, [{ path, label }]);
        if (RW) await this.disks.assign(id, { path, label });
      }
      return container;
    });
  }
}
