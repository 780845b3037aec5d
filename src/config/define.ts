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

/**
 * An image that the Docker engine has, or can pull. It starts `program`, or what is its own entry
 * point.
 */
export function image(name: string, program?: string): Source {
  return { kind: 'image', name, ...(program === undefined ? {} : { program }) };
}

/** An image that the Docker engine builds of this Dockerfile and its folder. */
export function build(dockerfile: string): Source {
  return { kind: 'build', dockerfile };
}

/**
 * An image that is made of Debian's packages, and of all that they need, by this machine's `apt`
 * and without a registry. `program`, an absolute path, is its entry point.
 */
export function debian(packages: string | readonly string[], program: string): Source {
  return { kind: 'debian', packages: [packages].flat(), program };
}

/**
 * The nodes are services of this Compose file: those that are named, or else those of which there
 * are several. A list of files is merged in its order.
 */
export function compose(
  file: string | readonly string[],
  services?: readonly string[],
): ComposeDefinition {
  return { compose: file, ...(services === undefined ? {} : { services }) };
}

/** A program on this machine: a path, or a name that is looked up in PATH. */
export function command(path: string): Source {
  return { kind: 'command', path };
}

/** Gives a system its types. */
export function defineSystem<const W extends WorkloadName>(
  system: SystemDefinition<W>,
): SystemDefinition<W> {
  return system;
}

/**
 * What clients ask for, and the checkers that judge the answers.
 *
 * @experimental
 */
export function defineWorkload(workload: Workload): Workload {
  return workload;
}

/**
 * A pure function from a history to a result; used by workloads.
 *
 * @experimental
 */
export function defineChecker(checker: Checker): Checker {
  return checker;
}

/**
 * A fault of your own.
 *
 * @experimental
 */
export function defineNemesis(nemesis: NemesisDefinition): NemesisDefinition {
  return nemesis;
}

/** A node program of your own. */
export function defineProgram(module: string, create: CreateProgram): ProgramDefinition {
  return { module, create };
}

/** Gives a config file its types. */
export function defineConfig(config: Config): Config {
  return config;
}
