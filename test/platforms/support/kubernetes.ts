// A real one-node Kubernetes in a box.

import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll } from 'vitest';
import { pinned } from '../../support/pinned.ts';
import { labScript, startBox } from './box.ts';

/**
 * Starts it before the tests of the enclosing group, and returns the box, which is empty until then.
 * `writeImages` gets the path of the archive to write, and the folder of the conda packages.
 */
export function kubernetesBox(writeImages: (images: string, programs: string) => Promise<unknown>) {
  const box = {} as Awaited<ReturnType<typeof startBox>>;
  beforeAll(async () => {
    Object.assign(
      box,
      await startBox([
        'containerd',
        'containernetworking-plugins',
        'iproute2',
        'iptables',
        'mount',
        'openssl',
      ]),
    );
    const programs = join(box.folder, 'kubernetes');
    const images = join(box.folder, 'images.tar');
    const packages = ['kubernetes-server=1.34', 'kubernetes-client=1.34', 'etcd'].map(pinned);
    await execa('micromamba', ['create', '-qy', '-p', programs, '-c', 'conda-forge', ...packages]);
    await writeImages(images, programs);
    await box.run([labScript('kubernetes.sh'), join(programs, 'bin'), images]);
  }, 900_000);
  afterAll(() => box.stop?.());
  return box;
}
