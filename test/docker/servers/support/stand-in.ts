// Stand-ins for official images, which tests cannot pull. Each is a Dockerfile in ../images on top of
// Debian's packages, and of programs from conda-forge in /opt/conda.

import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { shortHash } from '../../../../src/base/short-hash.ts';
import type { Engine } from '../../../../src/runtime/docker/engine/engine.ts';
import { buildImage } from '../../../../src/runtime/docker/images/build-image.ts';
import { ensureDebianImage } from '../../../../src/runtime/docker/images/debian-image.ts';
import { findImage } from '../../../../src/runtime/docker/images/find-image.ts';
import { pinned } from '../../../support/pinned.ts';
import { withUnstable } from './unstable-program.ts';

export interface StandIn {
  /** Its folder in ../images. The image is `ordeal-stand-in/servers/NAME`. */
  readonly name: string;
  readonly debian?: readonly string[];
  /** A package of Debian unstable, and its files to copy, separated by spaces. A program must need only libc. */
  readonly unstable?: { readonly name: string; readonly path: string };
  /** Keys of pins.json, and the paths to copy. The libraries of each copied file are added. */
  readonly conda?: { readonly packages: readonly string[]; readonly paths: readonly string[] };
}

const ARCHIVE = `libraries=$(ldd $@ 2>/dev/null | awk '$2 == "=>" { print $3 }' |
  xargs -r realpath -s --relative-base=. | grep -v '^/' | sort -u)
tar --create --dereference --hard-dereference --transform 's,^,opt/conda/,' $@ $libraries`;

export async function buildStandIn(
  engine: Engine,
  { name, debian = ['libc6'], conda, unstable }: StandIn,
) {
  const source = { kind: 'debian', packages: debian, program: '/bin/sh' } as const;
  const stable = await ensureDebianImage({ engine, source, progress: () => undefined });
  const base = unstable === undefined ? stable : await withUnstable(engine, stable, unstable);
  const built = await buildImage(engine, {
    kind: 'build',
    dockerfile: join(import.meta.dirname, '../images', name, 'Dockerfile'),
    args: { BASE: conda === undefined ? base : await withConda(engine, base, conda) },
  });
  await engine.docker.getImage(built).tag({ repo: `ordeal-stand-in/servers/${name}` });
}

async function withConda(
  engine: Engine,
  base: string,
  { packages, paths }: NonNullable<StandIn['conda']>,
) {
  const versions = packages.map(pinned);
  const image = {
    repo: 'ordeal-stand-in/conda',
    tag: shortHash(JSON.stringify([base, versions, paths])),
  };
  const name = `${image.repo}:${image.tag}`;
  if ((await findImage(engine, name)) !== null) return name;
  const cwd = join(tmpdir(), `ordeal-conda-${shortHash(versions.join())}`);
  if (!existsSync(join(cwd, 'bin')))
    await execa('micromamba', [
      ...'create -q -y -c conda-forge --relocate-prefix /opt/conda -p'.split(' '),
      cwd,
      ...versions,
    ]);
  const container = await engine.docker.createContainer({ Image: base });
  try {
    const archive = execa('sh', ['-c', ARCHIVE, 'sh', ...paths], {
      cwd,
      buffer: { stdout: false },
    });
    await Promise.all([container.putArchive(archive.readable(), { path: '/' }), archive]);
    await container.commit(image);
  } finally {
    await container.remove();
  }
  return name;
}
