// Sweeps the calls of a simulated application.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { sweptApp } from '../../support/swept-app.ts';
import { startOrdeal } from './ordeal.ts';

export const LONG = { timeout: 600_000 };

export async function sweep(folder, ...flags) {
  const words = ['sweep', '--runtime', 'sim', '--seed', '1', ...flags];
  const { exitCode, stdout } = await startOrdeal(words, {}, folder);
  const directory = join(folder, 'runs', 'latest');
  const results = JSON.parse(readFileSync(join(directory, 'sweep.json'), 'utf8'));
  return { ...results, exitCode, stdout, directory };
}

/** Registers a test for each flaw, from its action and a part of the expected violation. */
export function testFlaws(flaws: Record<string, [action: string, sentence: string]>): void {
  for (const [flaw, [action, sentence]] of Object.entries(flaws)) {
    it(`names the step of the flaw ${flaw}`, LONG, async () => {
      const { violations } = await sweep(sweptApp(flaw, [action]), '--bail');
      const text = expect.stringContaining(sentence);
      expect(violations[0]).toMatchObject({ text, isConfirmed: true });
    });
  }
}
