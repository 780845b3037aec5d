// Adds one program of Debian unstable to an image, for a server that is too old in Debian 12.

import { join } from 'node:path';
import { execa } from 'execa';
import { shortHash } from '../../../../src/base/short-hash.ts';
import type { Engine } from '../../../../src/runtime/docker/engine/engine.ts';
import { findImage } from '../../../../src/runtime/docker/images/find-image.ts';
import { root } from '../../../support/imports.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

export async function withUnstable(
  engine: Engine,
  base: string,
  program: { readonly name: string; readonly path: string },
) {
  const image = {
    repo: 'ordeal-stand-in/unstable',
    tag: shortHash(JSON.stringify([base, program])),
  };
  const name = `${image.repo}:${image.tag}`;
  if ((await findImage(engine, name)) !== null) return name;
  const cwd = temporaryFolder('unstable');
  await execa(join(root, 'scripts/lab/unpack-unstable.sh'), [cwd, program.name]);
  const container = await engine.docker.createContainer({ Image: base });
  try {
    const archive = execa('tar', ['--create', '--dereference', ...program.path.split(' ')], {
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
