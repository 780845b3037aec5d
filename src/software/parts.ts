// Lists the parts of the software that one setup runs: its config, programs, images and environment.

import { resolve } from 'node:path';
import { isFile } from '../base/node-package.ts';
import { deploymentFor, type NodeRequest, nodeKindOf } from '../registry/node-kind.ts';
import { projectFolder, type Registry } from '../registry/registry.ts';
import { findCommand } from '../runtime/host/host-tools.ts';
import { identifyProgram } from '../runtime/sim/nodejs/program-hash.ts';
import type { ProgramInputs } from '../runtime/sim/os/program-inputs.ts';
import type { Runtime } from '../runtime/types.ts';
import type { System } from '../system/system.ts';
import { clientVariables } from './client-variables.ts';
import { deployInputs } from './deploy-inputs.ts';
import type { SoftwareFiles } from './files.ts';
import { databaseBinary, imagesOf, inputsOf, maelstromInputs } from './inputs.ts';

/** The settings that decide what the nodes of a run execute. */
export interface Setup extends NodeRequest {
  readonly system: System;
  readonly runtime: Pick<Runtime, 'name' | 'images'>;
}

export interface Part {
  readonly name: string;
  readonly isEnvironment?: boolean;
  /** Returns or resolves to JSON that may contain secrets. Adds the part's paths to the files. */
  readonly read: () => unknown;
}

/** False for a bundled system without a config, which changes only with Ordeal's version. */
export function hasSoftware({ system }: Setup, { config }: Registry): boolean {
  return config !== null || system.source !== undefined || nodeKindOf(system).kind !== 'program';
}

export function* partsOf(setup: Setup, registry: Registry, files: SoftwareFiles): Generator<Part> {
  yield* configParts(setup.system, registry, files);
  if (setup.runtime.name !== 'docker')
    yield { name: 'the Node.js version', isEnvironment: true, read: () => process.version };
  yield* serviceParts(setup, files);
}

function* configParts(system: System, registry: Registry, files: SoftwareFiles): Generator<Part> {
  const project = projectFolder(registry);
  const { clientProgram, module } = system.origin?.() ?? {};
  const variables = (system.variables?.() ?? []).map(({ name, value }) => [name, value]);
  const definition = system.source?.sha256;
  const isSuite = module !== undefined && 'suite' in module;
  const file = isSuite ? undefined : registry.config?.path;
  const isReadable = file !== undefined && isFile(file);
  if (file !== undefined) files.add(project);
  yield { name: "the config's variables", read: () => variables };
  yield {
    name: isSuite ? `the suite ${module.suite}` : 'the config or its imports',
    isEnvironment: isSuite,
    read: () => [definition, isReadable && identifyProgram({ file })],
  };
  for (const name of isReadable ? clientVariables(file, project) : [])
    yield { name: `the variable ${name}`, isEnvironment: true, read: () => process.env[name] };
  if (clientProgram === undefined) return;
  const path = findCommand(
    clientProgram.includes('/') ? resolve(project, clientProgram) : clientProgram,
  );
  yield { name: 'the client program', read: () => path && files.add(path) };
}

function* serviceParts(setup: Setup, files: SoftwareFiles): Generator<Part> {
  const { system, runtime, options } = setup;
  const add = ({ settings, paths }: ProgramInputs): unknown => [
    settings,
    paths.map((path) => files.add(path)),
  ];
  const kind = nodeKindOf(system, setup);
  if (kind.kind === 'speaker')
    yield { name: 'the program', read: () => maelstromInputs(kind, options).map(add) };
  const attachment = kind.kind === 'server' ? kind.attachment : undefined;
  if (attachment?.kind === 'deployment')
    yield {
      name: 'the deploy command or its variables',
      read: () => add(deployInputs(attachment)),
    };
  const deployment = deploymentFor(system, { ...setup, runtime: runtime.name });
  if (deployment === null) return;
  const { stubs = [], jobs, restartPolicies } = deployment.services;
  yield { name: 'the list of services', read: () => [deployment.members, jobs, restartPolicies] };
  for (const node of deployment.all()) {
    const { id, processes } = node;
    // A stub is Ordeal's own program.
    if (stubs.some((stub) => stub.id === id)) continue;
    yield {
      name: `the program or settings of ${id}`,
      read: () => [node, processes.map((process) => add(inputsOf(process, runtime)))],
    };
    for (const process of processes) {
      // Ordeal copies the other mounts with the permissions of the user.
      files.markMounted(process.container?.mounts?.flatMap(({ path }) => path ?? []) ?? []);
      if (runtime.name === 'docker')
        yield { name: `the image of ${id}`, read: () => imagesOf(process, runtime) };
      const binary = runtime.name === 'sim' ? databaseBinary(process, id) : null;
      if (binary !== null) files.add(binary, 'dependencies');
    }
  }
}
