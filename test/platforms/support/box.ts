// An isolated machine with packages of Debian unstable: see scripts/lab/box.sh.

import { chmodSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe } from 'vitest';
import { root } from '../../support/imports.ts';
import { cannotTest, isRoot } from '../../support/requirements.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

export const labScript = (name) => join(root, 'scripts/lab', name);

function canStartBox() {
  const untested = 'other platforms';
  if (existsSync('/etc/debian_version') && existsSync('/sys/fs/cgroup/freezer')) {
    return isRoot(untested);
  }
  const remedy =
    'boot Debian with systemd.unified_cgroup_hierarchy=0, or set ORDEAL_TEST_WITHOUT=test/platforms';
  return cannotTest(untested, 'a box needs Debian and cgroup v1', remedy);
}

export const describeWithBox = canStartBox() ? describe : describe.skip;

/** Every user can read `folder`. The box also ends when this process does. */
export async function startBox(packages) {
  const folder = temporaryFolder('box');
  chmodSync(folder, 0o755);
  const unpacked = join(folder, 'packages');
  await execa(labScript('unpack-unstable.sh'), [unpacked, 'tini', ...packages]);
  const box = execa(labScript('box.sh'), ['run', folder, unpacked]);
  await Promise.race([box, new Promise((resolve) => box.stdout.once('data', resolve))]);
  return {
    folder,
    unpacked,
    /** Runs a command as root, with execa's options. */
    run: (words, options = {}) => execa(labScript('box.sh'), ['in', folder, ...words], options),
    async stop() {
      box.stdin.end();
      await box;
    },
  };
}
