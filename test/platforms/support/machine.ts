// A user's machine: a box with the current Docker and `mount`, an account without privileges, and
// Ordeal installed from its tarball.

import { chmodSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openEngine } from '../../../src/runtime/docker/engine/engine.ts';
import { pinned } from '../../support/pinned.ts';
import { installTarball } from '../../support/tarball.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { labScript, startBox } from './box.ts';

const PACKAGES = [
  ...['docker.io', 'docker-cli', 'docker-buildx', 'iptables', 'iproute2', 'mount'],
  ...['openssh-client', 'openssh-server', 'openssl', 'socat'],
];
const AS_USER = ['setpriv', '--reuid=tester', '--regid=tester', '--init-groups'];

async function startEngineBox(home) {
  const box = await startBox(PACKAGES);
  await box.run(['groupadd', '--force', 'docker']);
  await box.run(['useradd', '--password=*', '--groups=docker', `--home-dir=${home}`, 'tester']);
  await box.run([labScript('engine.sh')]);
  return box;
}

export async function startMachine() {
  const home = temporaryFolder('home');
  chmodSync(home, 0o755);
  const [box] = await Promise.all([
    startEngineBox(home),
    installTarball(home, pinned('ioredis@6'), pinned('pg@8')),
  ]);
  // Like a project from `npm init`, this one is not an ES module.
  writeFileSync(join(home, 'package.json'), '{ "private": true }');
  await box.run(['chown', '-R', 'tester', home]);
  const docker = async (...words) => (await box.run(['docker', ...words])).stdout;
  /** `prefix` runs as root, before the change of user. */
  const node = (words, { prefix = [], env = {}, cwd = home } = {}) => {
    const variables = Object.entries({ HOME: home, PATH: '/usr/bin:/bin', ...env });
    const command = ['env', ...variables.map((one) => one.join('=')), process.execPath, ...words];
    return box.run([...prefix, ...AS_USER, ...command], {
      cwd,
      reject: false,
      stdin: 'ignore',
      all: true,
    });
  };
  return {
    box,
    home,
    docker,
    /** For this process, which can reach Debian's mirror. */
    engine: await openEngine({ kind: 'socket', path: join(box.folder, 'docker.sock') }),
    node,
    ordeal: (words, options = {}) =>
      node([join(home, 'node_modules/.bin/ordeal'), ...words], options),
    /** Containers, networks, volumes, mounts and processes. */
    async leftovers() {
      const script = `docker ps -aq; docker network ls -qf type=custom; docker volume ls -q
        grep ' - fuse.* ordeal' /proc/self/mountinfo; grep -lax 'ssh' /proc/[0-9]*/comm; true`;
      return (await box.run(['sh', '-c', script])).stdout;
    },
  };
}
