// Simulates a project, and reads its results with the first anomaly of the recovery checker.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { startOrdeal } from './ordeal.ts';

export async function run(folder, flags) {
  const words = ['run', '--runtime', 'sim', '--seed', '1', '--rate', '10', '--json', ...flags];
  const { stdout, exitCode } = await startOrdeal(words, {}, folder);
  const { results, directory = '', error } = JSON.parse(stdout);
  const stored = (name) => readFileSync(resolve(folder, directory, name), 'utf8');
  const anomaly = results?.checkers.recovery?.anomalies?.[0];
  return { ...results, exitCode, error, stored, anomaly };
}
