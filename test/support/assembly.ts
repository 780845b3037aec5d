// Assembles the comments beside machine code, so that a test can compare the two.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { root } from './imports.ts';
import { temporaryFolder } from './temporary-folder.ts';

const DIALECTS = {
  x64: { tools: 'x86_64-linux-gnu-', line: /^ {2}'\w+', \/\/ ([^;\n]+)/gm },
  arm64: { tools: 'aarch64-linux-gnu-', line: /^ {2}0x\w{8}, \/\/ ([^;\n]+)/gm },
};

/** `file` is in src/runtime/sandbox/clock, and `first` is a line before its instructions. */
export async function assembleComments(
  file: string,
  architecture: keyof typeof DIALECTS,
  first = '',
): Promise<Buffer> {
  const { tools, line } = DIALECTS[architecture];
  const source = readFileSync(join(root, 'src/runtime/sandbox/clock', file), 'utf8');
  const input = [first, ...[...source.matchAll(line)].map(([, text]) => text), ''].join('\n');
  const cwd = temporaryFolder('assembly');
  await execa(`${tools}as`, ['-o', 'code'], { cwd, input });
  await execa(`${tools}objcopy`, ['-O', 'binary', '-j', '.text', 'code'], { cwd });
  return readFileSync(join(cwd, 'code'));
}
