// A machine under QEMU, whose files are in `root` of a folder, with the built Ordeal in /lab.

import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import { root } from '../../support/imports.ts';

/** All but the kernel and Node.js, of which Debian has no supported version. */
export const PACKAGES = [
  ...['busybox', 'bash', 'dash', 'mount', 'util-linux', 'libc-bin', 'coreutils', 'kmod'],
  ...['libstdc++6', 'libatomic1', 'base-passwd', 'iptables', 'iproute2'],
];
const PACKAGE_FILES = ['package.json', 'bin', 'dist', 'schemas', 'node_modules/jiti'];

export const unpack = (
  release: string,
  architecture: string,
  target: string,
  packages: readonly string[],
) =>
  execa(join(root, 'scripts/lab/unpack-debian.sh'), [release, architecture, target, ...packages]);

/** `binary` is an official build, which needs only the libraries in `PACKAGES`. */
export function installNode(folder: string, binary: string): void {
  cpSync(binary, join(folder, 'root/usr/bin/node'), { dereference: true });
}

/** Fills /lab from ./emulated and from the folder `sources` beside it. `files` are further texts by name. */
export function installLab(folder: string, sources: string, files: Record<string, string>): string {
  const lab = join(folder, 'root/lab');
  const copy = (from: string, to: string) =>
    cpSync(join(root, from), join(lab, to), { recursive: true });
  for (const name of ['emulated', sources]) copy(`test/platforms/support/${name}`, '.');
  for (const path of PACKAGE_FILES) copy(path, join('node_modules/ordeal', path));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(lab, name), text);
  return lab;
}

/** Boots the machine, runs guest.sh, and returns the console's output, also after a timeout. */
export async function runGuest(folder: string, timeout: number, bootOptions = ''): Promise<string> {
  const words = [join(folder, 'root'), 'bash /lab/guest.sh'];
  const options = {
    all: true,
    reject: false,
    timeout,
    env: { BOOT_OPTIONS: bootOptions },
  } as const;
  return (await execa(join(root, 'scripts/lab/emulated.sh'), words, options)).all;
}

/** The values of the lines `result NAME JSON`. */
export function resultsIn(output: string, name: string) {
  const lines = [...output.matchAll(new RegExp(`^result ${name} (.+)`, 'gm'))];
  expect(lines.length, output).toBeGreaterThan(0);
  return lines.map(([, json]) => JSON.parse(json));
}
