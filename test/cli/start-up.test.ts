// What the built command loads.

import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { loadCatalogue } from '../../src/cli/catalogue.ts';
import { simulate } from '../support/bundled.ts';
import { root } from '../support/imports.ts';
import { raftKvSpec } from '../support/run-spec.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** Runs the command, and reads the scripts that it loaded from V8's coverage output. */
async function load(...words: string[]) {
  const folder = temporaryFolder('start-up');
  const { stdout } = await execa(process.execPath, [join(root, 'bin/ordeal.mjs'), ...words], {
    env: { NODE_V8_COVERAGE: folder },
  });
  const urls: string[] = readdirSync(folder).flatMap((name) =>
    JSON.parse(readFileSync(join(folder, name), 'utf8')).result.map(({ url }) => url),
  );
  const files = urls.filter((url) => url.includes('/dist/')).map((url) => fileURLToPath(url));
  return { stdout, files };
}

/** The source files in a bundle, relative to the root. */
function sourcesOf(file: string): string[] {
  const { sources } = JSON.parse(readFileSync(`${file}.map`, 'utf8'));
  return sources.map((source: string) => source.replace(/^\.\.\//, ''));
}

describe.each(['--version', 'list'])('ordeal %s', (word) => {
  it('loads the parser and the output, and no system, checker or runtime', async () => {
    const { files } = await load(word);
    const sources = files.flatMap(sourcesOf);
    expect(sources).toContain('src/cli/main.ts');
    const packages = sources.flatMap((path) => /node_modules\/([^/]+)/.exec(path)?.[1] ?? []);
    expect([...new Set(packages)].sort()).toEqual(['chalk', 'commander', 'get-east-asian-width']);
    const allowed =
      /node_modules|^undetected:|^src\/(base|cli)\/|^src\/(report\/(line|terminal\/wrap)|config\/find-config|verdict\/status)\.ts$/;
    expect(sources.filter((path) => !allowed.test(path))).toEqual([]);
  });
});

it('ordeal list prints what the sources define', async () => {
  const lists = (await loadCatalogue(null)).map(({ name, entries }) => [name, entries]);
  expect(JSON.parse((await load('list', '--json')).stdout)).toEqual(Object.fromEntries(lists));
});

it.each([
  ['a stored run', ['report']],
  ['a config', ['list', '--config', join(root, 'examples/my-raft/ordeal.config.ts')]],
])('%s that is valid is checked without compiling a schema', async (_, words) => {
  const directory = temporaryFolder('start-up-run');
  const isRun = words[0] === 'report';
  if (isRun) await simulate(raftKvSpec({ timeLimitMs: 1_000 }), { directory });
  const { files } = await load(...words, ...(isRun ? [directory] : []));
  const names = files.map((file) => basename(file));
  expect(names.filter((name) => name.startsWith('schema-'))).not.toEqual([]);
  expect(names).not.toContain('ajv.cjs');
});
