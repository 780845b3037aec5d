// Reads an installed package, and compiles programs against it.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../support/imports.ts';
import { at } from '../../support/tarball.ts';

/** The text of a file of the package that is installed in `cwd`. */
export function installed(path: string, cwd: string): string {
  return readFileSync(join(cwd, 'node_modules/ordeal', path), 'utf8');
}

function write(path: string, content: unknown): void {
  writeFileSync(path, JSON.stringify(content));
}

/** Compiles a folder's programs without the types of Node.js, and checks the package's types too. */
export async function compile(
  cwd: string,
  options: Readonly<Record<string, unknown>>,
): Promise<void> {
  write(join(cwd, 'tsconfig.json'), {
    compilerOptions: {
      target: 'es2023',
      strict: true,
      exactOptionalPropertyTypes: true,
      noUncheckedIndexedAccess: true,
      resolveJsonModule: true,
      skipLibCheck: false,
      types: [],
      ...options,
    },
    include: ['*.ts'],
  });
  const tsc = join(root, 'node_modules/typescript/bin/tsc');
  await at(cwd, process.execPath, [tsc, '--pretty', 'false']);
}
