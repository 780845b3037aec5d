// A stored run that is to be run again: unlike a run that is only judged, everything in its spec
// has to be right.

import { join } from 'node:path';
import { type Build, buildText, otherBuildOf, thisBuild } from '../../base/build.ts';
import { InputError } from '../../base/errors.ts';
import { requirePackages } from '../../registry/named.ts';
import { registryFor } from '../../registry/open.ts';
import { findSystem, type Registry } from '../../registry/registry.ts';
import { span } from '../../report/line.ts';
import { shellQuote } from '../../report/repeat-command.ts';
import { signatureOf } from '../../run/findings/signature.ts';
import { partsOf } from '../../run/parts.ts';
import { findRun, RunFile, readStoredRun, type StoredRun } from '../../run/stored/stored-run.ts';
import { runsOrdinaryPrograms } from '../../search/confirm.ts';
import { replaySimulated } from '../../search/replay.ts';
import type { SimulateOptions } from '../../search/simulate.ts';
import { checkPlan } from '../../spec/plan-file.ts';
import { wasEndedByValidate, wasInterrupted } from '../../verdict/run-facts.ts';
import type { Output } from '../output.ts';
import { shownPath } from '../shown-path.ts';

/**
 * The registry that a stored run needs. A config is code, so the path that the run recorded is only
 * suggested, never loaded.
 */
export async function registryForRun(
  out: string,
  name: string,
  config: string | null,
): Promise<Registry> {
  const { spec, source } = readStoredRun(findRun(out, name), { strict: true }).test;
  const registry = await registryFor([spec.system], config, { areJudged: source !== undefined });
  if (source === undefined || findSystem(spec.system, registry)) return registry;
  throw new InputError({
    message: `unknown system '${spec.system}': the run loaded it from ${source.file}`,
    hint: `pass that file, as in --config ${shellQuote(source.config ?? source.file)}`,
  });
}

/**
 * Finds a run as `findRun` does. Throws an `OrdealError` if there is none, if its `test.json` is
 * damaged, or if this installation lacks a part or a package that it needs.
 */
export function readRepeatableRun(out: string, name: string, registry: Registry): StoredRun {
  const run = readStoredRun(findRun(out, name), { strict: true });
  const path = join(run.directory, RunFile.test);
  const { spec } = run.test;
  const { system } = partsOf(spec, registry);
  requirePackages(system, spec.workload);
  if (spec.plan !== null) checkPlan(`${path}: /spec/plan`, spec.plan, { ...spec, system });
  return run;
}

/** Says where a system of the user's own is no longer what the run had. */
export function noteChangedSource(
  output: Output,
  { test }: Pick<StoredRun, 'test'>,
  registry: Registry,
): void {
  const now = findSystem(test.spec.system, registry)?.source;
  if (now === undefined || now.sha256 === test.source?.sha256) return;
  const text = ` ${now.file} has changed since this run was recorded`;
  output.progress([span('dim', 'note  '), text]);
}

/** Prints a note if another build of Ordeal made the run. */
export function noteOtherBuild(output: Output, { test }: StoredRun): void {
  const other = otherBuildOf(test);
  if (other !== null) output.progress([span('dim', 'note  '), ` ${madeByText(other)}`]);
}

/**
 * Checks that a failed simulation still reproduces, before a search spends hundreds of runs on it.
 * Throws an `InputError` if it does not.
 */
export async function refuseChanged(
  run: StoredRun,
  registry: Registry,
  listeners: Pick<SimulateOptions, 'observer' | 'onCall'> = {},
): Promise<void> {
  if (run.results !== null && wasInterrupted(run.results)) {
    throw new InputError({
      message: `${shownPath(run.directory)} was interrupted, so it cannot be reproduced exactly`,
      hint: 'run the same seed to its end, for example by giving ordeal run a shorter --time-limit',
    });
  }
  if (run.results !== null && wasEndedByValidate(run.results)) {
    throw new InputError({
      message: `validate ended ${shownPath(run.directory)} early, so it cannot be reproduced exactly`,
      hint: 'correct the operation that never succeeded, or store a new run with ordeal run',
    });
  }
  const { comparison, outcome, changes } = await replaySimulated(run, { registry, ...listeners });
  const other = otherBuildOf(run.test);
  const path = shownPath(run.directory);
  if (other === null) {
    if (comparison.same) return;
    const cause = runsOrdinaryPrograms(run.test.spec, registry)
      ? 'its config or environment variables changed, or a program is nondeterministic'
      : 'its files were damaged or changed';
    throw new InputError({
      message: `${path} does not reproduce: event ${comparison.index} differs`,
      hint: `${changes.join('; ') || cause}; ordeal replay shows the difference`,
    });
  }
  // Another build may also check the same history differently.
  const stored = run.results && signatureOf(run.results);
  const replayed = outcome && signatureOf(outcome.results);
  if (comparison.same && stored === replayed) return;
  const difference = comparison.same
    ? `expected ${stored}, got ${replayed ?? 'no violation'}`
    : `event ${comparison.index} differs`;
  throw new InputError({
    message: `${path} does not reproduce (${difference}): ${madeByText(other)}`,
    hint: 'use the build that made it, or store a new run with ordeal replay and use that run',
  });
}

function madeByText(other: Build): string {
  return `the run was made by another build, Ordeal ${buildText(other)}; this is ${buildText(thisBuild())}`;
}
