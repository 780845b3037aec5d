// A stand-in for the official Gitea image, made from conda-forge's package.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import type { Engine } from '../../../src/runtime/docker/engine/engine.ts';
import { buildImage } from '../../../src/runtime/docker/images/build-image.ts';
import { ensureDebianImage } from '../../../src/runtime/docker/images/debian-image.ts';
import { root } from '../../support/imports.ts';
import { pinned } from '../../support/pinned.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

export async function buildGiteaImage(engine: Engine): Promise<string> {
  const prefix = join(temporaryFolder('conda'), 'gitea');
  const source = { kind: 'debian', packages: ['git', 'curl'], program: '/bin/sh' } as const;
  const [base] = await Promise.all([
    ensureDebianImage({ engine, source, progress: () => undefined }),
    execa('micromamba', [
      'create',
      '-qy',
      '--no-deps',
      '-p',
      prefix,
      '-c',
      'conda-forge',
      pinned('gitea=1.25'),
    ]),
  ]);
  const context = join(prefix, 'bin');
  cpSync(join(root, 'test/docker/fixtures/gitea'), context, { recursive: true });
  const dockerfile = join(context, 'Dockerfile');
  return await buildImage(engine, { kind: 'build', dockerfile, args: { BASE: base } });
}
