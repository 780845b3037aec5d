// Reads the programs of a container from the extracted files of its image.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { ExtractedImage } from '../../../deployment/image-files.ts';
import type { ServerProcess } from '../../../implementation.ts';
import type { NodeCommand } from '../types.ts';
import { readText } from './command-line.ts';
import { commandsInContainer } from './container-command.ts';
import type { Image } from './dockerfile.ts';

const ENTRY_POINT = 'docker-entrypoint.sh';

export function commandsInImage(
  { root, config }: ExtractedImage,
  process: ServerProcess,
): readonly NodeCommand[] {
  const toHost = (path: string): string => join(root, path.slice(1));
  const isOfficial =
    config.entrypoint.join() === ENTRY_POINT &&
    /set -- node "\$@"\s+fi\s+exec "\$@"\s*$/.test(
      readText(toHost(`/usr/local/bin/${ENTRY_POINT}`)) ?? '',
    );
  const image: Image = {
    ...config,
    entrypoint: isOfficial ? [] : config.entrypoint,
    volumes: [...config.volumes],
    exposed: [],
    isNodeImage: isOfficial,
    hasBusyBox: existsSync(toHost('/etc/alpine-release')),
    bases: [],
    steps: [],
    granted: [],
  };
  // Unless they are listed, this machine's system directories cover those of the image.
  const directories = ['/', '/etc', '/usr']
    .map((path) => ({ path, local: toHost(path) }))
    .filter(({ local }) => existsSync(local));
  const placements = [{ target: '/', source: root, place: 'the image' }];
  return commandsInContainer(
    image,
    { placements, createdDirectories: [], layout: { directories, toHost } },
    process,
  );
}
