import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readCode } from '../../src/coverage/code/stored-code.ts';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { ordeal } from './support/ordeal.ts';

const SERVER = `const fs = require('node:fs');
const marker = process.env.DATA + '/started';
if (!fs.existsSync(marker)) {
  fs.writeFileSync(marker, '');
}
require('node:http').createServer((request, response) => {
  if (request.method === 'DELETE') {
    // No workload deletes.
    fs.rmSync(marker);
  }
  response.writeHead(request.method === 'GET' ? 200 : 503).end('{"value":null}');
}).listen(3000);
`;

const CONFIG = `systems:
  tiny:
    node: { program: ./server.cjs, count: 1, ports: [3000], environment: { DATA: "{data}" } }
    client:
      http:
        definite: 503
        register:
          read: { get: "/{key}", value: $.value }
          write: { put: "/{key}", body: { value: "{value}" } }
`;

const SHORT = ['--seed', '1', '--time-limit', '1s', '--rate', '10', '--liveness', 'none', '--json'];

it('counts the lines of all incarnations of a server, without changing the history', async () => {
  const folder = temporaryFolder('code');
  const at = (name: string): string => join(folder, name);
  writeFileSync(at('server.cjs'), SERVER);
  writeFileSync(at('ordeal.yaml'), CONFIG);
  const kill = { id: 'f1', kind: 'kill', at: 200, until: 400, targets: { select: 'all' } };
  const config = ['--config', at('ordeal.yaml'), '--out', at('runs')];
  const run = await ordeal([
    'run',
    'tiny',
    ...config,
    ...SHORT,
    '--plan',
    JSON.stringify([kill]),
    '--code-coverage',
  ]);
  const { directory } = JSON.parse(run.stdout);
  expect(directory, run.stderr).toBeDefined();
  const report = await ordeal(['coverage', directory, '--lcov', at('lcov.info')]);
  expect(report.stdout).toMatch(/never reached {2}1 of 9 in 1 file\n.*server.cjs:9\n/);
  // Two incarnations started, and only the killed one ran line 4.
  expect(readFileSync(at('lcov.info'), 'utf8')).toContain('DA:3,2\nDA:4,1\n');
  const replay = await ordeal(['replay', directory, ...config, '--json']);
  expect(JSON.parse(replay.stdout).comparison).toMatchObject({ same: true });
});

it("counts the lines of a user's TypeScript node program", async () => {
  const example = join(root, 'examples/my-raft');
  const config = ['--config', join(example, 'ordeal.config.ts'), '--out', temporaryFolder('code')];
  const run = await ordeal([
    'run',
    'my-raft',
    ...config,
    ...SHORT,
    '--nemesis',
    'none',
    '--code-coverage',
  ]);
  const files = readCode(JSON.parse(run.stdout).directory)?.files ?? [];
  const program = join(example, 'raft.ts');
  expect(files.map(({ path }) => path).sort()).toEqual([
    join(example, 'ordeal.config.ts'),
    program,
  ]);
  const counts = files.find(({ path }) => path === program)?.lines ?? {};
  const source = readFileSync(program, 'utf8').split('\n');
  const countOf = (text: string) => counts[source.findIndex((line) => line.includes(text)) + 1];
  expect(countOf("['leader', id]")).toBeGreaterThan(0);
  const comments = source.flatMap((line, index) => (/^\s*\/\//.test(line) ? [index + 1] : []));
  expect(comments.filter((line) => line in counts)).toEqual([]);
});

it('a hunt reports the sources of its bundled system, and of no other', async () => {
  const out = ['--out', temporaryFolder('code')];
  await ordeal(['hunt', 'raft-kv', '--time', '1ms', ...SHORT, ...out, '--code-coverage']);
  const [{ code }] = JSON.parse((await ordeal(['coverage', ...out, '--json'])).stdout).systems;
  const paths = code.files.map(({ path }: { path: string }) => path);
  expect(paths).toContain('systems/raft/replica/replica.ts');
  expect(paths.join()).not.toMatch(/src\/|zab-kv/);
  expect(code.reached).toBeGreaterThan(500);
  expect(code.reached).toBeLessThan(code.lines);
});

it('--code-coverage is refused outside simulation', async () => {
  const { exitCode, stderr } = await ordeal([
    'run',
    'raft-kv',
    '--runtime',
    'process',
    '--code-coverage',
  ]);
  expect(exitCode).toBe(254);
  expect(stderr).toContain('--code-coverage: expected --runtime sim, got process');
});
