// A stored run that is to be run again: unlike a run that is only judged, everything in its spec
// has to be right.

import { join } from 'node:path';
import { InputError } from '../../base/errors.ts';
import { packageVersion } from '../../base/package-root.ts';
import { registryFor } from '../../registry/open.ts';
import { findSystem, type Registry } from '../../registry/registry.ts';
import { span } from '../../report/line.ts';
import { partsOf } from '../../run/parts.ts';
import { findRun, RunFile, readStoredRun, type StoredRun } from '../../run/stored-run.ts';
import { replaySimulated } from '../../search/replay.ts';
import { checkPlan } from '../../spec/plan-file.ts';
import type { Output } from '../output.ts';
import { shownPath } from '../shown-path.ts';

/**
 * The registry that a stored run needs. Its own word on where a config file was is never trusted.
 */
export function registryForRun(
  out: string,
  name: string,
  config: string | null,
): Promise<Registry> {
  const { spec } = readStoredRun(findRun(out, name), { strict: true }).test;
  return registryFor([spec.system], config);
}

/**
 * Finds a run as `findRun` does. Throws an `InputError` where there is none, where its
 * `test.json` is damaged or of another version, or where it names what this version does not have.
 */
export function readRepeatableRun(out: string, name: string, registry: Registry): StoredRun {
  const run = readStoredRun(findRun(out, name), { strict: true });
  const path = join(run.directory, RunFile.test);
  refuseOtherVersion(run, path);
  const { spec } = run.test;
  const { system } = partsOf(spec, registry);
  if (spec.plan !== null) checkPlan(`${path}: /spec/plan`, spec.plan, { ...spec, system });
  return run;
}

/** Says where a system of the user's own is no longer what the run had. */
export function noteChangedSource(output: Output, { test }: StoredRun, registry: Registry): void {
  const now = findSystem(test.spec.system, registry)?.source;
  if (now === undefined || now.sha256 === test.source?.sha256) return;
  const text = ` ${now.file} is not what it was when this run was made`;
  output.progress([span('dim', 'note  '), text]);
}

/**
 * What a simulated run is made to do again and again must fail as it did: where its files were
 * changed, that is said before hundreds of attempts. Throws an `InputError`.
 */
export async function refuseChanged(run: StoredRun, registry: Registry): Promise<void> {
  const { comparison } = await replaySimulated(run, { registry });
  if (comparison.same) return;
  throw new InputError({
    message: `${shownPath(run.directory)} does not repeat itself: event ${comparison.index} is not as it was`,
    hint: 'its files were damaged or changed; ordeal replay shows the difference',
  });
}

/** A simulation comes out the same only where the systems and the simulator are the same. */
function refuseOtherVersion({ test }: StoredRun, path: string): void {
  const version = packageVersion();
  if (test.spec.runtime !== 'sim' || test.version === version) return;
  throw new InputError({
    message: `${path}: /version is ${test.version}, and this is Ordeal ${version}`,
    hint: `a simulation repeats itself only in the version that made it: Ordeal ${test.version}`,
  });
}
