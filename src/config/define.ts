// The functions with which a config file is written. They only tie types together, so that it does
// not matter which copy of them the file has loaded.

import type { Checker } from '../../checkers/checker.ts';
import type { Workload } from '../../workloads/workload.ts';
import type { CreateProgram } from '../node/types.ts';
import type { ServerSource as Source } from '../runtime/implementation.ts';
import type {
  ComposeDefinition,
  Config,
  NemesisDefinition,
  ProgramDefinition,
  SystemDefinition,
  WorkloadName,
} from './definition.ts';
import type { ApplicationDefinition, SystemConfig } from './system-config.ts';

/**
 * A Docker image, either local or pulled. Runs `program`, or the image's entry point by default.
 */
export function image(name: string, program?: string): Source {
  return { kind: 'image', name, ...(program === undefined ? {} : { program }) };
}

/** A Docker image built from this Dockerfile, with its directory as the build context. */
export function build(dockerfile: string): Source {
  return { kind: 'build', dockerfile };
}

/**
 * An image assembled from Debian 12 packages and their dependencies. It needs no `apt` on this
 * machine. `program` is the absolute path of its entry point.
 */
export function debian(packages: string | readonly string[], program: string): Source {
  return { kind: 'debian', packages: [packages].flat(), program };
}

/**
 * Uses services of a Compose file as nodes: the named services, or by default those with several
 * instances. Multiple files are merged in order. `file` may also be the content of a Compose file.
 */
export function compose(
  file: ComposeDefinition['compose'],
  services?: readonly string[],
): ComposeDefinition {
  return { compose: file, ...(services === undefined ? {} : { services }) };
}

/** A program on this machine: a path, or a name that is looked up in PATH. */
export function command(path: string): Source {
  return { kind: 'command', path };
}

/**
 * An ordinary Node.js program, which runs in Docker, as a process, or in the simulator. `file` is
 * its main module, relative to the config file. It starts in the directory of its `package.json`.
 */
export function nodeProgram(file: string): Source {
  return { kind: 'node', file };
}

/** Defines a system under test, with type checking for its workloads and client. */
export function defineSystem<const W extends WorkloadName>(
  system: SystemConfig<W>,
): SystemDefinition<W> & ApplicationDefinition {
  // Hooks that are data become functions when the definition is loaded.
  return system as SystemDefinition<W>;
}

/** Defines a custom workload: the operations that clients perform, and their checkers. */
export function defineWorkload(workload: Workload): Workload {
  return workload;
}

/** Defines a custom checker for use in a workload: a pure function from a history to a result. */
export function defineChecker(checker: Checker): Checker {
  return checker;
}

/** Defines a custom fault. */
export function defineNemesis(nemesis: NemesisDefinition): NemesisDefinition {
  return nemesis;
}

/** Defines a custom hosted node. Pass `import.meta.url` as `module`. */
export function defineProgram(module: string, create: CreateProgram): ProgramDefinition {
  return { module, create };
}

/** Defines the default export of a config file, with type checking. */
export function defineConfig(config: Config): Config {
  return config;
}
