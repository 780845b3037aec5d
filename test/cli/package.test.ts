// The package as a user gets it: installed into an empty project from a tarball and from a git URL,
// then compiled against and run there.

import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, describe, expect, it } from 'vitest';
import { entryPoints } from '../support/entry-points.ts';
import { root } from '../support/imports.ts';
import { libraryPrograms } from '../support/library-page.ts';
import { deadLinksIn } from '../support/markdown-links.ts';
import { isThere } from '../support/requirements.ts';
import { at, createCheckout, install, installTarball, pack } from '../support/tarball.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyRows, nightlyTest, tier } from '../support/tiers.ts';

const folder = temporaryFolder('package');
const checkout = join(folder, 'checkout');
const project = join(folder, 'from-tarball');
const gitProject = join(folder, 'from-git');
const programs = libraryPrograms();
/** Paths in the tarball. */
let packed: readonly string[] = [];
/** The only commit of `checkout`. */
let commit = '';

beforeAll(async () => {
  commit = await createCheckout(checkout);
  packed = await pack(checkout);
  await Promise.all([
    installTarball(project),
    tier === 'nightly' && install(gitProject, `git+${pathToFileURL(checkout)}`),
  ]);
  for (const { name, source } of programs) writeFileSync(join(project, `${name}.ts`), source);
}, 600_000);

/** What a file of the package says where it is installed. */
function installed(path: string, cwd = project): string {
  return readFileSync(join(cwd, 'node_modules/ordeal', path), 'utf8');
}

function write(path: string, content: unknown): void {
  writeFileSync(path, JSON.stringify(content));
}

/** Compiles a folder's programs; no types of Node are there, and those of the package are checked too. */
async function compile(cwd: string, options: Readonly<Record<string, unknown>>): Promise<void> {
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

describe('the tarball', () => {
  it('has what is to be used and read, and nothing else', () => {
    const folders = /^(?:clients|dist|docs|schemas|types|examples|suites\/etcd)\//;
    const single = [
      'CHANGELOG.md',
      'CONTRIBUTING.md',
      'Dockerfile',
      'LICENSE',
      'README.md',
      'bin/ordeal.mjs',
      'package.json',
    ];
    expect(packed.filter((path) => !folders.test(path) && !single.includes(path))).toEqual([]);
    for (const path of ['LICENSE', 'README.md', 'docs/library.md', 'schemas/history.schema.json']) {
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

  it('has only pages and images in docs/', () => {
    expect(packed.filter((path) => /^docs\/.*(?<!\.md|\.png)$/.test(path))).toEqual([]);
  });

  it('has no source maps, for there are no sources that they could point to', () => {
    expect(packed.filter((path) => path.endsWith('.map'))).toEqual([]);
    const naming = packed
      .filter((path) => /\.[cm]?js$/.test(path))
      .filter((path) => /^\/\/# sourceMappingURL=/m.test(installed(path)));
    expect(naming).toEqual([]);
  });

  it('leaves the checkout as it was', () => {
    for (const path of ['package.json', 'dist/linearizable.mjs', 'dist/cli.mjs']) {
      const after = readFileSync(join(checkout, path), 'utf8');
      expect(after === readFileSync(join(root, path), 'utf8'), path).toBe(true);
    }
  });

  it('has all that package.json names', () => {
    const manifest = JSON.parse(installed('package.json')) as {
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

nightlyTest('the git install has the same files as the tarball', () => {
  const files = readdirSync(join(gitProject, 'node_modules/ordeal'), {
    recursive: true,
    withFileTypes: true,
  })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name).split('/node_modules/ordeal/')[1]);
  expect(files.sort()).toEqual([...packed].sort());
  expect(installed('dist/cli.mjs', gitProject)).toBe(installed('dist/cli.mjs'));
});

describe('npx in a checkout', () => {
  it('passes on the flags of a printed command, which has --no', async () => {
    const { stdout } = await at(checkout, 'npx', ['--no', 'ordeal', 'list', '--json']);
    expect(JSON.parse(stdout)).toHaveProperty('systems');
  });

  it("starts the command without using npm's cache", async () => {
    const cache = join(folder, 'cache');
    const { stdout } = await at(checkout, 'npx', ['--cache', cache, 'ordeal', '--version']);
    expect(stdout).toBe(`${JSON.parse(installed('package.json')).version}\n`);
    expect(existsSync(join(cache, '_npx'))).toBe(false);
  });
});

describe('the installed package', () => {
  const hasEtcd = isThere('etcd', 'an installed package against etcd');
  const etcdTest = tier === 'nightly' ? it.runIf(hasEtcd).concurrent : nightlyTest;

  it.each([
    { source: 'a tarball', cwd: project },
    ...nightlyRows({ source: 'a git URL', cwd: gitProject }),
  ])('records the commit that it was built from, when installed from $source', ({ cwd }) => {
    expect(JSON.parse(installed('dist/build.json', cwd))).toEqual({ commit });
  });

  // Both installations have the same files, so each test uses one. They mostly wait for their
  // clusters, and run side by side.
  etcdTest('finds stale reads in etcd with the command, and none in the control', async () => {
    const words = ['--no', 'ordeal', 'run', 'etcd', '--finding'];
    const finding = await at(gitProject, 'npx', [...words, 'stale-reads'], 1);
    expect(finding.stdout).toMatch(/^invalid .*nonlinearizable/s);
    const control = await at(gitProject, 'npx', [...words, 'linearizable-reads'], 0);
    expect(control.stdout).toMatch(/^valid /);
  });

  etcdTest('gives the same verdicts to a TypeScript program', async () => {
    const program = `import { run } from 'ordeal';

for (const finding of ['stale-reads', 'linearizable-reads']) {
  const report = await run({ system: 'etcd', finding });
  const verdict: 'valid' | 'invalid' | 'unknown' = report.verdict;
  console.log(verdict);
}
`;
    const sources = join(project, 'etcd');
    mkdirSync(sources);
    writeFileSync(join(sources, 'main.ts'), program);
    await compile(sources, { module: 'nodenext', moduleResolution: 'nodenext' });
    const { stdout } = await at(project, process.execPath, ['etcd/main.js']);
    expect(stdout).toBe('invalid\nvalid\n');
  });
});

describe('docs/library.md', () => {
  it('has a program for each entry point, and for the schemas', () => {
    const imported = programs.flatMap(({ source }) =>
      [...source.matchAll(/from 'ordeal\/([a-z]+)/g)].map(([, name]) => name),
    );
    // `ordeal` itself is what a config imports; docs/your-system.md has that.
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
