// Runs the first example of docs/reference/steps.md against test/fixtures/store.

import { chmodSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { root } from './imports.ts';
import { projectWith } from './project-files.ts';

const read = (path) => readFileSync(join(root, path), 'utf8');

export async function runStore(
  flags,
  { seed = 1, bug = 'none', env = {}, edit = (text) => text } = {},
) {
  const node = `node: { program: ./server.cjs, count: 1, ports: [3000], args: [${bug}] }`;
  const [, example] = /```yaml\n(.*?)```/s.exec(read('docs/reference/steps.md'));
  const folder = projectWith({
    'ordeal.yaml': edit(example.replace('compose: ./compose.yaml', node)),
    'package.json': '{}',
    'server.cjs': read('test/fixtures/store/server.cjs'),
  });
  // In the process runtime, a server does not run as root.
  chmodSync(folder, 0o755);
  const words = `run --seed ${seed} --rate 30 --json ${flags}`.split(' ');
  const { stdout, stderr, exitCode } = await startOrdeal(
    words,
    { ...env, PASSWORD: 'MARKER {id} &"pass' },
    folder,
  );
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.parentPath !== folder)
    .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'utf8'));
  const leaks = [stdout, stderr, ...files].flatMap((text) => text.match(/MARKER.{0,30}/g) ?? []);
  return { ...JSON.parse(stdout), output: stdout + stderr, exitCode, leaks, folder };
}
