// Builds or finds an image, and extracts its files for the simulator.

import { join } from 'node:path';
import type Docker from 'dockerode';
import { InputError, messageOf } from '../../../base/errors.ts';
import { cacheDirectory } from '../../../base/host/cache-directory.ts';
import type { ImageConfig, ImageOutcome, ImageRequest } from '../../deployment/image-files.ts';
import { withThrowaway } from '../containers/throwaway.ts';
import { call, type Engine, findEngine } from '../engine/engine.ts';
import { findImage } from '../images/find-image.ts';
import { type ServerImage, ServerImages } from '../images/server-image.ts';
import { findForeignAddOn } from './add-ons.ts';
import { CACHE_BYTES_MAX, cachedImage } from './image-cache.ts';
import { type Unpacked, unpack } from './unpack.ts';

/** The parts of a base image that a simulated program cannot use. */
const SYSTEM =
  /^\/(dev|proc|sys|boot|(usr\/)?(s?bin|lib(32|64|exec)?)|usr\/(local\/)?include|usr\/share\/(doc|man|locale)|var\/(cache\/apt|lib\/(apt|dpkg))|root\/\.npm|(usr\/local|nodejs)\/bin\/node)\//;

export async function openImage(request: ImageRequest): Promise<ImageOutcome> {
  const { source, server, required, progress } = request;
  const search = await findEngine();
  if (!search.found) return { obstacle: 'Docker is not available' };
  const { engine } = search;
  for (const name of new Set(required)) {
    if ((await findImage(engine, name).catch(() => null)) !== null) continue;
    return { obstacle: `Docker does not have ${name} (pull it, or set ORDEAL_SIM_FILES=image)` };
  }
  let isAccepted = false;
  try {
    const image = await new ServerImages(engine, progress).of({ ...server, sources: [source] });
    const details = await call('inspecting an image', engine.docker.getImage(image.id).inspect());
    const config = configOf(details, image.program);
    isAccepted = request.accepts(config);
    if (!isAccepted) return { obstacle: 'it does not start Node.js' };
    const id = image.id.replace(/^.*:/, '');
    const { root, addOns } = await cachedImage(join(cacheDirectory(), 'images'), id, (target) =>
      extract(engine, image, config, target),
    );
    const foreign = findForeignAddOn(root, addOns);
    if (foreign === undefined) return { id, root, config };
    const obstacle = `its add-on ${foreign} is built for another processor or C library, such as Alpine's musl`;
    return { obstacle, isAccepted };
  } catch (error) {
    if (!isAccepted && !(error instanceof InputError)) throw error;
    return { obstacle: messageOf(error), isAccepted };
  }
}

function configOf({ Config }: Docker.ImageInspectInfo, program: string | undefined): ImageConfig {
  return {
    env: Object.fromEntries((Config.Env ?? []).map((pair) => pair.split(/=(.*)/s, 2))),
    workingDir: Config.WorkingDir?.replace(/\/+$/, '') || '/',
    entrypoint: [program ?? Config.Entrypoint ?? []].flat(),
    command: program === undefined ? (Config.Cmd ?? []) : [],
    volumes: Object.keys(Config.Volumes ?? {}),
    user: Config.User || undefined,
    stopSignal: 'StopSignal' in Config ? String(Config.StopSignal) : undefined,
  };
}

/** The container is never started. */
function extract(
  engine: Engine,
  { id, platform }: ServerImage,
  { workingDir }: ImageConfig,
  root: string,
): Promise<Unpacked> {
  const isWanted = (path: string): boolean =>
    !SYSTEM.test(`${path}/`) ||
    path.startsWith(`${workingDir}/`) ||
    /\/node_modules\/|\.sh$/.test(path);
  const options = {
    Image: id,
    ...(platform === undefined ? {} : { platform }),
    Entrypoint: ['true'],
    HostConfig: { NetworkMode: 'none' },
  };
  return withThrowaway(engine, 'extracting an image', options, async (container) =>
    unpack(await container.export(), root, { isWanted, bytesMax: CACHE_BYTES_MAX }),
  );
}
