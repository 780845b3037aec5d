// Whether this machine's apt can supply the packages of an image.

import { readFile } from 'node:fs/promises';

/**
 * The release that apt downloads from, such as `debian 12` or `ubuntu 24.04`. Null if there is no
 * apt, if it is for another architecture, or if it has no package lists, as in most containers.
 */
export async function hostAptRelease(architecture: string): Promise<string | null> {
  if (process.platform !== 'linux') return null;
  const { execa } = await import('execa');
  const run = async (program: string, ...words: readonly string[]): Promise<string> =>
    (await execa(program, words)).stdout.trim();
  try {
    const own = await run('dpkg', '--print-architecture');
    if ((ENGINE_NAMES[own] ?? own) !== architecture) return null;
    if ((await run('apt-get', 'indextargets', 'Identifier: Packages')) === '') return null;
    return releaseIn(await readFile('/etc/os-release', 'utf8'));
  } catch {
    return null;
  }
}

/** Debian's architectures that Docker names differently. */
const ENGINE_NAMES: Readonly<Record<string, string>> = {
  armhf: 'arm',
  i386: '386',
  ppc64el: 'ppc64le',
};

/** Reads the text of /etc/os-release. */
export function releaseIn(text: string): string {
  const field = (name: string): string | undefined =>
    new RegExp(`^${name}=["']?([\\w.-]+)`, 'm').exec(text)?.[1];
  return `${field('ID') ?? 'linux'} ${field('VERSION_ID') ?? 'unstable'}`;
}
