// The contents of the tarball, and its command in an empty project and in a checkout.

import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import ts from 'typescript-6';
import { beforeAll, describe, expect, it } from 'vitest';
import { MOVED } from '../../scripts/moved-docs.mjs';
import { entryPoints } from '../support/entry-points.ts';
import { root } from '../support/imports.ts';
import { deadLinksIn } from '../support/markdown-links.ts';
import { releasedDocs } from '../support/released-docs.ts';
import { at, createCheckout, installTarball, sharedTarball } from '../support/tarball.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { installed } from './support/package.ts';

const folder = temporaryFolder('package');
const checkout = join(folder, 'checkout');
const project = join(folder, 'from-tarball');
/** Paths in the tarball. */
let packed: readonly string[] = [];
/** The commit that the tarball was built from. */
let commit = '';

beforeAll(async () => {
  ({ paths: packed, commit } = await sharedTarball());
  await installTarball(project);
  await createCheckout(checkout);
  cpSync(join(root, 'dist'), join(checkout, 'dist'), { recursive: true });
}, 600_000);

describe('the tarball', () => {
  it('has what is to be used and read, and nothing else', () => {
    const folders =
      /^(?:clients|dist|docs|schemas|types|examples|suites\/etcd)\/|^systems\/.*\.md$/;
    const single = [
      'CHANGELOG.md',
      'Dockerfile',
      'LICENSE',
      'README.md',
      'bin/ordeal.mjs',
      'package.json',
    ];
    expect(packed.filter((path) => !folders.test(path) && !single.includes(path))).toEqual([]);
    for (const path of [
      'LICENSE',
      'README.md',
      'docs/reference/library.md',
      'schemas/history.schema.json',
    ]) {
      expect(packed).toContain(path);
    }
  });

  it('has no dead links', () => {
    const pages = packed.filter((path) => path.endsWith('.md'));
    const dead = pages.flatMap((page) =>
      deadLinksIn(join(project, 'node_modules/ordeal'), page).map((link) => ({ page, ...link })),
    );
    expect(dead).toEqual([]);
  });

  it("has exactly the committed files of the tutorial's shop", async () => {
    const { stdout } = await at(checkout, 'git', ['ls-files', 'examples/shop']);
    const shop = packed.filter((path) => path.startsWith('examples/shop/'));
    expect(shop.sort()).toEqual(stdout.trim().split('\n').sort());
  });

  it('has only pages and images in docs/, apart from old paths', () => {
    const others = packed.filter((path) => /^docs\/.*(?<!\.md|\.png)$/.test(path));
    expect(others.filter((path) => !MOVED.has(path))).toEqual([]);
  });

  it('has every path in docs/ that a release shipped or printed', () => {
    expect(releasedDocs.filter(({ path }) => !packed.includes(path))).toEqual([]);
  });

  it('has no source maps, for there are no sources that they could point to', () => {
    expect(packed.filter((path) => path.endsWith('.map'))).toEqual([]);
    const naming = packed
      .filter((path) => /\.[cm]?js$/.test(path))
      .filter((path) => /^\/\/# sourceMappingURL=/m.test(installed(path, project)));
    expect(naming).toEqual([]);
  });

  it('leaves the checkout as it was', async () => {
    for (const [path, after] of Object.entries((await sharedTarball()).afterPacking)) {
      expect(after === readFileSync(join(root, path), 'utf8'), path).toBe(true);
    }
    expect((await sharedTarball()).docsAfterPacking.filter((path) => MOVED.has(path))).toEqual([]);
  });

  it('has declarations that import no bundled package, which users lack', () => {
    const files = new Set(
      Object.values(entryPoints).map((source) => join('types', source.replace(/\.ts$/, '.d.ts'))),
    );
    const imports = [];
    for (const file of files) {
      for (const { fileName } of ts.preProcessFile(installed(file, project)).importedFiles) {
        if (fileName.startsWith('.'))
          files.add(join(dirname(file), fileName.replace(/\.[jt]s$/, '.d.ts')));
        else if (!fileName.startsWith('node:')) imports.push(`${file}: ${fileName}`);
      }
    }
    expect(files.size).toBeGreaterThan(Object.keys(entryPoints).length);
    expect(imports).toEqual([]);
  });

  it('has all that package.json names', () => {
    const manifest = JSON.parse(installed('package.json', project)) as {
      readonly bin: object;
      readonly exports: Readonly<Record<string, unknown>>;
    };
    const named = [...Object.values(manifest.bin), ...Object.values(manifest.exports)].flatMap(
      (target) => (typeof target === 'string' ? [target] : Object.values(target as object)),
    ) as string[];
    const files = named.map((path) => path.replace(/^\.\//, '')).filter((p) => !p.includes('*'));
    expect(files.length).toBeGreaterThan(Object.keys(entryPoints).length * 2);
    expect(files.filter((path) => !packed.includes(path))).toEqual([]);
  });
});

describe('npx in a checkout', () => {
  it('passes on the flags of a printed command, which has --no', async () => {
    const { stdout } = await at(checkout, 'npx', ['--no', 'ordeal', 'list', '--json']);
    expect(JSON.parse(stdout)).toHaveProperty('systems');
  });

  it("starts the command without using npm's cache", async () => {
    const cache = join(folder, 'cache');
    const { stdout } = await at(checkout, 'npx', ['--cache', cache, 'ordeal', '--version']);
    expect(stdout).toBe(`${JSON.parse(installed('package.json', project)).version}\n`);
    expect(existsSync(join(cache, '_npx'))).toBe(false);
  });
});

describe('the installed package', () => {
  it("records the commit that it was built from, when installed from 'a tarball'", () => {
    expect(JSON.parse(installed('dist/build.json', project))).toEqual({ commit });
  });
});

describe('the command', () => {
  it('runs a simulation where it was installed', async () => {
    const words = ['--no', 'ordeal', 'run', 'raft-kv', '--runtime', 'sim', '--seed', '1'];
    const { stdout } = await at(project, 'npx', [...words, '--time-limit', '2s']);
    expect(stdout).toMatch(/^valid/);
  });
});

describe('classes', () => {
  it('are the same from every entry point', async () => {
    const program = `import * as history from 'ordeal/history';
import * as linearizable from 'ordeal/linearizable';
console.log(history.HistoryError === linearizable.HistoryError);\n`;
    writeFileSync(join(project, 'same.mjs'), program);
    const { stdout } = await at(project, process.execPath, ['same.mjs']);
    expect(stdout).toBe('true\n');
  });
});
