// A real one-node Kubernetes in a box.

import { chmodSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll } from 'vitest';
import { pinned } from '../../support/pinned.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { labScript, startBox } from './box.ts';

const DEBIAN = 'containerd containernetworking-plugins iproute2 iptables mount openssl'.split(' ');
const CONDA = ['kubernetes-server=1.34', 'kubernetes-client=1.34', 'etcd'];

/**
 * Starts it before the tests of the enclosing group, and returns the box, which is empty until then.
 * `writeImages` gets the path of the archive to write. `tools` are further conda packages.
 */
export function kubernetesBox(
  writeImages: (images: string) => Promise<unknown>,
  tools: readonly string[] = [],
) {
  const box = {} as Awaited<ReturnType<typeof startBox>>;
  beforeAll(async () => {
    const folder = temporaryFolder('kubernetes');
    chmodSync(folder, 0o755);
    const programs = join(folder, 'programs');
    const images = join(folder, 'images.tar');
    const packages = [...CONDA, ...tools].map(pinned);
    const downloads = [
      startBox(DEBIAN).then((started) => Object.assign(box, started)),
      execa('micromamba', ['create', '-qy', '-p', programs, '-c', 'conda-forge', ...packages]),
      writeImages(images),
    ];
    // After a failure, the box must have started before it can be stopped.
    await Promise.allSettled(downloads);
    await Promise.all(downloads);
    symlinkSync(process.execPath, join(programs, 'bin/node'));
    await box.run([labScript('kubernetes.sh'), join(programs, 'bin'), images]);
  }, 900_000);
  afterAll(() => box.stop?.());
  return box;
}
