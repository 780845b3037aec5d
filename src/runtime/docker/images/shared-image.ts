// Tags the images that all processes share: the base, node, Debian and harness images. Each import
// or commit has a new id, even for the same files, so the first image keeps the tag. Otherwise
// processes that start together would each leave an image, and see a change of their software.

import { call, type Engine } from '../engine/engine.ts';
import { findImage } from './find-image.ts';

/** Parallel `start()` calls share a build. */
const inProgress = new Map<string, Promise<string>>();

/**
 * `make` creates an untagged image, and resolves to its id. Only the image `outdated` may lose the
 * tag. Resolves to the id of the image that has the tag afterwards.
 */
export function makeSharedImage(
  engine: Engine,
  name: string,
  make: () => Promise<string>,
  outdated?: string,
): Promise<string> {
  const key = `${engine.address} ${name}`;
  const made =
    inProgress.get(key) ??
    make()
      .then((id) => tagUnlessTaken(engine, id, name, outdated))
      .finally(() => inProgress.delete(key));
  inProgress.set(key, made);
  return made;
}

async function tagUnlessTaken(
  engine: Engine,
  id: string,
  name: string,
  outdated: string | undefined,
): Promise<string> {
  const image = engine.docker.getImage(id);
  const first = await findImage(engine, name);
  if (first !== null && first.Id !== outdated) {
    // If this fails, `ordeal clean --images` finds the image by its label.
    if (first.Id !== id) {
      await call('removing an image', image.remove({ noprune: true })).catch(() => undefined);
    }
    return first.Id;
  }
  // Two processes can still get here together. Unlike a build, this request keeps the other image.
  const [repo = '', tag = ''] = name.split(':');
  await call(`tagging the image ${name}`, image.tag({ repo, tag })).catch(async (error) => {
    // The containerd store refuses one of two requests that replace a tag at the same time.
    const other = await findImage(engine, name);
    if (other === null || other.Id === outdated) throw error;
  });
  return (await findImage(engine, name))?.Id ?? id;
}
