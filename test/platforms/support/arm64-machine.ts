// An emulated arm64 machine with Debian 13, the built Ordeal, and the programs of ./arm64.

import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { root } from '../../support/imports.ts';
import { pinned } from '../../support/pinned.ts';

const SOURCES = join(root, 'test/platforms/support/arm64');
const PACKAGES = [
  ...[
    'linux-image-cloud-arm64',
    'busybox',
    'bash',
    'dash',
    'mount',
    'util-linux',
    'libc-bin',
    'coreutils',
    'kmod',
  ],
  ...['nodejs', 'base-passwd', 'iptables', 'iproute2', 'musl'],
];
const PACKAGE_FILES = ['package.json', 'bin', 'dist', 'schemas', 'node_modules/jiti'];

const unpack = (release: string, target: string, packages: readonly string[]) =>
  execa(join(root, 'scripts/lab/unpack-debian.sh'), [release, 'arm64', target, ...packages]);

export async function downloadPackages(folder: string): Promise<void> {
  const go = ['create', '-qy', '-p', join(folder, 'go'), '-c', 'conda-forge', pinned('go-nocgo')];
  await Promise.all([
    unpack('trixie', join(folder, 'root'), PACKAGES),
    // Built with Go 1.19.
    unpack('bookworm', join(folder, 'etcd'), ['etcd-server']),
    execa('micromamba', go),
  ]);
}

/** Fills the machine's /lab. `files` are further texts by file name. */
export async function installPrograms(
  folder: string,
  files: Record<string, string>,
): Promise<void> {
  const lab = join(folder, 'root/lab');
  const copy = (from: string, to: string) => cpSync(from, join(lab, to), { recursive: true });
  copy(SOURCES, '.');
  copy(join(folder, 'etcd/usr/bin/etcd'), 'etcd');
  for (const path of PACKAGE_FILES) copy(join(root, path), join('node_modules/ordeal', path));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(lab, name), text);
  const compile = (...words: string[]) =>
    execa('aarch64-linux-gnu-gcc', ['reader.c', ...words], { cwd: lab });
  const musl = join(folder, 'root/usr/lib/aarch64-linux-musl');
  await Promise.all([
    compile('-o', 'reader-glibc'),
    compile(
      '-o',
      'reader-musl',
      `-L${musl}`,
      '-nodefaultlibs',
      '-lc',
      '-Wl,-I/lib/ld-musl-aarch64.so.1',
    ),
    execa(join(folder, 'go/bin/go'), ['build', '-ldflags=-s', 'server.go'], {
      cwd: lab,
      // Go keeps its cache and its telemetry settings under HOME.
      env: { HOME: folder, GOARCH: 'arm64', CGO_ENABLED: '0', GOPROXY: 'off' },
      extendEnv: false,
    }),
  ]);
}

/** Boots the machine, runs guest.sh, and returns the console's output, also after a timeout. */
export async function runGuest(folder: string, timeout: number): Promise<string> {
  const words = [join(folder, 'root'), 'bash /lab/guest.sh'];
  const options = { all: true, reject: false, timeout } as const;
  return (await execa(join(root, 'scripts/lab/arm64.sh'), words, options)).all;
}
