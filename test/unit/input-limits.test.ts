// Each reader refuses input beyond its limit, and reads everything up to it.

import { execFile, execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { gunzip, gzip } from '../../src/base/input/gzip.ts';
import {
  COMPRESSION_RATIO_MAX,
  formatLimit,
  LIMITS,
  type Limit,
} from '../../src/base/input/limits.ts';
import { readBytes, readStream, readText } from '../../src/base/input/read-file.ts';
import { checkJsonSize } from '../../src/base/input/read-json.ts';
import { readBlobs } from '../../src/campaign/blob.ts';
import { readJournal } from '../../src/campaign/journal.ts';
import { readCampaignFile } from '../../src/campaign/read-file.ts';
import { readRecordedResults } from '../../src/check/jepsen-results.ts';
import { exposedBy } from '../../src/config/compose/service/exposed-ports.ts';
import { loadConfig } from '../../src/config/load-config.ts';
import { ConfigVariables } from '../../src/config/variables.ts';
import { logChunks } from '../../src/history/import/cobra.ts';
import { FressianReader } from '../../src/history/import/fressian.ts';
import { readHistory } from '../../src/history/import/read-history.ts';
import { linesFrom } from '../../src/history/text-lines.ts';
import { readStoredTest } from '../../src/run/stored/stored-run.ts';
import { ignoredFiles } from '../../src/runtime/deployment/ignored-files.ts';
import { RegistryCredentials } from '../../src/runtime/docker/images/registry-credentials.ts';
import { readText as readProgramText } from '../../src/runtime/sim/nodejs/recognize/command-line.ts';
import { readDockerfile } from '../../src/runtime/sim/nodejs/recognize/dockerfile.ts';
import { problemIn } from '../../src/schema/problem.ts';
import { readJsonFile } from '../../src/spec/json-file.ts';
import { readSweep } from '../../src/sweep/stored/stored-sweep.ts';
import { LocatedFile } from '../../src/yaml/located-file.ts';
import { root } from '../support/imports.ts';
import { gzipBomb, numbered, sparseFile } from '../support/large-files.ts';
import { projectWith } from '../support/project-files.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const at = (name: string): string => join(temporaryFolder('limits'), name);
const over = (limit: Limit): string =>
  `exceeds the limit of ${formatLimit(limit)} for ${limit.subject}`;
const tiny: Limit = { subject: 'a test', max: 100, remedy: 'shorten it' };

it('documents every limit', () => {
  const page = readFileSync(join(root, 'docs/reference/limits.md'), 'utf8');
  const rows = page.split('\n').map((line) => line.split('|'));
  const isDocumented = (limit: Limit): boolean =>
    rows.some(
      ([, input, max]) => input?.includes(limit.subject) && max?.includes(` ${formatLimit(limit)}`),
    );
  expect(Object.values(LIMITS).filter((limit) => !isDocumented(limit))).toEqual([]);
  expect(page).toContain(`${COMPRESSION_RATIO_MAX} times its compressed size`);
});

describe('a file', () => {
  it('is read up to its limit', async () => {
    expect(readBytes(sparseFile(at('a'), 100), tiny)).toHaveLength(100);
    expect(readText('/dev/null', tiny)).toBe('');
    const chunks = Readable.from([Buffer.alloc(100), Buffer.alloc(1)]);
    await expect(readStream(chunks, 'a', tiny)).rejects.toThrow(over(tiny));
  });

  it('is refused if it is a directory, or might never end', () => {
    const pipe = at('pipe');
    execFileSync('mkfifo', [pipe]);
    expect(() => readText(pipe, tiny)).toThrow('found a pipe');
    expect(() => readJournal(pipe)).toThrow('found a pipe');
    expect(() => readText(dirname(pipe), tiny)).toThrow('found a directory');
    expect(() => readText('/dev/zero', LIMITS.blob)).toThrow(over(LIMITS.device));
    expect(() => [...linesFrom('/dev/zero')]).toThrow('found a device');
  });

  it('does not count as absent if it is a pipe named .env', async () => {
    const folder = projectWith({ 'compose.yaml': 'name: a\nservices: {a: {image: a}}' });
    execFileSync('mkfifo', [join(folder, '.env')]);
    const variables = new ConfigVariables(folder);
    expect(variables.valueOf('PATH')).toBeDefined();
    expect(() => variables.valueOf('ORDEAL_TEST_UNSET')).toThrow('found a pipe');
    const { systems } = await loadConfig(join(folder, 'compose.yaml'));
    expect(systems.get('a').notes.join()).toContain('.env is ignored');
  });

  it('may be a pipe if it is a YAML config', async () => {
    const pipe = at('piped.yaml');
    execFileSync('mkfifo', [pipe]);
    const config = 'name: piped\nservices: {a: {image: a, ports: [80]}}';
    execFile('sh', ['-c', 'echo "$0" > "$1"', config, pipe]);
    expect((await loadConfig(pipe)).systems.has('piped')).toBe(true);
  });

  it.each<[string, Limit, (path: string, folder: string) => unknown]>([
    ['ordeal.yaml', LIMITS.config, (path) => loadConfig(path)],
    ['ordeal.config.ts', LIMITS.program, (path) => loadConfig(path)],
    ['ordeal.config.mjs', LIMITS.program, (path) => loadConfig(path)],
    ['.env', LIMITS.settings, (_, folder) => new ConfigVariables(folder).valueOf('A')],
    ['Dockerfile', LIMITS.settings, exposedBy],
    ['.dockerignore', LIMITS.settings, (path, folder) => ignoredFiles(folder, path)],
    ['package.json', LIMITS.settings, readProgramText],
    [
      'config.json',
      LIMITS.settings,
      (_, DOCKER_CONFIG) => new RegistryCredentials({ DOCKER_CONFIG }),
    ],
    ['plan.json', LIMITS.plan, (path) => readJsonFile(path, {}, () => null)],
    ['campaign.yaml', LIMITS.campaign, readCampaignFile],
    ['blob.json', LIMITS.blob, readBlobs],
    ['test.json', LIMITS.stored, (_, folder) => readStoredTest(folder)],
    ['sweep.json', LIMITS.stored, (_, folder) => readSweep(folder)],
  ])('%s is refused with its name, limit and remedy', async (name, limit, read) => {
    const path = sparseFile(at(name), limit.max + 1);
    await expect(async () => read(path, dirname(path))).rejects.toMatchObject({
      code: 'input',
      message: `${path}: ${over(limit)}`,
      hint: limit.remedy,
    });
  });

  it("with Jepsen's results is reported, so that the history is still checked", () => {
    const path = sparseFile(at('results.edn'), LIMITS.stored.max + 1);
    expect(readRecordedResults(path)).toEqual({
      verdict: null,
      problem: `${path}: ${over(LIMITS.stored)}`,
    });
  });
});

describe('gzip', () => {
  const zeros = Buffer.alloc(LIMITS.expansion.max + 1);

  it('refuses bombs', () => {
    expect(() => gunzip(gzipBomb('', ' ', 1024), 'a', LIMITS.blob)).toThrow(
      'limit of 1,048,576 bytes',
    );
    expect(() => gunzip(gzipSync(zeros), 'a', LIMITS.blob)).toThrow('limit of 16 MiB');
  });

  it('expands whatever Ordeal compressed', () => {
    for (const bytes of [zeros, Buffer.alloc(0)]) {
      expect(gunzip(gzip(bytes), 'a', LIMITS.blob).equals(bytes)).toBe(true);
    }
  });
});

describe('YAML', () => {
  const doubled = (first: string, levels: number): string =>
    `- &a0 ${first}\n${numbered(levels, (n) => `- &a${n + 1} [*a${n}, *a${n}]\n`)}`;

  it.each<[string, string, Limit]>([
    ['nested lists', '['.repeat(100_000), LIMITS.yamlDepth],
    ['nested blocks', '- '.repeat(100_000), LIMITS.yamlDepth],
    ['nested keys', '{'.repeat(100) + '}'.repeat(100), LIMITS.yamlKeyDepth],
    [
      'nested aliases',
      `- &a0 1\n${numbered(200, (n) => `- &a${n + 1} [*a${n}]\n`)}`,
      LIMITS.yamlDepth,
    ],
    [
      'aliases of an empty list',
      doubled('[]', 40),
      { ...LIMITS.configTokens, unit: 'values', subject: 'expanded aliases' },
    ],
    ['aliases of a long text', doubled('x'.repeat(100_000), 8), LIMITS.expansion],
  ])('with too many %s is refused', (_, text, limit) => {
    expect(() => new LocatedFile('a.yaml', text)).toThrow(over(limit));
  });

  it.each([
    '[&a 1, *a, &a [2, &a 3], *a, &n , *n]',
    '{a: &a {x: 1, y: 2}, b: &b {<<: *a, y: 3}, c: {<<: [*b, *a]}, d: *b}',
    '{a: {<<: &a {x: 1}}, b: *a, c: &c [*a], d: {<<: *c, <<: {z: 1}}}',
    '{a: &k key, *k : 1, b: &t !!timestamp 2020-01-01, c: *t}',
    '',
  ])("has the library's value for %j", (text) => {
    expect(new LocatedFile('a.yaml', text).value()).toEqual(parse(text, { merge: true }));
  });

  it('with too many tokens is refused', () => {
    const limit = { ...LIMITS.configTokens, max: 1_000 };
    expect(() => new LocatedFile('a.yaml', `[${'1,'.repeat(500)}]`, limit)).toThrow(over(limit));
  });

  it('with a second document is refused', () => {
    expect(() => new LocatedFile('a.yaml', 'a: 1\n---\nb: 2')).toThrow('a.yaml:2:1: invalid YAML');
  });
});

describe('a Compose project', () => {
  const service = 'services:\n  a:\n    image: a\n';

  it.each<[string, string, string, Limit]>([
    ['doubling variables', service, `A=x\n${'A=$A$A\n'.repeat(60)}`, LIMITS.expansion],
    [
      'a repeated variable',
      `${service}x-a: [${'$A,'.repeat(200)}]`,
      `A=${'x'.repeat(1e5)}`,
      LIMITS.expansion,
    ],
    [
      'a repeated env file',
      `${service}    env_file: [${'.env,'.repeat(17)}]`,
      '#'.repeat(1e6),
      LIMITS.projectBytes,
    ],
    [
      'many services',
      service + numbered(1_000, (n) => `  s${n}: {}\n`),
      '',
      LIMITS.projectServices,
    ],
  ])('with %s is refused', async (_, compose, env, limit) => {
    const folder = projectWith({ 'compose.yaml': compose, '.env': env });
    await expect(loadConfig(join(folder, 'compose.yaml'))).rejects.toThrow(over(limit));
  });
});

it.each<[number, Limit]>([
  [60, LIMITS.expansion],
  [2_000, LIMITS.instructions],
])('refuses a Dockerfile that doubles a variable %i times', (times, limit) => {
  const context = projectWith({ Dockerfile: `FROM node\n${'ENV A=x$A$A\n'.repeat(times)}` });
  const dockerfile = join(context, 'Dockerfile');
  expect(() => readDockerfile({ kind: 'build', context, dockerfile })).toThrow(over(limit));
});

it('limits the nesting of JSON, outside strings', () => {
  expect(() => checkJsonSize('['.repeat(1_001), 'a')).toThrow(over(LIMITS.jsonDepth));
  checkJsonSize(JSON.stringify(['\\', `"${'['.repeat(2_000)}`]), 'a');
});

it('reports only the first schema error of a large value', () => {
  const schema = { items: { oneOf: [{ type: 'string' }, { type: 'object', required: ['a'] }] } };
  const first = problemIn([{}], schema);
  expect(problemIn([{}, {}], schema)).toEqual({ ...first, otherPlaces: 1 });
  expect(problemIn(Array(20_000).fill({}), schema)).toEqual(first);
});

it('refuses Fressian values that each refer to the previous one twice', () => {
  const levels = Array.from({ length: 30 }, (_, index) => [0xcd, 0xe6, 0x80 + index, 0x80 + index]);
  const reader = new FressianReader(
    Buffer.from([0xed, 0xcd, 1, ...levels.flat()]),
    () => undefined,
  );
  expect(() => reader.value()).toThrow('limit of 16 MiB');
});

it("streams Cobra's logs, wherever the chunks end", async () => {
  const logs = await readStream(
    logChunks(join(root, 'examples/histories/cobra')),
    'a',
    LIMITS.stored,
  );
  // The first 64 KiB always arrive as one chunk.
  const clients = Buffer.alloc(2 ** 16, 'N');
  const read = (chunks: readonly Buffer[]) =>
    readHistory({ name: 'a', chunks: Readable.from([clients, ...chunks]) }, { format: 'cobra' });
  expect(await read([...logs].map((byte) => Buffer.of(byte)))).toEqual(await read([logs]));
});
