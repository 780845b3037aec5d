// `--image` and `--binary`: a system whose nodes run another build of their program.

import { basename, delimiter, dirname, resolve } from 'node:path';
import { UsageError } from '../base/errors.ts';
import type {
  GivenProgram,
  ServerNode,
  ServerProcess,
  ServerSource,
} from '../runtime/implementation.ts';
import type { System } from '../system/system.ts';

/** Throws a `UsageError` where the nodes of the system are no servers. */
export function withProgram(system: System, given: GivenProgram | undefined): System {
  if (given === undefined) return system;
  const { implementation } = system;
  if (implementation.kind === 'speaker' && given.kind === 'command') {
    return { ...system, implementation: { ...implementation, program: given.path } };
  }
  if (implementation.kind !== 'server') {
    const flag = given.kind === 'image' ? '--image' : '--binary';
    throw new UsageError({
      message: `${flag} means nothing for ${system.name}, whose nodes come with Ordeal`,
      hint: 'it is for databases: ordeal list systems',
    });
  }
  return {
    ...system,
    implementation: {
      ...implementation,
      node: (place) => replaced(implementation.node(place), given),
    },
  };
}

/** Sidecars that run the same program get the same. */
function replaced(node: ServerNode, given: GivenProgram): ServerNode {
  const sources = JSON.stringify(node.processes[0]?.sources);
  const processes = node.processes.map((process) =>
    JSON.stringify(process.sources) === sources ? withSource(process, given) : process,
  );
  return { ...node, processes };
}

function withSource(process: ServerProcess, given: GivenProgram): ServerProcess {
  const program = process.sources.flatMap((source) => programIn(source) ?? [])[0];
  if (given.kind === 'image') {
    return { ...process, sources: [{ ...given, ...(program === undefined ? {} : { program }) }] };
  }
  const path = resolve(given.path);
  if (program !== 'sh') return { ...process, sources: [{ kind: 'command', path }] };
  // What a shell starts is found by its name.
  const usual = process.env['PATH'] ?? '/usr/local/bin:/usr/bin:/bin';
  const env = { ...process.env, PATH: `${dirname(path)}${delimiter}${usual}` };
  return { ...process, env, sources: process.sources.filter(({ kind }) => kind === 'command') };
}

/** The name under which another image has it too. */
function programIn(source: ServerSource): string | undefined {
  if (source.kind === 'debian' || source.kind === 'image') {
    return source.program && basename(source.program);
  }
  return source.kind === 'command' ? basename(source.path) : undefined;
}
