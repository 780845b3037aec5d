// Tools that tests need. In CI and in the nightly tier, a missing tool is a failure with a remedy.
// Elsewhere, its tests are skipped with the same message.

import { spawnSync } from 'node:child_process';
import { basename } from 'node:path';

const apt = (name) => `run: apt-get install ${name}`;
const conda = (name) =>
  `run: micromamba create -p DIRECTORY -c conda-forge ${name}, and add DIRECTORY/bin to PATH`;
/** MariaDB has programs of the same names, so those of MySQL get a suffix. */
const mysql8 = (part, program) =>
  `run: micromamba create -p DIRECTORY -c conda-forge mysql-${part}=8, and link DIRECTORY/bin/${program} into PATH as ${program}-8`;

/** For programs that are not in a Debian package of the same name. */
const REMEDIES = {
  'aarch64-linux-gnu-gcc': apt('gcc-aarch64-linux-gnu libc6-dev-arm64-cross'),
  actionlint: conda('actionlint'),
  cc: apt('gcc libc6-dev'),
  depmod: apt('kmod'),
  docker: apt('docker.io'),
  dockerd: apt('docker.io'),
  etcd: apt('etcd-server'),
  go: apt('golang-go'),
  ip: apt('iproute2'),
  'mariadb-install-db': apt('mariadb-server'),
  micromamba: 'install it as https://mamba.readthedocs.io describes',
  'mkfs.ext4': apt('e2fsprogs'),
  mongod: conda('mongodb'),
  'mysql-8': mysql8('client', 'mysql'),
  'mysqld-8': mysql8('server', 'mysqld'),
  nsenter: apt('util-linux'),
  pg_ctlcluster: apt('postgresql'),
  postgres: apt('postgresql'),
  'qemu-system-aarch64': apt('qemu-system-arm'),
  'qemu-system-x86_64': apt('qemu-system-x86'),
  unshare: apt('util-linux'),
};

/** Throws if tests must not be skipped, and otherwise returns false. */
export function cannotTest(untested: string, reason: string, remedy: string): false {
  const text = `cannot test ${untested}: ${reason}; ${remedy}`;
  if (process.env['CI'] || process.env['ORDEAL_TEST_TIER'] === 'nightly') throw new Error(text);
  process.stderr.write(`\n*** SKIPPED, ${text} ***\n\n`);
  return false;
}

export function isThere(program: string, untested: string): boolean {
  if (spawnSync('/bin/sh', ['-c', 'command -v "$1"', 'sh', program]).status === 0) return true;
  const name = basename(program);
  return cannotTest(untested, `${program} is not installed`, REMEDIES[name] ?? apt(name));
}

export function hasPythonModule(name: string, untested: string): boolean {
  return (
    spawnSync('/usr/bin/python3', ['-c', `import ${name}`]).status === 0 ||
    cannotTest(untested, `the Python module ${name} is not installed`, apt(`python3-${name}`))
  );
}

export function isRoot(untested: string): boolean {
  return process.getuid?.() === 0 || cannotTest(untested, 'not root', 'run the tests as root');
}
