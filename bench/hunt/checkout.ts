// A copy of a checkout, in which one file at a time is made wrong and the command built anew.

import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { execa } from 'execa';
import { packageRoot } from '../../src/base/package-root.ts';
import type { Mistake } from './mistakes/mistake.ts';

/** What is made, and not needed to build. */
const LEFT_OUT: ReadonlySet<string> = new Set(['.git', 'node_modules', 'dist', 'runs', 'types']);

/** How often a text occurs in another. */
export function occurrences(text: string, part: string): number {
  return text.split(part).length - 1;
}

export class Checkout {
  readonly folder: string;

  /** Copies the sources below `tree`; packages are linked to, from here where it has none. */
  constructor(tree: string) {
    this.folder = mkdtempSync(join(tmpdir(), 'ordeal-hunt-'));
    cpSync(tree, this.folder, {
      recursive: true,
      filter: (source) => !LEFT_OUT.has(relative(tree, source)),
    });
    const own = join(tree, 'node_modules');
    const packages = existsSync(own) ? own : join(packageRoot(), 'node_modules');
    // One by one: the build keeps files of its own in this folder.
    const links = join(this.folder, 'node_modules');
    mkdirSync(links);
    for (const name of readdirSync(packages)) {
      if (name !== '.cache') symlinkSync(join(packages, name), join(links, name));
    }
  }

  /**
   * Builds the command with a mistake in it, and calls back. False, and not called, where the text
   * that the mistake replaces is not there exactly once: the checkout is of another commit.
   */
  async withMistake({ file, from, to }: Mistake, use: () => Promise<void>): Promise<boolean> {
    const path = join(this.folder, 'systems', file);
    const right = existsSync(path) ? readFileSync(path, 'utf8') : '';
    if (occurrences(right, from) !== 1) return false;
    try {
      writeFileSync(
        path,
        right.replace(from, () => to),
      );
      await execa(process.execPath, ['scripts/build.mjs'], { cwd: this.folder });
      await use();
    } finally {
      writeFileSync(path, right);
    }
    return true;
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }
}
