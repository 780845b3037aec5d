// Resolves the operands of `ordeal check` to history files.

import { existsSync, statSync } from 'node:fs';
import { InputError, UsageError } from '../../base/errors.ts';
import { findStoredTests, type StoredTest } from '../../check/jepsen-store.ts';
import { isLogFolder } from '../../history/import/cobra.ts';
import { findRun, isRun, requireHistory } from '../../run/stored/stored-run.ts';

/** The tests of Jepsen or Maelstrom in a folder; none where it is a run of Ordeal. */
export function storedTests(name: string): readonly StoredTest[] {
  return name === '-' || isRun(name) ? [] : findStoredTests(name);
}

/** Throws an `InputError` where no test has a history. */
export function historiesIn(
  tests: readonly StoredTest[],
  names: readonly string[],
): readonly string[] {
  const paths = tests.flatMap(({ history }) => history ?? []);
  if (paths.length > 0) return paths;
  throw new InputError({
    message: `${names.join(', ')}: found no history.edn or history.txt`,
    hint: 'to check a test that did not finish, give its jepsen.log or test.jepsen',
  });
}

/**
 * The paths, where histories are given; null where one run is. A run among several names is its
 * history.
 */
export function histories(names: readonly string[]): readonly string[] | null {
  const [name = ''] = names;
  if (names.length === 1) return name === '-' || isFile(name) ? names : null;
  refuseRepeatedStdin(names);
  for (const each of names) {
    if (each !== '-' && !isFile(each)) {
      throw new UsageError({
        message: `${each} is not a file`,
        hint: 'without --model, pass history files, store/ directories, or a single run',
      });
    }
  }
  return names;
}

/** The history of a run, or those in a `store/` folder; any other word is a path, or `-`. */
export function historiesOf(name: string, out: string): readonly string[] {
  const tests = storedTests(name);
  if (tests.length > 0) return historiesIn(tests, [name]);
  if (name === '-' || isFile(name)) return [name];
  return [requireHistory(findRun(out, name))];
}

/** A path that leads nowhere is not mistaken for the name of a run. */
function isFile(name: string): boolean {
  if (existsSync(name)) {
    const stats = statSync(name);
    return stats.isFile() || stats.isFIFO() || isLogFolder(name);
  }
  if (!/\.(jsonl?|edn|log|txt)(\.gz)?$/.test(name)) return false;
  throw new InputError({
    message: `${name} does not exist`,
    hint: 'pass the path of a history file or a run directory',
  });
}

export function refuseRepeatedStdin(names: readonly string[]): void {
  if (names.indexOf('-') !== names.lastIndexOf('-')) {
    throw new UsageError({
      message: 'standard input can be read only once',
      hint: 'pass - only once',
    });
  }
}
