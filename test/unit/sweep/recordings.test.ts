// Replays the runs of real sweeps (test/fixtures/sweeps), and expects the results of those sweeps.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { firstOrAll } from '../../support/tiers.ts';
import { outcomeOf, replayed } from './recording.ts';
import { sweep } from './scripted-sweep.ts';

const FOLDER = join(import.meta.dirname, '../../fixtures/sweeps');
const FILES = readdirSync(FOLDER).filter((name) => name.endsWith('.json.br'));

it.each(firstOrAll(FILES))('the runs of %s give the recorded results', async (file) => {
  const text = brotliDecompressSync(readFileSync(join(FOLDER, file))).toString();
  const { settings, runs, outcome } = JSON.parse(text);
  const end = new AbortController();
  const execute = replayed(runs, () => end.abort());
  const results = await sweep({ ...settings, execute, signal: end.signal });
  expect(outcomeOf(results)).toEqual(outcome);
});
