// What a definition asks of this machine, checked before anything is started.

import { CapabilityError, InputError } from '../../base/errors.ts';
import { checkSettings } from '../deployment/check-settings.ts';
import { type DeployedNode, type Deployment, PLANNED_ROOT } from '../deployment/deployment.ts';
import { inVersion } from '../deployment/server-versions.ts';
import { findCommand } from '../host/host-tools.ts';
import type { ServerNode, ServerProcess, ServerSource } from '../implementation.ts';

/**
 * Rejects if a node cannot run as described in some version, or if two would write to the same
 * directory. Returns the paths of the nodes' programs.
 */
export async function checkCommands(deployment: Deployment): Promise<readonly string[]> {
  const nodes = deployment.nodes.flatMap((id) => deployment.versionsOf(id));
  const programs = new Set<string>();
  for (const node of nodes) {
    await inVersion(node.launch, () => {
      for (const process of node.processes) programs.add(findProgram(process));
      checkPaths(node, nodes);
    });
  }
  checkSettings(deployment);
  return [...programs];
}

function checkPaths(node: DeployedNode, all: readonly DeployedNode[]): void {
  for (const { name, files } of node.processes) {
    const path = Object.keys(files).find((file) => !file.startsWith(`${PLANNED_ROOT}/`));
    if (path === undefined) continue;
    throw new InputError({
      message: `process ${name} would write ${path} on this machine`,
      hint: "put files under the node's data directory, using data('…')",
    });
  }
  const others = all.filter(({ id }) => id !== node.id);
  // With one node, a path that does not name it is the one that further nodes would share.
  const [shared] =
    others.length === 0
      ? dataFolders(node).filter((path) => !path.includes(node.id))
      : others.flatMap((other) => sharedFolder(node, other) ?? []);
  if (shared === undefined) return;
  throw new InputError({
    message: `all nodes would keep their data in ${shared}`,
    hint: "use data('…') instead of the path, so that each node has its own directory",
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
