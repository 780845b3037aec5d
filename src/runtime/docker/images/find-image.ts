// Looks whether an engine has an image.

import type Docker from 'dockerode';
import { call, type Engine } from '../engine/engine.ts';
import { statusOf } from '../engine/engine-errors.ts';
import { architectureOf, fitsPlatform } from '../engine/platform.ts';

/**
 * What the engine knows of an image; null where it has none of that name. Rejects with a
 * `HarnessError`.
 */
export async function findImage(
  engine: Engine,
  tag: string,
): Promise<Docker.ImageInspectInfo | null> {
  try {
    return await engine.docker.getImage(tag).inspect();
  } catch (error) {
    if (statusOf(error) === 404) return null;
    return await call(`looking for the image ${tag}`, Promise.reject(error));
  }
}

/** Like `findImage`, but null if the engine has the image only for other platforms. */
export async function findImageFor(
  engine: Engine,
  tag: string,
  platform: string | undefined,
): Promise<Docker.ImageInspectInfo | null> {
  const image = await findImage(engine, tag);
  if (image === null || fitsPlatform(image.Architecture, platform)) return image;
  // The containerd store keeps several platforms under one name, and describes its own by default.
  const other = await inspectPlatform(engine, tag, architectureOf(platform ?? ''));
  if (other === null || !fitsPlatform(other.Architecture, platform)) return null;
  // A container cannot be created from the id of one platform.
  return { ...other, Id: image.Id };
}

/** dockerode's `inspect` does not send this option, and engines before API 1.49 ignore it. */
function inspectPlatform(
  { docker }: Engine,
  tag: string,
  architecture: string | null,
): Promise<Docker.ImageInspectInfo | null> {
  const options = { platform: JSON.stringify({ os: 'linux', architecture }) };
  const request = {
    path: `/images/${tag}/json?`,
    method: 'GET',
    options,
    statusCodes: { 200: true },
  };
  // After any error, the caller pulls the image, and reports that failure.
  return new Promise((resolve) => {
    docker.modem.dial(request, (error, image) =>
      resolve(error ? null : (image as Docker.ImageInspectInfo)),
    );
  });
}
