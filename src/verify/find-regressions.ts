// Finds the regression tests of a project that apply to a sweep or a campaign.

import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { InputError, messageOf } from '../base/errors.ts';
import { findSystem, isBundled, projectFolder, type Registry } from '../registry/registry.ts';
import type { RunSpec } from '../run/types.ts';
import { REGRESSIONS_DIRECTORY } from '../software/own-output.ts';
import { type SkippedRegression, skippedRegression } from '../verdict/untested/regressions.ts';
import { currentReproduction, type Overrides } from './current-spec.ts';
import { inRegression, readRegression } from './regression-file.ts';
import type { Regression } from './types.ts';

/** Hidden files, notes, and the backups of editors. */
const NOT_A_TEST = /^\.|\.(md|txt)$|~$/i;

/** A system as a gate tests it. */
export interface Target extends Overrides {
  readonly system: string;
  readonly runtime: RunSpec['runtime'];
}

export interface FoundRegressions {
  /** Sorted by name, and adapted to their targets. */
  readonly regressions: readonly Regression[];
  /** The tests of these systems that the gate cannot run. */
  readonly skipped: readonly SkippedRegression[];
}

export function regressionsDirectory(registry: Registry): string {
  return join(projectFolder(registry), REGRESSIONS_DIRECTORY);
}

/**
 * Throws an `InputError` if a file is broken, or no longer fits the config. `obstacle` is the reason
 * why the gate can run no test at all.
 */
export function findRegressions(
  registry: Registry,
  targets: readonly Target[],
  obstacle?: string,
): FoundRegressions {
  const regressions: Regression[] = [];
  const skipped: SkippedRegression[] = [];
  for (const path of listFiles(relative('.', regressionsDirectory(registry)) || '.')) {
    const regression = readRegression(path);
    const { name, spec } = regression;
    const own = targets.filter(({ system }) => system === spec.system);
    // A plan's timing and rate carry over between containers and processes, but not to pods or virtual time.
    const target =
      own.find(({ runtime }) => runtime === spec.runtime) ??
      own.find(({ runtime }) => [runtime, spec.runtime].every(isLocal));
    if (target !== undefined && obstacle === undefined) {
      const current = inRegression(path, () => currentReproduction(regression, registry, target));
      if (current.change?.isRunnable === false) {
        const message = `the regression test ${path} cannot run: ${current.change.misfit}`;
        throw new InputError({ message, hint: 'remove the file if the test no longer applies' });
      }
      regressions.push(current);
    } else if (own.length > 0) {
      skipped.push(skippedRegression(name, spec.runtime, obstacle));
    } else if (obstacle === undefined) {
      inRegression(path, () => requireSystem(regression, registry));
    }
  }
  return { regressions, skipped };
}

function isLocal(runtime: Target['runtime']): boolean {
  return runtime === 'docker' || runtime === 'process';
}

function listFiles(directory: string): readonly string[] {
  if (!existsSync(directory)) return [];
  try {
    const names = readdirSync(directory).filter((name) => !NOT_A_TEST.test(name));
    return names.sort().map((name) => join(directory, name));
  } catch (cause) {
    throw new InputError({ message: `${directory} cannot be read: ${messageOf(cause)}`, cause });
  }
}

/** After a system is renamed, no gate would run its tests. Several configs can share a directory. */
function requireSystem({ spec: { system }, config }: Regression, registry: Registry): void {
  const current = registry.config?.path;
  if (current === undefined || findSystem(system, registry)) return;
  const isElsewhere =
    config === undefined
      ? isBundled(system)
      : config !== basename(current) && existsSync(join(dirname(current), config));
  if (isElsewhere) return;
  throw new InputError({ message: `${basename(current)} has no system '${system}'` });
}
