// The package as a user gets it: installed into an empty project from a tarball and from a git URL,
// then compiled against and run there.

import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { beforeAll, describe, expect, it } from 'vitest';
import { entryPoints } from '../support/entry-points.ts';
import { root } from '../support/imports.ts';
import { libraryPrograms } from '../support/library-page.ts';
import { deadLinksIn } from '../support/markdown-links.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyRows, nightlyTest, tier } from '../support/tiers.ts';
import { isThere } from './support/is-there.ts';

const folder = temporaryFolder('package');
const checkout = join(folder, 'checkout');
const project = join(folder, 'from-tarball');
const gitProject = join(folder, 'from-git');
const programs = libraryPrograms();
/** Paths in the tarball. */
let packed: readonly string[] = [];
/** The only commit of `checkout`. */
let commit = '';

/** Made by builds and runs, or no part of what is packed. */
const LEFT_OUT = new Set(['.git', 'coverage', 'dist', 'node_modules', 'reports', 'runs', 'types']);

/** Trying an example leaves such files behind. Git ignores them, but `npm pack` does not. */
const LEFTOVERS = ['examples/shop/runs/test.json', 'examples/shop/node_modules/pg/index.js'];

beforeAll(async () => {
  await createCheckout();
  await Promise.all([
    pack().then((tarball) => install(project, tarball)),
    tier === 'nightly' && install(gitProject, `git+${pathToFileURL(checkout)}`),
  ]);
  for (const { name, source } of programs) writeFileSync(join(project, `${name}.ts`), source);
}, 600_000);

/** A new repository of the work tree, so that neither its branch nor uncommitted changes matter. */
async function createCheckout(): Promise<void> {
  cpSync(root, checkout, {
    recursive: true,
    filter: (path) => !LEFT_OUT.has(path.slice(root.length).split('/')[0] ?? ''),
  });
  for (const path of LEFTOVERS) cpSync(join(root, 'LICENSE'), join(checkout, path));
  const identity = ['-c', 'user.name=Test', '-c', 'user.email=test@example.invalid'];
  await at(checkout, 'git', ['init', '--quiet']);
  await at(checkout, 'git', ['add', '.']);
  await at(checkout, 'git', [...identity, 'commit', '--quiet', '--no-gpg-sign', '-m', 'Test']);
  commit = (await at(checkout, 'git', ['rev-parse', 'HEAD'])).stdout.trim();
  mkdirSync(join(checkout, 'node_modules/.bin'), { recursive: true });
  for (const name of readdirSync(join(root, 'node_modules'))) {
    if (name.startsWith('.')) continue;
    symlinkSync(join(root, 'node_modules', name), join(checkout, 'node_modules', name));
  }
  symlinkSync('../../bin/checkout.mjs', join(checkout, 'node_modules/.bin/ordeal'));
}

async function install(into: string, source: string): Promise<void> {
  mkdirSync(into);
  write(join(into, 'package.json'), { name: 'project', private: true, type: 'module' });
  await at(into, 'npm', ['install', '--prefer-offline', '--no-audit', '--no-fund', source]);
}

/** Packs the checkout, and returns the path of the tarball. */
async function pack(): Promise<string> {
  const words = ['pack', '--json', '--pack-destination', folder];
  const { stdout } = await at(checkout, 'npm', words);
  // What scripts print comes before the JSON.
  const [report] = JSON.parse(stdout.slice(stdout.search(/^\[$/m))) as [
    { readonly filename: string; readonly files: readonly { readonly path: string }[] },
  ];
  packed = report.files.map(({ path }) => path);
  return join(folder, report.filename);
}

/** What a file of the package says where it is installed. */
function installed(path: string, cwd = project): string {
  return readFileSync(join(cwd, 'node_modules/ordeal', path), 'utf8');
}

/** Runs a command as a newcomer's shell would; what npm tells its scripts is not passed on. */
async function at(cwd: string, command: string, words: readonly string[], expected = 0) {
  const { PATH = '', HOME = '' } = process.env;
  const env = { PATH, HOME, DOCKER_HOST: 'unix:///nonexistent/docker.sock' };
  const { exitCode, stdout, stderr } = await execa(command, words, {
    cwd,
    env: { ...env, ...npmSettings() },
    extendEnv: false,
    reject: false,
    stdin: 'ignore',
    stripFinalNewline: false,
  });
  expect(exitCode, `${command} ${words.join(' ')}: ${stdout}${stderr}`).toBe(expected);
  return { stdout, stderr };
}

/** Where packages come from on this machine. */
function npmSettings(): Record<string, string> {
  const names = ['npm_config_cache', 'npm_config_registry', 'npm_config_userconfig'];
  return Object.fromEntries(
    names.flatMap((name) => {
      const value = process.env[name];
      return value === undefined ? [] : [[name, value]];
    }),
  );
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
