// The simulated client process loads Ordeal's bundle, whose layout must not affect a seed.

import { appendFileSync, cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { root } from '../support/imports.ts';
import { projectWith } from '../support/project-files.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** The history shows the client's random numbers, which any additional turn of its process changes. */
const PROJECT = {
  'ordeal.config.ts': `import { nodeProgram } from 'ordeal';
export default { systems: [{
  name: 'random',
  node: () => ({ run: nodeProgram('./server.cjs'), ports: { http: 3000 } }),
  workloads: ['unique-ids'],
  client: () => ({ 'unique-ids': { generate: () => String(Math.random()) } }),
}] };`,
  'server.cjs': `require('http').createServer((_, response) => response.end()).listen(3000);`,
};

it('gives the same history with a bundle that has more and larger files', async () => {
  const cwd = projectWith(PROJECT);
  const historyWith = async (installation: string): Promise<string> => {
    const words =
      'run --runtime sim --nodes 1 --seed 1 --nemesis none --time-limit 1s --rate 10 --json';
    const cli = join(installation, 'dist/cli.mjs');
    const { stdout } = await execa(process.execPath, [cli, ...words.split(' ')], { cwd });
    return readFileSync(resolve(cwd, JSON.parse(stdout).directory, 'history.jsonl'), 'utf8');
  };

  const other = temporaryFolder('bundle');
  const filter = (path: string): boolean => !path.endsWith('.map');
  cpSync(join(root, 'dist'), join(other, 'dist'), { recursive: true, filter });
  for (const name of ['package.json', 'node_modules'])
    symlinkSync(join(root, name), join(other, name));
  writeFileSync(join(other, 'dist/extra.mjs'), `// ${'x'.repeat(600_000)}`);
  appendFileSync(join(other, 'dist/client-main.mjs'), "\nimport './extra.mjs';\n");

  expect(await historyWith(other)).toBe(await historyWith(root));
});
