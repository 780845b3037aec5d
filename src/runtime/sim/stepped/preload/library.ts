// Builds the library that is preloaded into simulated databases.

import { fileURLToPath } from 'node:url';
import { argumentsOf, type CBuild, installBuild } from '../../../host/compile-c.ts';
import { SOCKET_OPTION } from '../socket-options.ts';

const FLAGS = [
  '-shared',
  '-fPIC',
  '-O1',
  '-Wall',
  '-Wextra',
  '-fno-delete-null-pointer-checks',
  '-pthread',
];

type Macros = Readonly<Record<string, number | string>>;

/** The part of the library that is specific to one server. */
export interface Preload {
  /** The name of a C file in this directory. */
  readonly file: string;
  /** The constants that it shares with the simulator. */
  readonly macros: Macros;
}

/** For example, `FRAME_IDLE` for the member `idle`. */
export function macrosOf(prefix: string, members: Macros): Macros {
  return Object.fromEntries(
    Object.entries(members).map(([name, value]) => [`${prefix}_${name.toUpperCase()}`, value]),
  );
}

export function compilerArguments(library: string, preload?: Preload): readonly string[] {
  return argumentsOf(buildOf(preload), library);
}

/** Puts the library into a directory with a unique name, and returns its path. */
export function installLibrary(directory: string, preload?: Preload): Promise<string> {
  return installBuild(buildOf(preload), directory);
}

function buildOf(preload: Preload | undefined): CBuild {
  const macros = Object.entries({ ...macrosOf('OPTION', SOCKET_OPTION), ...preload?.macros });
  return {
    name: 'shim.so',
    flags: [...FLAGS, ...macros.map(([name, value]) => `-D${name}=${JSON.stringify(value)}`)],
    sources: ['shim.h', 'shim.c', ...(preload === undefined ? [] : [preload.file])].map(pathOf),
    libraries: ['-ldl'],
    feature: 'a simulated database',
    description: 'the clock library for simulated databases',
    hint: 'install a C compiler (Debian: apt-get install gcc libc6-dev), or use --runtime process or docker',
  };
}

/** The build copies the C files into `dist`, so they are beside this module there too. */
function pathOf(name: string): string {
  return fileURLToPath(new URL(name, import.meta.url));
}
