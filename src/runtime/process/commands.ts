// What a definition asks of this machine, checked before anything is started.

import { join } from 'node:path';
import { CapabilityError, InputError } from '../../base/errors.ts';
import type { NodeId } from '../../node/types.ts';
import { initialNodes, possibleLaunches } from '../deployment/launch-table.ts';
import { inVersion } from '../deployment/server-versions.ts';
import { findCommand } from '../host/host-tools.ts';
import type {
  ServerImplementation,
  ServerNode,
  ServerPlace,
  ServerProcess,
  ServerSource,
} from '../implementation.ts';
import type { ClusterSpec } from '../types.ts';

/**
 * Throws where a node cannot be what is described, or where two would write to the same folder.
 * Returns one as it might be.
 */
export function checkCommands(implementation: ServerImplementation, version?: string): ServerNode {
  const nodes = ['n1', 'n2'] as const;
  const [first, second] = nodes.map((id) => exampleOf(implementation, id, nodes, { version })) as [
    ServerNode,
    ServerNode,
  ];
  for (const process of first.processes) {
    findProgram(process);
    const path = Object.keys(process.files).find((file) => !file.startsWith(`${EXAMPLE}/`));
    if (path === undefined) continue;
    throw new InputError({
      message: `process ${process.name} would write ${path} on this machine`,
      hint: "put files under the node's data directory, using data('…')",
    });
  }
  const shared = sharedFolder(first, second);
  if (shared === null) return first;
  throw new InputError({
    message: `all nodes would keep their data in ${shared}`,
    hint: "use data('…') instead of the path, so that each node has its own directory",
  });
}

/** Checks the spares and all versions, which start only later. Returns their programs' paths. */
export async function checkLaunches(
  implementation: ServerImplementation,
  spec: ClusterSpec,
): Promise<readonly string[]> {
  const { nodes, options, spares = [], versions = [] } = spec;
  for (const version of versions) {
    await inVersion({ version }, () => checkCommands(implementation, version));
  }
  const programs: string[] = [];
  for (const id of versions.length > 0 ? nodes : spares) {
    for (const launch of possibleLaunches(spec, id)) {
      const node = exampleOf(implementation, id, initialNodes(spec), { ...launch, options });
      programs.push(...(await inVersion(launch, () => node.processes.map(findProgram))));
    }
  }
  return programs;
}

const EXAMPLE = '/ordeal-example';

function exampleOf(
  implementation: ServerImplementation,
  id: NodeId,
  nodes: readonly NodeId[],
  place: Partial<ServerPlace>,
): ServerNode {
  return implementation.node({
    id,
    nodes,
    runtime: 'process',
    life: 1,
    options: {},
    host: (node) => `198.18.0.1${node.slice(1)}`,
    data: (name) => join(EXAMPLE, id, name),
    ...place,
  });
}

/** Flags that say where a program keeps its data: `--data-dir`, `-D`, `--dbpath`, `--dir` … */
const DATA_FLAG = /^-+([\w.-]*data[\w.-]*|d|dir|db-?path|store|storage[\w.-]*|wal-?dir)$/i;

/** A folder in which both keep data; null: none is known. */
export function sharedFolder(one: ServerNode, other: ServerNode): string | null {
  const others = new Set(dataFolders(other));
  return dataFolders(one).find((path) => others.has(path)) ?? null;
}

/** What follows such a flag, as a word of its own or after `=`. */
function dataFolders({ processes }: ServerNode): readonly string[] {
  return processes.flatMap(({ args }) => {
    const words = args.flatMap((word) => (word.startsWith('-') ? word.split(/=(.*)/s) : [word]));
    return words.filter(
      (word, index) => word.startsWith('/') && DATA_FLAG.test(words[index - 1] ?? ''),
    );
  });
}

/**
 * The path of the program that a process is. Throws a `CapabilityError` where it is none of this
 * machine's, an `InputError` where there is no such program.
 */
export function findProgram({ name, sources }: ServerProcess): string {
  const source = localSource(sources);
  if (source?.kind === 'node') return source.file;
  if (source?.kind !== 'command') {
    throw new CapabilityError({
      message: `process ${name} is an image, which requires Docker`,
      hint: "use --runtime docker, or add a command: run: [image('…'), command('…')]",
    });
  }
  const { path } = source;
  const found = findCommand(path);
  if (found !== null) return found;
  throw new InputError({
    message: `the program ${path} was not found on this machine`,
    hint: hintFor(path, sources),
  });
}

/** The main module, if the process runs as a `nodeProgram`. */
export function nodeProgramOf({ sources }: ServerProcess): string | null {
  const source = localSource(sources);
  return source?.kind === 'node' ? source.file : null;
}

function localSource(sources: readonly ServerSource[]): ServerSource | undefined {
  return sources.find(({ kind }) => kind === 'command' || kind === 'node');
}

function hintFor(path: string, sources: ServerProcess['sources']): string {
  const debian = sources.find(({ kind }) => kind === 'debian');
  if (debian?.kind === 'debian') return `apt-get install ${debian.packages.join(' ')}, or --binary`;
  return path.includes('/') ? 'install it, or correct the path' : 'install it, or specify its path';
}
