// Small histories on which a wrong answer was reported, or found against brute force: what `ordeal
// check` exits with on each.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { exitCodeOfError } from '../../src/cli/exit-codes.ts';
import type { Output } from '../../src/cli/output.ts';
import { createProgram } from '../../src/cli/program.ts';
import { recordedPath } from './recorded-path.ts';

const DATA = recordedPath('reported');

interface Row {
  readonly file: string;
  /** The arguments after the file. */
  readonly check: string;
  readonly exit: number;
  readonly why?: string;
}

const rows: readonly Row[] = JSON.parse(readFileSync(join(DATA, 'expected.json'), 'utf8'));

describe('reported histories', () => {
  it.each(rows.map((row) => [nameOf(row), row] as const))('%s', async (_name, row) => {
    const words = ['check', join(DATA, row.file), ...row.check.split(' ')];
    const exit = await exitCodeOf(words);
    expect(exit, row.why).toBe(row.exit);
  });
});

function nameOf({ file, check }: Row): string {
  return `${file} ${check}`;
}

/** Says nothing: only the exit code counts here. */
const output: Output = {
  result: () => undefined,
  json: () => undefined,
  text: () => undefined,
  progress: () => undefined,
  live: null,
};

/** Runs the command line in this process, as its entry does. */
async function exitCodeOf(words: readonly string[]): Promise<number> {
  let exitCode = -1;
  const program = createProgram({ output, version: '0' }, (code) => {
    exitCode = code;
  });
  try {
    await program.parseAsync(words, { from: 'user' });
    return exitCode;
  } catch (error) {
    return exitCodeOfError(error);
  }
}
