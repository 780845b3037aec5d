// A user's project with Ordeal installed from its tarball.

import { beforeAll } from 'vitest';
import { engine } from '../docker/support/engine.ts';
import { at, installTarball } from '../support/tarball.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** Installs Ordeal and these other packages before the tests of the enclosing group. */
export function installedProject(...packages: string[]) {
  const folder = temporaryFolder('installed');
  beforeAll(() => installTarball(folder, ...packages), 600_000);

  /** Runs the installed command, checks its exit code, and returns its stdout. */
  async function ordeal(line, exitCode, { cwd = folder, env = {} } = {}) {
    const words = ['--no', 'ordeal', ...(Array.isArray(line) ? line : line.split(' '))];
    const { stdout } = await at(cwd, 'npx', words, exitCode, {
      DOCKER_HOST: engine().address,
      ...env,
    });
    return stdout;
  }
  return { folder, ordeal };
}
