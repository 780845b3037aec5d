// Loads one system again, in the simulated process that runs its client and hooks. This happens in
// every run, so it skips the checks that the harness has made, and loads no other system.

import { fileURLToPath } from 'node:url';
import type { Workload } from '../../workloads/workload.ts';
import { InputError } from '../base/errors.ts';
import { preferPackagesOf } from '../base/packages.ts';
import { loadSuite } from '../registry/suites.ts';
import type { SystemOrigin } from '../system/origin.ts';
import type { System } from '../system/system.ts';
import type { Config } from './definition.ts';
import { isYaml } from './find-config.ts';
import { Guard } from './guards/guard.ts';
import { guardSystem } from './guards/guard-system.ts';
import { guardWorkload } from './guards/guard-workload.ts';
import { importFile } from './import-file.ts';
import { type FoundFile, readConfigText, shownFile } from './place-in.ts';
import { systemIn } from './system-in.ts';
import { needsReading } from './typescript/declared-fields.ts';

/** The returned system opens clients for the named workload only. */
export async function reopenSystem(
  { name, module }: SystemOrigin,
  workload: string,
): Promise<System> {
  const { file, config } = await readConfig(module, name);
  const definition = config.systems.find((each) => each.name === name);
  if (definition === undefined) {
    throw new InputError({
      message: `${shownFile(file.path)} did not define '${name}' when it was loaded again`,
      hint: 'each simulated run loads the file; its names must not depend on time or randomness',
    });
  }
  const guarded = 'suite' in module ? definition : guardSystem(definition, new Guard(file, [name]));
  const workloads = await workloadsFor(workload, config, file);
  return systemIn(file, guarded, new Map(workloads.map((each) => [each.name, each])), null);
}

async function readConfig(
  module: SystemOrigin['module'],
  name: string,
): Promise<{ readonly file: FoundFile; readonly config: Config }> {
  if ('suite' in module) {
    const { url, config } = await loadSuite(module.suite);
    const path = fileURLToPath(url);
    return { file: { path, text: readConfigText(path) }, config };
  }
  preferPackagesOf(module.path);
  if (isYaml(module.path)) {
    const { readYamlConfig } = await import('./yaml/read-config.ts');
    return { file: module, config: readYamlConfig(module, module.overrides) };
  }
  const exported = await importFile(module.path, module.compiled);
  const config = exported['default'] as Config;
  const wanted = config.systems.filter((each) => each.name === name);
  if (!wanted.some(needsReading)) return { file: module, config };
  const { readDefinitions } = await import('./typescript/read-definitions.ts');
  const { systems, workloads } = readDefinitions(module, wanted);
  return {
    file: module,
    config: { systems, workloads: [...(config.workloads ?? []), ...workloads] },
  };
}

async function workloadsFor(
  name: string,
  config: Config,
  file: FoundFile,
): Promise<readonly Workload[]> {
  const custom = config.workloads?.findLast((each) => each.name === name);
  if (custom !== undefined) return [guardWorkload(custom, new Guard(file, [name]))];
  return (await import('../../workloads/index.ts')).workloads;
}
