// Selects the files of the nightly tier or of one slice, and describes how to reproduce their run.

import { root } from '../../test/support/imports.ts';
import { commitOf } from '../build-commit.mjs';
import type { TierRun } from './lanes.ts';
import { type FileResult, passedFiles } from './reports.ts';
import { divide, readDurations, SLICE_COUNT, sliceOfCommit } from './slices.ts';
import { isNightlyFile, selectForMachine, testFiles } from './tier-files.ts';

export const DEFAULT_SEED = '1';

export interface NightlyRun extends TierRun {
  /** The lines to print before the run. */
  readonly announcement: string;
  summarize(results: readonly FileResult[]): string;
}

export function planNightly(slice: number | 'all', seed: string = DEFAULT_SEED): NightlyRun {
  const all = testFiles().filter(isNightlyFile);
  const chosen = slice === 'all' ? all : (divide(all, readDurations())[slice - 1] ?? []);
  const files = selectForMachine(chosen);
  const name = slice === 'all' ? 'the nightly tier' : `nightly slice ${slice} of ${SLICE_COUNT}`;
  const words = `${slice} --seed ${seed}`;
  const repeat = `reproduce with \`npm run test:nightly -- ${words}\`, or \`.ci/run nightly ${words}\` to install its tools`;
  return {
    tier: 'nightly',
    files,
    env: { ORDEAL_TEST_SEED: seed },
    announcement: [`${name}; ${repeat}`, ...files].join('\n  '),
    summarize(results) {
      const passed = passedFiles(results).filter((path) => files.includes(path));
      const leftOut = chosen.length - files.length;
      const counts = `${passed.length} of ${chosen.length} files passed`;
      return `${name}: ${counts}${leftOut > 0 ? `, ${leftOut} left out` : ''}; ${repeat}`;
    },
  };
}

export function sliceOfCheckout(): number {
  const commit = commitOf(root);
  if (commit !== null) return sliceOfCommit(commit);
  console.error('the commit of this copy is unknown; using slice 1');
  return 1;
}
