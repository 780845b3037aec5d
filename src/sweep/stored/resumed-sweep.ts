// Opens the sweep that a request continues, and refuses settings that contradict it.

import { InputError, UsageError } from '../../base/errors.ts';
import { DEFAULT_RUNS_DIRECTORY } from '../../run/stored/runs-directory.ts';
import type { RunSettings } from '../../spec/request.ts';
import { itemsOf } from '../events/only-scenarios.ts';
import type { SweepOutcome, SweepSettings } from '../types.ts';
import { findResumable } from './find-sweep.ts';
import { readSweep, SWEEP_FILE } from './stored-sweep.ts';

type Settings = SweepSettings & Pick<RunSettings, 'runtime' | 'seed' | 'out'>;

/** Null if the request starts a new sweep. */
export function openResumed(given: Settings): SweepOutcome | null {
  const { resume, out = DEFAULT_RUNS_DIRECTORY } = given;
  if (resume === undefined) return null;
  const directory = findResumable(out, resume);
  if (directory === null) {
    throw new InputError({
      message: `cannot resume ${JSON.stringify(resume)}: expected a directory with a ${SWEEP_FILE}`,
      hint: 'pass the directory that the sweep printed after "Files"',
    });
  }
  const results = readSweep(directory);
  const stored = fixedSettings({
    runtime: results.runtime,
    seed: results.seed,
    ...results.selection,
  });
  for (const [name, value] of Object.entries(fixedSettings(given))) {
    if (value === undefined || value === stored[name]) continue;
    throw new UsageError({
      message: `--${name}: expected ${stored[name] ?? 'none'}, as in the resumed sweep, got ${value}`,
      hint: `omit --${name}, or start a new sweep`,
    });
  }
  return { directory, results };
}

/** The settings that a resumed sweep keeps, as texts that can be compared. */
function fixedSettings({
  runtime,
  seed,
  points,
  only,
  shard,
}: Settings): Record<string, string | undefined> {
  return {
    runtime: runtime === 'auto' ? undefined : runtime,
    seed: seed?.toString(),
    points: points?.toSorted().join(','),
    only: only && JSON.stringify(only.flatMap(itemsOf).sort()),
    shard: shard && `${shard.index}/${shard.count}`,
  };
}
