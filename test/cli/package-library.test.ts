// TypeScript programs that are compiled against the installed tarball, and run.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { entryPoints } from '../support/entry-points.ts';
import { libraryPrograms } from '../support/library-page.ts';
import { at, installTarball } from '../support/tarball.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { compile } from './support/package.ts';

const project = temporaryFolder('package');
const programs = libraryPrograms();

beforeAll(async () => {
  await installTarball(project);
  for (const { name, source } of programs) writeFileSync(join(project, `${name}.ts`), source);
}, 600_000);

describe('docs/reference/library.md', () => {
  it('has a program for each entry point, and for the schemas', () => {
    const imported = programs.flatMap(({ source }) =>
      [...source.matchAll(/from 'ordeal\/([a-z]+)/g)].map(([, name]) => name),
    );
    // `ordeal` itself is what a config imports; docs/reference/your-system.md has that.
    const names = Object.keys(entryPoints).filter((name) => name !== 'ordeal');
    expect([...new Set(imported)].sort()).toEqual([...names, 'schemas'].sort());
  });

  it('has programs that compile as modules of Node and print what it says', async () => {
    await compile(project, { module: 'nodenext', moduleResolution: 'nodenext', outDir: 'out' });
    for (const { name, prints } of programs) {
      const { stdout } = await at(project, process.execPath, [join('out', `${name}.js`)]);
      expect(stdout, name).toBe(prints);
    }
  });

  nightlyTest('has programs that compile for a bundler', async () => {
    await compile(project, { module: 'preserve', moduleResolution: 'bundler', noEmit: true });
  });
});
