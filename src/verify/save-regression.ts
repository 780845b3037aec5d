// Writes a reproduction as a regression test. The file describes the test, and not the software.

import { existsSync, mkdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { canonicalJson, type Json } from '../base/json.ts';
import { namesCredential } from '../base/secrets/credential-name.ts';
import { shortHash } from '../base/short-hash.ts';
import type { Registry } from '../registry/registry.ts';
import { partsOf } from '../run/parts.ts';
import { writeWholeFile } from '../run/stored/stored-run.ts';
import type { RunSpec } from '../run/types.ts';
import { secretVariables } from '../system/variables.ts';
import { idOf } from '../verdict/outcome.ts';
import { isFailedShrink, TRIALS_MIN } from './confidence.ts';
import { regressionsDirectory } from './find-regressions.ts';
import { REGRESSION_FORMAT, readRegression } from './regression-file.ts';
import type { Regression, Reproduction } from './types.ts';

/** The id of a crash contains its error message. */
const SLUG_LENGTH_MAX = 60;
/** An absolute path, or a URL with a password. */
const PRIVATE_VALUE = /(^|[\s=,"'])~?\/[^/\s]|:\/\/[^\s/@]*@/;

export interface SavedRegression {
  readonly path: string;
  /** The options that were left out because they may hold a secret or a path of this machine. */
  readonly omitted: readonly string[];
}

/**
 * The same finding, plan and settings always get the same file, which keeps the user's edits.
 * `fixes` names the options whose change has removed the finding.
 */
export function saveRegression(
  reproduction: Reproduction,
  registry: Registry,
  fixes: readonly string[] = [],
): SavedRegression {
  const { finding, premises, measurements, groups } = reproduction;
  const { spec, omitted } = portableSpec(reproduction.spec, registry);
  const path = join(regressionsDirectory(registry), `${nameOf({ ...reproduction, spec })}.json`);
  const config = registry.config && { config: basename(registry.config.path) };
  const earlier = existsSync(path) ? readRegression(path) : undefined;
  const test = earlier ?? {
    finding,
    trials: TRIALS_MIN,
    ...config,
    premises,
    measurements,
    ...(groups && { groups }),
    spec,
  };
  // Another run with the same plan has another seed, and discards nothing.
  const kept = test.measurements.filter(
    (each) => test.spec.seed !== spec.seed || !isFailedShrink(each),
  );
  mkdirSync(dirname(path), { recursive: true });
  writeRegression(path, {
    ...test,
    ...(measurements.length >= kept.length && { measurements }),
    spec: withoutOptions(test.spec, fixes),
  });
  return { path, omitted };
}

/** With the old value, a test would always fail. With the new one, it would pass an unfixed config. */
export function withoutOptions(spec: RunSpec, names: readonly string[]): RunSpec {
  const kept = Object.entries(spec.options).filter(([name]) => !names.includes(name));
  return { ...spec, options: Object.fromEntries(kept) };
}

export function writeRegression(path: string, regression: Omit<Regression, 'name'>): void {
  const content = { format: REGRESSION_FORMAT, ...regression, name: undefined };
  writeWholeFile(path, `${JSON.stringify(content, null, 2)}\n`);
}

function nameOf({ finding, spec }: Reproduction): string {
  const { system, runtime, seed: _seed, ...settings } = spec;
  const words = `${system}-${idOf(finding)}`.toLowerCase().slice(0, SLUG_LENGTH_MAX);
  const test: unknown = [system, idOf(finding), runtime === 'sim', settings];
  const hash = shortHash(canonicalJson(test as Json)).slice(0, 6);
  return [...(words.match(/[a-z\d]+/g) ?? []), hash].join('-');
}

function portableSpec(
  full: RunSpec,
  registry: Registry,
): Pick<SavedRegression, 'omitted'> & { readonly spec: RunSpec } {
  const { program: _program, variables: _variables, ...spec } = full;
  const { system } = partsOf(spec, registry);
  const secrets = secretVariables(system.variables?.()).flatMap(({ value }) => value || []);
  // A saved default would hide a later change of that default.
  const changed = Object.entries(spec.options).filter(
    ([name, value]) => value !== system.options?.find((each) => each.name === name)?.default,
  );
  const isPrivate = ([name, value]: readonly [string, Json]): boolean =>
    typeof value === 'string' &&
    !system.options?.some((each) => each.name === name && each.choices !== undefined) &&
    (namesCredential(name) ||
      PRIVATE_VALUE.test(value) ||
      secrets.some((secret) => value.includes(secret)));
  const options = Object.fromEntries(changed.filter((option) => !isPrivate(option)));
  return {
    spec: { ...spec, bugs: [], options },
    omitted: changed.filter(isPrivate).map(([name]) => name),
  };
}
