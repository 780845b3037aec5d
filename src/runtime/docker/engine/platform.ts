// Platforms in Docker's notation: `linux/amd64`, `linux/arm/v7`, `arm64`.

import { imageSource } from '../../image-source.ts';
import type { ServerProcess } from '../../implementation.ts';

const ALIASES: Readonly<Record<string, string>> = {
  x86_64: 'amd64',
  'x86-64': 'amd64',
  aarch64: 'arm64',
  i386: '386',
};

/** The architecture of a platform as the engine calls it; null where it names none. */
export function architectureOf(platform: string): string | null {
  const [name] = platform
    .toLowerCase()
    .split('/')
    .filter((part) => part !== 'linux');
  return name === undefined || name === '' ? null : (ALIASES[name] ?? name);
}

/** Whether a platform, if there is one, has this architecture. */
export function fitsPlatform(architecture: string, platform: string | undefined): boolean {
  return [null, architecture].includes(architectureOf(platform ?? ''));
}

/** The platform that the user requests. Images that Ordeal assembles always have the engine's. */
export function platformOf(server: ServerProcess): string | undefined {
  const source = imageSource(server);
  if (source?.kind === 'node' || source?.kind === 'debian') return undefined;
  return server.container?.platform ?? (process.env['DOCKER_DEFAULT_PLATFORM'] || undefined);
}
