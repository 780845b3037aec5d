// Stores the rate that a verification has measured, and its regression test.

import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { expectedError } from '../../base/host/system-error.ts';
import { recordRecurrence } from '../../search/trials/recurrence.ts';
import { RECORDED_CONFIG, REGRESSION_CONFIG } from '../../sweep/recorded-files.ts';
import { idOf } from '../../verdict/outcome.ts';
import { saveRegression, withoutOptions, writeRegression } from '../../verify/save-regression.ts';
import type { Measurement } from '../../verify/types.ts';
import { shownPath } from '../shown-path.ts';
import type { Subject } from './subject.ts';

interface SaveOptions {
  readonly savesTest: boolean;
  readonly isGone: boolean;
  readonly note: (text: string) => void;
}

/** Returns the path of the regression test, if there is one. A failure does not hide the answer. */
export function saveResults(
  subject: Subject,
  measurement: Measurement | null,
  options: SaveOptions,
): string | null {
  try {
    return save(subject, measurement?.of ? [measurement] : [], options);
  } catch (thrown) {
    const error = expectedError(thrown);
    if (error === null) throw thrown;
    options.note(`not saved: ${error.message}`);
    return null;
  }
}

function save(
  subject: Subject,
  added: readonly Measurement[],
  { savesTest, isGone, note }: SaveOptions,
): string | null {
  const { path, regression, reproduction, registry, storedSpec } = subject;
  const { options } = storedSpec;
  const changed = Object.entries(reproduction.spec.options).flatMap(([name, value]) =>
    isDeepStrictEqual(value, options[name]) ? [] : name,
  );
  const fixes = isGone && savesTest && obstacleOf(subject) === null ? changed : [];
  for (const name of fixes)
    note(
      `the regression test takes the option ${name} from the config or the sweep; set your fix there`,
    );
  const measurements = [...reproduction.measurements, ...added];
  if (regression !== undefined) {
    const spec = withoutOptions(regression.spec, fixes);
    if (savesTest && (added.length > 0 || fixes.length > 0))
      writeRegression(path, { ...regression, measurements, spec });
    return path;
  }
  for (const each of added) recordRecurrence(path, { ...each, id: idOf(reproduction.finding) });
  if (!savesTest) return null;
  const obstacle = obstacleOf(subject);
  if (obstacle !== null) {
    note(`no regression test was saved: ${obstacle}`);
    return null;
  }
  const { nodes, names, plan, concurrency } = storedSpec;
  // The test keeps the cluster of the finding, so that each gate compares its own with that one.
  const cluster = reproduction.change && { nodes, plan, concurrency, ...(names && { names }) };
  const spec = { ...reproduction.spec, ...cluster, options };
  const saved = saveRegression({ ...reproduction, measurements, spec }, registry, fixes);
  for (const name of saved.omitted)
    note(`the regression test omits --option ${name}, which may be a secret or a local path`);
  return shownPath(saved.path);
}

function obstacleOf({ reproduction, registry }: Subject): string | null {
  if (reproduction.spec.runtime === 'attach') return 'gates do not attach to running clusters';
  if (basename(registry.config?.path ?? '') !== RECORDED_CONFIG) return null;
  return `the plan needs recorded actions; copy ${REGRESSION_CONFIG} from the run into your project, and pass it with --config`;
}
