// Runs a user's config file, and makes a registry of what it defines and what comes with Ordeal.

import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { InputError, messageOf } from '../base/errors.ts';
import { preferPackagesOf } from '../base/packages.ts';
import type { ClientMaker } from '../clients/client-maker.ts';
import { bundled, type Registry } from '../registry/registry.ts';
import { loadSuite, suiteNames } from '../registry/suites.ts';
import type { SystemOrigin } from '../system/origin.ts';
import type { System } from '../system/system.ts';
import { checkConfig, checkNode, workloadsIn } from './check-config.ts';
import { checkReferences } from './check-references.ts';
import type { SystemDefinition } from './definition.ts';
import { type ConfigUse, configArgument, isYaml, yamlPaths } from './find-config.ts';
import { Guard } from './guards/guard.ts';
import { guardSystem } from './guards/guard-system.ts';
import { compiledModules, importFile } from './import-file.ts';
import { type FoundFile, firstPlaceIn, readConfigText, shownFile } from './place-in.ts';
import { systemIn } from './system-in.ts';
import { readDefinitions } from './typescript/read-definitions.ts';
import { readYamlConfig } from './yaml/read-config.ts';

/** What comes with Ordeal, with the databases of these names too. */
export async function withSuites(names: readonly string[]): Promise<Registry> {
  const loaded = await Promise.all(
    names.map(async (suite) => ({ suite, ...(await loadSuite(suite)) })),
  );
  const workloads = new Map(bundled.workloads);
  for (const workload of loaded.flatMap(({ config }) => config.workloads ?? []))
    workloads.set(workload.name, workload);
  const suites = new Map(
    loaded.flatMap(({ suite, url, config }) => {
      const path = fileURLToPath(url);
      const file = { path, text: readConfigText(path) };
      // The tests check these definitions, which keeps the checks out of every start.
      const systems = config.systems.map((each) =>
        withOrigin(systemIn(file, each, workloads, null), each, { suite }),
      );
      return systems.map((system) => [system.name, withOptIn(system, config.workloads)]);
    }),
  );
  return { ...bundled, systems: new Map([...bundled.systems, ...suites]), workloads, suites };
}

/** A campaign that lists no workloads must keep its cells when a suite gains a workload. */
function withOptIn(system: System, optInWorkloads: System['optInWorkloads']): System {
  if (optInWorkloads === undefined) return system;
  const names = optInWorkloads.map(({ name }) => name);
  const workloads = system.workloads.filter((name) => !names.includes(name));
  return { ...system, workloads, optInWorkloads };
}

/**
 * Adds what a config file defines to what comes with Ordeal. Rejects with an `InputError` that
 * names file and line.
 */
export async function loadConfig(
  path: string,
  known = bundled,
  use: ConfigUse = {},
): Promise<Registry> {
  preferPackagesOf(isYaml(path) ? (yamlPaths(path)[0] ?? path) : path);
  if (isYaml(path)) return loadYaml(path, known, use);
  const file = { path, text: readConfigText(path) };
  const exported = await importFile(path).catch((error: unknown) => {
    const place = firstPlaceIn(path, error) ?? shownFile(path);
    const [reason = ''] = messageOf(error).split(path);
    const hint =
      'the config file must load as a Node.js module, so that ordeal run can read its exports';
    throw new InputError({ message: `${place}: ${reason.trim()}`, hint, cause: error });
  });
  const module = { ...file, overrides: [], compiled: compiledModules() };
  const config = exported['default'];
  return registryOf(config, file, await withClientWorkloads(config, known), module);
}

/** `paths` is one file, or several Compose files to merge: `compose.yaml,compose.test.yaml`. */
async function loadYaml(paths: string, known: Registry, use: ConfigUse): Promise<Registry> {
  const [path = paths, ...overrides] = yamlPaths(paths);
  const text = readConfigText(path);
  const { folder, ...definitions } = readYamlConfig({ path, text }, overrides, use);
  const project = folder === undefined ? {} : { folder };
  const file = { path, text, ...project };
  const module = { ...file, overrides, compiled: new Map() };
  const registry = registryOf(
    definitions,
    file,
    await withClientWorkloads(definitions, known),
    module,
  );
  // Worker threads open the registry again from this path, so it names all files.
  const config = registry.config && {
    ...registry.config,
    ...project,
    path: [path, ...overrides].join(','),
  };
  return { ...registry, config };
}

/** A system with a ready client may list a workload that only the client's suite defines. */
async function withClientWorkloads(unchecked: unknown, known: Registry): Promise<Registry> {
  const workloads = new Map(known.workloads);
  for (const system of [Object(unchecked).systems].flat()) {
    const { client, workloads: listed = [] } = Object(system);
    const isKnown = [listed].flat().every((name) => workloads.has(name));
    if (isKnown || !suiteNames.includes(client?.database)) continue;
    const { config } = await loadSuite(client.database);
    for (const workload of config.workloads ?? []) workloads.set(workload.name, workload);
  }
  return { ...known, workloads };
}

/**
 * What is known, and what a config adds to it. `file` is where it stands. Throws an `InputError`
 * where it holds a mistake. Without `module`, its servers cannot be simulated.
 */
export function registryOf(
  config: unknown,
  file: FoundFile,
  known = bundled,
  module?: SystemOrigin['module'],
): Registry {
  const workloads = new Map([...known.workloads, ...workloadsIn(file, config)]);
  const sha256 = createHash('sha256').update(file.text).digest('hex');
  const argument =
    module && 'overrides' in module ? configArgument([file.path, ...module.overrides]) : null;
  const source = {
    file: basename(file.path),
    sha256,
    ...(argument !== null && { config: argument }),
  };
  const checked = checkConfig(file, config, workloads);
  const read = isYaml(file.path) ? { systems: checked } : readDefinitions(file, checked, checkNode);
  for (const [name, workload] of workloadsIn(file, read)) workloads.set(name, workload);
  const own = read.systems.map((definition) => {
    const guarded = guardSystem(definition, new Guard(file, [definition.name]));
    const system = systemIn(file, guarded, workloads, source, checkNode);
    checkReferences(file, system, definition.disks?.onlyCopies);
    return withOrigin(system, definition, module);
  });
  const systems = new Map(own.map((system) => [system.name, system]));
  for (const [name, system] of known.systems) if (!systems.has(name)) systems.set(name, system);
  return { ...known, systems, workloads, config: { path: file.path, sha256 } };
}

function withOrigin(
  system: System,
  { name, status, client, http }: SystemDefinition,
  module: SystemOrigin['module'] | undefined,
): System {
  if (module === undefined || system.implementation.kind !== 'server') return system;
  const origin: SystemOrigin = {
    name,
    module,
    env: { ...process.env },
    cwd: process.cwd(),
    hasStatus: status !== undefined || system.reportsRoles === true,
    usesTls:
      [http].flat().some((each) => each?.tls) || (client as ClientMaker | undefined)?.usesTls,
    clientProgram: (client as ClientMaker | undefined)?.program,
  };
  return { ...system, origin: () => origin };
}
