// Runs the commands of the tutorials that need no Docker, in the order of their page.

import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { startOrdeal } from './support/ordeal.ts';

it.each([
  ['docs/getting-started.md', 5],
  ['docs/ci.md', 1],
])('the commands of %s exit as it says', { timeout: 600_000 }, async (page, count) => {
  const text = readFileSync(join(root, page), 'utf8');
  const commands = [...text.matchAll(/^npx ordeal (.*?) +# exits (\d+)/gm)];
  expect(commands).toHaveLength(count);
  const folder = temporaryFolder('tutorial');
  symlinkSync(join(root, 'examples'), join(folder, 'examples'));
  for (const [, line, expected] of commands) {
    const { exitCode, stderr } = await startOrdeal(line.split(' '), {}, folder);
    expect(exitCode, `${line}\n${stderr}`).toBe(Number(expected));
  }
});
