// Runs and sweeps the simulated applications in ../footprints and ../money.

import { join, resolve } from 'node:path';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { startOrdeal } from './ordeal.ts';

export const LONG = { timeout: 600_000 };
export const MONEY = '--config ../money/ordeal.yaml --level core';
export const project = join(import.meta.dirname, '../footprints');
export const idsOf = (findings) => findings.map(({ signature }) => signature.split('/')[1]).sort();

export function ordeal(command) {
  const flags = [
    '--runtime',
    'sim',
    '--seed',
    '1',
    '--json',
    '--out',
    temporaryFolder('footprints'),
  ];
  return startOrdeal([...command.split(' '), ...flags], {}, project);
}

export async function sweep(flags) {
  const { results, directory } = JSON.parse((await ordeal(`sweep ${flags}`)).stdout);
  return { ...results, directory: resolve(project, directory) };
}
