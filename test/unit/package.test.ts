// The manifest, the table of entries and the sources say the same.

import { existsSync } from 'node:fs';
import { basename, dirname, join, posix } from 'node:path';
import { minVersion, satisfies } from 'semver';
import { describe, expect, it } from 'vitest';
import entries from '../../scripts/entries.json' with { type: 'json' };
import { productFolders, readSource, root, sourcesIn } from '../support/imports.ts';

const manifest = JSON.parse(readSource('package.json'));
const command = JSON.parse(readSource('bin/package.json'));

describe('the entries', () => {
  it('are sources that exist', () => {
    const { shipped: _packages, ...groups } = entries;
    const sources = Object.values(groups).flatMap((group) => Object.values(group));
    expect(sources.filter((source) => !existsSync(join(root, source)))).toEqual([]);
  });

  it('of the library are what the package exports', () => {
    const exported = Object.entries(entries.library).map(([name, source]) => [
      // What config files are written with is the package itself.
      name === 'ordeal' ? '.' : `./${name}`,
      { types: `./types/${source.replace(/\.ts$/, '.d.ts')}`, default: `./dist/${name}.mjs` },
    ]);
    const { './package.json': own, './schemas/*.json': schemas, ...rest } = manifest.exports;
    expect(rest).toEqual(Object.fromEntries(exported));
    expect(own).toBe('./package.json');
    expect(schemas).toBe('./schemas/*.json');
  });

  it('of threads are those that the sources start, each in a file of its own name', () => {
    const started = productFolders
      .flatMap(sourcesIn)
      .flatMap((path) =>
        [
          ...readSource(path).matchAll(/new URL\('(\.\/[\w-]*worker\.ts)', import\.meta\.url\)/g),
        ].map(([, file = '']) => posix.join(dirname(path), file)),
      );
    // The base only shows how a thread is started.
    const used = started.filter((path) => dirname(path) !== 'src');
    // Processes run these as their main modules.
    used.push('src/search/hosted/client-main.ts', 'src/runtime/reaper-main.ts');
    const named = used.map((source) => [basename(source, '.ts'), source]);
    expect(Object.fromEntries(named)).toEqual(entries.threads);
    expect(used).toHaveLength(Object.keys(entries.threads).length);
  });
});

describe('the manifest', () => {
  it('names the command, since npm reads `bin` of a git dependency before any script runs', () => {
    expect(manifest.bin).toEqual({ ordeal: 'bin/ordeal.mjs' });
    expect(manifest.files).toContain('bin/ordeal.mjs');
  });

  it('gives a checkout its command through the package in bin/', () => {
    expect(manifest.devDependencies[command.name]).toBe('file:bin');
    expect(command.bin).toEqual({ ordeal: 'checkout.mjs' });
  });

  it('builds without a type check', () => {
    expect(manifest.scripts.build).toBe('node scripts/build.mjs');
    expect(readSource('scripts/build.mjs')).not.toContain('typescript');
  });
});

describe('the lock file', () => {
  const packages = Object.entries(JSON.parse(readSource('package-lock.json')).packages);

  it('names no registry', () => {
    expect(packages.flatMap(([, { resolved }]) => resolved ?? [])).toEqual(['bin']);
  });

  it('has only packages that support the oldest supported Node.js', () => {
    const oldest = minVersion(manifest.engines.node);
    const tooNew = packages.filter(([, { engines }]) => !satisfies(oldest, engines?.node ?? '*'));
    expect(tooNew.map(([path]) => path)).toEqual([]);
  });
});
