// Oversized input gets an answer within a cap on the heap and on the resident set.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { root } from '../support/imports.ts';
import { gzipBomb, numbered, sparseFile } from '../support/large-files.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';

const cwd = temporaryFolder('input-limits');

function file(name: string, content: string | Buffer): string {
  writeFileSync(join(cwd, name), content);
  return name;
}

// Buffers are outside the heap, so the peak of the resident set is checked too.
file('peak.cjs', "process.on('exit', () => console.log('peak', process.resourceUsage().maxRSS))");

async function expectAnswer(
  command: string,
  text: string,
  { exitCode = 254, mebibytes = 256, feed = 'true' } = {},
): Promise<void> {
  const node = [process.execPath, `--max-old-space-size=${mebibytes / 2}`, '-r', './peak.cjs'];
  const words = [...node, join(root, 'bin/ordeal.mjs'), ...command.split(' ')];
  const result = await execa('sh', ['-c', `${feed} | "$@"`, 'sh', ...words], {
    cwd,
    all: true,
    reject: false,
  });
  expect(result.all).toContain(text);
  expect(result.exitCode).toBe(exitCode);
  expect(Number(/peak (\d+)$/.exec(result.stdout)?.[1]) / 1024).toBeLessThan(mebibytes);
}

const LIST = 'list systems --config';
const PLAN = 'run raft-kv --runtime sim --plan';

it('refuses a blob that expands to 1 GiB', () => {
  file('blob.log', `ordeal-blob 1/1 ${gzipBomb('', ' ', 1024).toString('base64')}\n`);
  return expectAnswer('merge blob.log', 'blob.log: exceeds the limit of');
});

it.each([
  [400_000, '4 MiB'],
  [200_000, '1,000,000 YAML tokens'],
])('refuses a config of %i lines', (lines, limit) => {
  file('huge.yaml', `systems: {}\nx-list:\n${'  - {a: 1, b: two}\n'.repeat(lines)}`);
  return expectAnswer(`${LIST} huge.yaml`, `huge.yaml: exceeds the limit of ${limit}`);
});

it.each([
  [480_000, 254, 'values.yaml: its values exceed the Node.js heap limit of 128 MiB'],
  // Just below the estimate for this heap.
  [70_000, 0, 'many-values'],
])('answers for a config of %i values, below the token limit', (length, exitCode, text) => {
  const system = {
    node: { program: `./${file('server.js', '')}`, ports: [3000] },
    actions: { a: { post: '/x', body: { v: '{v}' }, values: { v: Array(length).fill(1) } } },
    checks: { c: { noRows: 'always', get: '/y' } },
  };
  file('values.yaml', JSON.stringify({ systems: { 'many-values': system } }));
  return expectAnswer(`${LIST} values.yaml`, text, { exitCode });
});

it('refuses an endless pipe', () =>
  expectAnswer(`${PLAN} /dev/stdin`, '/dev/stdin: exceeds the limit of 64 MiB', { feed: 'yes' }));

nightlyTest('refuses JSON that would overflow the heap', () =>
  expectAnswer(`merge ${file('a.json', `[${'{},'.repeat(1e7)}{}]`)}`, 'Node.js heap limit'),
);

nightlyTest('reads a Compose file with 60,000 variables', () => {
  const variables = numbered(60_000, (index) => `      K${index}: v\n`);
  file('large.yaml', `services:\n  a:\n    image: a\n    environment:\n${variables}`);
  return expectAnswer(`${LIST} large.yaml`, 'services of large.yaml', {
    exitCode: 0,
    mebibytes: 768,
  });
});

nightlyTest('refuses a campaign before it expands all matrices', () => {
  const matrix = '  - { systems: raft-kv, nemeses: none, runtimes: sim, seeds: 1..60000 }\n';
  file('cells.yaml', `name: x\ninclude:\n${matrix.repeat(1_000)}`);
  return expectAnswer('campaign cells.yaml --dry-run', 'more than 100,000 cells', {
    mebibytes: 768,
  });
});

nightlyTest('refuses a line or an operation that never ends', async () => {
  sparseFile(join(cwd, 'zeros'), 2 ** 30);
  file('open.gz', gzipBomb('{:type :invoke\n', `${' '.repeat(1023)}\n`, 1024));
  for (const name of ['zeros', 'open.gz']) {
    await expectAnswer(
      `check ${name} --model register --format jepsen-edn --memory 768MiB`,
      'limit of 256 MiB',
    );
  }
});
