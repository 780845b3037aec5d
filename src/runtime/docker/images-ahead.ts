// The images of a system's nodes without the nodes.

import type { NodeId } from '../../node/types.ts';
import { exampleOf } from '../deployment/server-capabilities.ts';
import type { Implementation } from '../implementation.ts';
import type { Engine } from './engine.ts';
import { type ServerImage, ServerImages } from './server-image.ts';

/**
 * Finds, pulls or makes each of them once. Null where the nodes are programs. Rejects with an
 * `InputError` where one cannot be had.
 */
export async function imagesAhead(
  implementation: Implementation,
  nodes: readonly NodeId[],
  engine: Engine,
  progress: (text: string) => void,
): Promise<readonly ServerImage[] | null> {
  if (implementation.kind !== 'server') return null;
  const images = new ServerImages(engine, progress);
  const processes = nodes.flatMap((id) => exampleOf(implementation, id, nodes).processes);
  const found = await Promise.all(processes.map((process) => images.of(process)));
  return [...new Map(found.map((image) => [image.name, image])).values()];
}
