// A user's machine: a box with the current Docker and `mount`, an account without privileges, and
// Ordeal installed from its tarball.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openEngine } from '../../../src/runtime/docker/engine.ts';
import { installTarball } from '../../support/tarball.ts';
import { labScript, startBox } from './box.ts';

const PACKAGES = [
  ...['docker.io', 'docker-cli', 'iptables', 'iproute2', 'mount'],
  ...['openssh-client', 'openssh-server', 'openssl', 'socat'],
];
const AS_USER = ['setpriv', '--reuid=tester', '--regid=tester', '--init-groups'];

export async function startMachine() {
  const box = await startBox(PACKAGES);
  const home = join(box.folder, 'home');
  mkdirSync(home);
  await box.run(['groupadd', '--force', 'docker']);
  await box.run(['useradd', '--password=*', '--groups=docker', `--home-dir=${home}`, 'tester']);
  await Promise.all([installTarball(home, 'ioredis@6', 'pg@8'), box.run([labScript('engine.sh')])]);
  // Like a project from `npm init`, this one is not an ES module.
  writeFileSync(join(home, 'package.json'), '{ "private": true }');
  await box.run(['chown', '-R', 'tester', home]);
  const docker = async (...words) => (await box.run(['docker', ...words])).stdout;
  return {
    box,
    home,
    docker,
    /** For this process, which can reach Debian's mirror. */
    engine: await openEngine({ kind: 'socket', path: join(box.folder, 'docker.sock') }),
    /** `prefix` runs as root, before the change of user. */
    ordeal(words, { prefix = [], env = {}, cwd = home } = {}) {
      const variables = Object.entries({ HOME: home, PATH: '/usr/bin:/bin', ...env });
      const command = [process.execPath, join(home, 'node_modules/.bin/ordeal'), ...words];
      const all = [
        ...prefix,
        ...AS_USER,
        'env',
        ...variables.map((one) => one.join('=')),
        ...command,
      ];
      return box.run(all, { cwd, reject: false, stdin: 'ignore', all: true });
    },
    /** Containers, networks, volumes, mounts and processes. */
    async leftovers() {
      const script = `docker ps -aq; docker network ls -qf type=custom; docker volume ls -q
        grep ' - fuse.* ordeal' /proc/self/mountinfo; grep -lax 'ssh' /proc/[0-9]*/comm; true`;
      return (await box.run(['sh', '-c', script])).stdout;
    },
  };
}
