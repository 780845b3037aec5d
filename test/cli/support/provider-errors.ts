// Runs the systems of test/fixtures/provider-errors.

import { join } from 'node:path';
import { root } from '../../support/imports.ts';

/** The arguments of `ordeal`; `words` starts with the system's name. */
export function providerRun(words: string, out: string, seed = 1): string[] {
  const config = join(root, 'test/fixtures/provider-errors/ordeal.yaml');
  return [
    'run',
    ...words.split(' '),
    '--config',
    config,
    '--rate',
    '10',
    '--seed',
    `${seed}`,
    '--out',
    out,
  ];
}
