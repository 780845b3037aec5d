// The images of a system's nodes without the nodes.

import { Deployment } from '../../deployment/deployment.ts';
import type { NodeKind } from '../../implementation.ts';
import type { Engine } from '../engine/engine.ts';
import { addStableTag } from './build-tags.ts';
import { type ServerImage, ServerImages } from './server-image.ts';

/**
 * Finds, pulls or makes each of them once. Null where the nodes are programs. Rejects with an
 * `InputError` where one cannot be had.
 */
export async function imagesAhead(
  kind: NodeKind,
  engine: Engine,
  progress: (text: string) => void,
): Promise<readonly ServerImage[] | null> {
  if (kind.kind !== 'server') return null;
  const images = new ServerImages(engine, progress);
  const deployment = new Deployment(kind, 'docker');
  const processes = deployment.nodes.flatMap((id) => deployment.planned(id).processes);
  await Promise.all(processes.map((process) => images.of(process)));
  const named = new Map<string, ServerImage>();
  // One at a time: the containerd store refuses concurrent changes of a tag.
  for (const process of processes) {
    const image = await images.of(process);
    const name = (await addStableTag(engine, image.id, process)) ?? image.name;
    named.set(name, { ...image, name });
  }
  return [...named.values()];
}
