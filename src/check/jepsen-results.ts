// Reads the verdict in a `results.edn` of Jepsen or Maelstrom.

import type { CheckResult } from '../../checkers/checker.ts';
import { messageOf } from '../base/errors.ts';
import { LIMITS } from '../base/input/limits.ts';
import { readText } from '../base/input/read-file.ts';
import type { Json } from '../base/json.ts';
import { parseEdn } from '../history/import/edn.ts';
import { isObject } from '../history/op-shape.ts';

type Verdict = CheckResult['verdict'];

export type RecordedResults =
  | {
      readonly verdict: Verdict;
      /** The top-level checkers whose result is not valid, such as `workload` or `stats`. */
      readonly failedCheckers: readonly string[];
    }
  | { readonly verdict: null; readonly problem: string };

/** A file that cannot be read is reported in the result: its history can still be checked. */
export function readRecordedResults(path: string): RecordedResults {
  let results: Json | undefined;
  try {
    [results] = parseEdn(readText(path, LIMITS.stored), (field) => field === 'valid?');
  } catch (error) {
    return { verdict: null, problem: messageOf(error) };
  }
  const verdict = verdictOf(results);
  if (verdict === null) return { verdict, problem: 'expected a map with :valid?' };
  const failedCheckers = Object.entries(results as object)
    .filter(([, result]) => (verdictOf(result) ?? 'valid') !== 'valid')
    .map(([name]) => name);
  return { verdict, failedCheckers };
}

function verdictOf(result: Json | undefined): Verdict | null {
  const valid = result !== undefined && isObject(result) ? result['valid?'] : undefined;
  if (typeof valid === 'boolean') return valid ? 'valid' : 'invalid';
  return valid === 'unknown' ? 'unknown' : null;
}
