// The exercises name only bugs and options that exist.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { systems } from '../../../systems/index.ts';

const commands = readFileSync('docs/lab.md', 'utf8').match(/^npx ordeal run .+$/gm) ?? [];

it.each(commands)('%s', (command) => {
  const [, , , name = '', ...words] = command.split(' ');
  const system = systems.get(name);
  const after = (flag: string): string | undefined => words[words.indexOf(flag) + 1];
  if (words.includes('--bug')) {
    expect(system?.bugs.map((bug) => bug.name)).toContain(after('--bug'));
  }
  if (words.includes('--option')) {
    expect(system?.options?.map((option) => option.name)).toContain(
      after('--option')?.split('=')[0],
    );
  }
});
