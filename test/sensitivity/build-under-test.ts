// Runs a build of Ordeal in a project of the small store, and reads the codes of its stored result.
// ORDEAL_TEST_BUILD names the folder of another built checkout or installed package, such as a release.

import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { type Limit, type LimitCode, limitLabels } from '../../src/verdict/limits.ts';
import { entry } from '../cli/support/ordeal.ts';

export interface Project {
  /** The text of each file, apart from those of the store. */
  readonly files: Readonly<Record<string, string>>;
  /** The arguments of `ordeal`, separated by spaces. */
  readonly command: string;
}

export interface Outcome {
  readonly exitCode: number | undefined;
  /** The codes of the reasons for `unknown`. */
  readonly reasons: readonly string[];
  /** The warnings about something untested, in their stored order. */
  readonly gaps: readonly Limit[];
  /** The status of each node at the end of a run. */
  readonly nodes: Readonly<Record<string, { readonly role: string } | null>>;
  readonly output: string;
}

const build = process.env['ORDEAL_TEST_BUILD'];
const binary = build ? [resolve(build, 'bin/ordeal.mjs')] : entry;

export async function runProject(folder: string, { files, command }: Project): Promise<Outcome> {
  cpSync(join(import.meta.dirname, 'small-store'), folder, { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  // Simulated nodes are too short-lived to repay V8's optimiser.
  const words = ['--no-opt', ...binary, ...command.split(' ')];
  const options = { cwd: folder, reject: false, timeout: 120_000 };
  const { exitCode, stdout, stderr } = await execa(process.execPath, words, options);
  const file = join(
    folder,
    'runs/latest',
    command.startsWith('run') ? 'results.json' : 'sweep.json',
  );
  const results = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
  // The field `gaps` of a sweep has its reasons.
  const reasons: readonly Limit[] = results.doubts ?? results.gaps ?? [];
  const warnings: readonly Limit[] = results.warnings ?? [];
  return {
    exitCode,
    reasons: [...new Set(reasons.map(({ code }) => code))],
    // A code of another build is a gap unless this one knows that it is not.
    gaps: warnings.filter(({ code }) => limitLabels[code as LimitCode] !== null),
    nodes: results.nodes ?? {},
    output: stdout || stderr,
  };
}
