// Resolves the operand of `ordeal verify` to a reproduction for the current code and config.

import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { isFile } from '../../base/node-package.ts';
import { findConfig } from '../../config/find-config.ts';
import { registryFor } from '../../registry/open.ts';
import { findSystem, type Registry } from '../../registry/registry.ts';
import { shellQuote } from '../../report/repeat-command.ts';
import type { RunSpec } from '../../run/types.ts';
import { REGRESSIONS_DIRECTORY } from '../../software/own-output.ts';
import { settingsOfSpec } from '../../spec/request-of-spec.ts';
import { settingArguments } from '../../spec/settings.ts';
import { RECORDED_CONFIG } from '../../sweep/recorded-files.ts';
import { idOf } from '../../verdict/outcome.ts';
import { currentReproduction, type Overrides } from '../../verify/current-spec.ts';
import { inRegression, readRegression } from '../../verify/regression-file.ts';
import { reproductionOf } from '../../verify/reproduction.ts';
import type { Regression, Reproduction } from '../../verify/types.ts';
import { NO_BUG, type VerifyOptions } from '../options/verify.ts';
import { chooseFinding } from '../run/choose-finding.ts';
import { registryForRun } from '../run/repeatable-run.ts';
import { requestOf } from '../run/request.ts';
import { shownPath } from '../shown-path.ts';

export interface Subject {
  /** The directory of the failing run, or the file of the regression test. */
  readonly path: string;
  /** Set if the run is from a sweep, which has measured its rate. */
  readonly sweep?: string;
  /** The content of the regression test. */
  readonly regression?: Regression;
  readonly registry: Registry;
  readonly reproduction: Reproduction;
  /** See `RepeatOptions`. */
  readonly original?: RunSpec;
  readonly overrides: Overrides;
  /** Before the overrides, and before its plan was adapted to the current cluster. */
  readonly storedSpec: RunSpec;
  /** The other findings of the run or sweep. */
  readonly otherIds: readonly string[];
}

export function readSubject(name: string, options: VerifyOptions): Promise<Subject> {
  if (isFile(name) || name.endsWith('.json')) return ofFile(name, options);
  const config = options.config ?? findConfig(process.cwd())?.path ?? '.';
  const saved = [dirname(config), '.']
    .map((folder) => resolve(folder, REGRESSIONS_DIRECTORY, `${name}.json`))
    .find(isFile);
  return saved === undefined ? ofRun(name, options) : ofFile(shownPath(saved), options);
}

async function ofFile(path: string, options: VerifyOptions): Promise<Subject> {
  const regression = readRegression(path);
  const { finding, spec: stored } = regression;
  if (options.id !== null && ![finding.id, finding.signature].includes(options.id))
    throw new UsageError({ message: `--id: ${path} tests ${idOf(finding)}, got ${options.id}` });
  const registry = await registryFor([stored.system], options.config);
  const { config } = regression;
  if (
    options.config === null &&
    config !== undefined &&
    config !== basename(registry.config?.path ?? '')
  )
    throw otherConfig(path, config);
  const overrides = overridesOf(stored, options);
  // The file alone first, so that it is not blamed for a mistake in a flag.
  const { options: plain } = inRegression(path, () =>
    currentReproduction(regression, registry, {}),
  ).spec;
  const reproduction = currentReproduction(regression, registry, overrides);
  const storedSpec = { ...stored, options: plain };
  return { path, regression, registry, reproduction, overrides, storedSpec, otherIds: [] };
}

async function ofRun(name: string, options: VerifyOptions): Promise<Subject> {
  const { out, id, config } = options;
  const registryOf = (directory: string): Promise<Registry> => {
    const recorded = join(dirname(directory), RECORDED_CONFIG);
    return registryForRun(out, directory, config ?? (existsSync(recorded) ? recorded : null));
  };
  const stored = await chooseFinding({ out, name, id, registryOf });
  const { run, registry, otherIds } = stored;
  const { source, spec } = run.test;
  const loaded = findSystem(spec.system, registry)?.source;
  if (config === null && source && source.sha256 !== loaded?.sha256) {
    const isSame =
      source.file === loaded?.file &&
      (source.config === undefined || source.file === RECORDED_CONFIG);
    if (!isSame) throw otherConfig(name, source.config ?? source.file);
  }
  const written = reproductionOf(stored);
  const overrides = overridesOf(written.spec, options);
  return {
    ...{ path: shownPath(run.directory), registry, overrides, otherIds },
    ...(stored.violation && { sweep: shownPath(dirname(run.directory)) }),
    storedSpec: written.spec,
    reproduction: currentReproduction(written, registry, overrides),
    ...(written.spec.runtime === 'sim' && {
      original: currentReproduction({ ...written, spec }, registry, overrides).spec,
    }),
  };
}

/** A bundled system, or one of another config, may have the same name without ever having had the bug. */
function otherConfig(name: string, config: string): UsageError {
  return new UsageError({
    message: `${name} was made with ${config}, which is not the config of this directory`,
    hint: `name the config to verify, as in --config ${shellQuote(config)}`,
  });
}

function overridesOf(stored: RunSpec, flags: VerifyOptions): Overrides {
  const { option, image, binary, bug } = flags;
  const runtime = ['auto', stored.runtime].includes(flags.runtime) ? undefined : flags.runtime;
  const isLocal = (name: string): name is 'docker' | 'process' =>
    name === 'docker' || name === 'process';
  if (runtime !== undefined && !(isLocal(runtime) && isLocal(stored.runtime))) {
    throw new UsageError({
      message: `--runtime: a finding on ${stored.runtime} cannot be verified on ${runtime}`,
      hint: 'omit --runtime; only docker and process can replace each other',
    });
  }
  return {
    runtime,
    image: image ?? undefined,
    binary: binary ?? undefined,
    options: requestOf(stored.system, { option }).options,
    bugs: bug.length === 0 ? undefined : bug.filter((name) => name !== NO_BUG),
  };
}

/** The stored settings that select the software, and that could therefore hide a fix. */
export function keptFlags({ reproduction, overrides }: Subject): string {
  const { image, binary, bugs, options = {} } = settingsOfSpec(reproduction.spec);
  const kept = Object.entries(options).filter(([name]) => overrides.options?.[name] === undefined);
  const words = settingArguments({
    ...((overrides.image ?? overrides.binary) === undefined && { image, binary }),
    ...(overrides.bugs === undefined && { bugs }),
    options: Object.fromEntries(kept),
  });
  return words.map(shellQuote).join(' ');
}

export function overrideArguments({ overrides }: Subject): readonly string[] {
  const { bugs } = overrides;
  return settingArguments({ ...overrides, bugs: bugs?.length === 0 ? [NO_BUG] : bugs });
}
