// Sweeps the files of the simulated store in ../swept-store.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SweepResults } from '../../../src/sweep/types.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { ordeal } from './ordeal.ts';

const CONFIG = join(import.meta.dirname, '../swept-store', 'ordeal.config.ts');
const FLAGS = ['--config', CONFIG, '--runtime', 'sim', '--points', 'files', '--seed', '1'];
export const TIMEOUT_MS = 600_000;

export async function sweep(
  bug: string,
  ...more: string[]
): Promise<SweepResults & { out: string }> {
  const out = temporaryFolder('sweep-files');
  await ordeal(['sweep', 'store', ...FLAGS, '--option', `bug=${bug}`, '--out', out, ...more]);
  return { ...JSON.parse(readFileSync(join(out, 'latest', 'sweep.json'), 'utf8')), out };
}
