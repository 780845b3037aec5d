// Verifies that clients can see each mistake: with invariants off, its witness must be `invalid`
// with the mistake, and not without it. The sources on disk are not changed.
//
//   npx tsx bench/hunt/mistakes/timing/witnesses.ts [ID…]

import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'esbuild';
import { execa } from 'execa';
import { packageRoot } from '../../../../src/base/package-root.ts';
import { occurrences } from '../../checkout.ts';
import type { Mistake } from '../mistake.ts';
import { lateMistakes } from './late.ts';
import { leaderMistakes } from './leaders.ts';
import { unsyncedMistakes } from './unsynced.ts';
import { unusedMistakes } from './unused.ts';

const HERE = fileURLToPath(new URL('.', import.meta.url));

const all = [...lateMistakes, ...unsyncedMistakes, ...leaderMistakes, ...unusedMistakes];
const ids = process.argv.slice(2);
const chosen = ids.length === 0 ? all : ids.map(mistakeNamed);

const folder = mkdtempSync(join(tmpdir(), 'ordeal-witnesses-'));
try {
  for (const name of ['package.json', 'node_modules']) {
    symlinkSync(join(packageRoot(), name), join(folder, name));
  }
  const correct = await bundle('correct', []);
  for (const mistake of chosen) {
    const problem = await problemOf(mistake, correct);
    process.stdout.write(`${mistake.id.padEnd(12)} ${problem ?? 'confirmed'}\n`);
    if (problem !== null) process.exitCode = 1;
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}

function mistakeNamed(id: string): Mistake {
  const mistake = all.find((each) => each.id === id);
  if (mistake === undefined) throw new Error(`there is no mistake ${id}`);
  return mistake;
}

/** Null if the witness shows the mistake. `correct` is the bundle without any mistake. */
async function problemOf({ id, file, from, to }: Mistake, correct: string): Promise<string | null> {
  const path = join(packageRoot(), 'systems', file);
  const source = readFileSync(path, 'utf8');
  if (occurrences(source, from) !== 1) return `its text is not in ${file} exactly once`;
  const witness = join(HERE, 'witnesses', `${id}.json`);
  const control = await execa(process.execPath, [correct, witness]);
  if (control.stdout === 'invalid') return `invalid without the mistake ${control.stderr}`.trim();
  const changed = source.replace(from, () => to);
  const mistaken = await bundle(id, [replaceFile(path, changed)]);
  const { stdout: verdict } = await execa(process.execPath, [mistaken, witness]);
  return verdict === 'invalid' ? null : `${verdict} with the mistake`;
}

/** Returns the path of the bundled witness.ts. */
async function bundle(name: string, plugins: Plugin[]): Promise<string> {
  const outdir = join(folder, name);
  await build({
    entryPoints: [join(HERE, 'witness.ts')],
    outdir,
    bundle: true,
    splitting: true,
    packages: 'external',
    platform: 'node',
    target: 'node26',
    format: 'esm',
    outExtension: { '.js': '.mjs' },
    plugins,
  });
  return join(outdir, 'witness.mjs');
}

function replaceFile(path: string, contents: string): Plugin {
  return {
    name: 'replace-file',
    setup({ onLoad }) {
      onLoad({ filter: /systems/ }, (file) =>
        file.path === path ? { contents, loader: 'ts' } : null,
      );
    },
  };
}
