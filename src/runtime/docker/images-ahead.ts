// The images of a system's nodes without the nodes.

import { Deployment } from '../deployment/deployment.ts';
import type { NodeKind } from '../implementation.ts';
import type { Engine } from './engine.ts';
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
  const found = await Promise.all(processes.map((process) => images.of(process)));
  return [...new Map(found.map((image) => [image.name, image])).values()];
}
