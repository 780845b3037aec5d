// Adds a system's stubs to its cluster. They are helpers, so no fault can erase their records.

import { readFileSync } from 'node:fs';
import { builtFile } from '../../base/built-files.ts';
import { DEFINITION_VARIABLE, portsOf } from '../../clients/stubs/protocol.ts';
import type {
  Dependency,
  ServerNode,
  ServerPlace,
  ServerProcess,
} from '../../runtime/implementation.ts';
import { usualNodes } from '../../system/node-names.ts';
import { problemsOf } from '../changes/check-changes.ts';
import type { SystemDefinition } from '../definition.ts';
import type { OwnNodes } from '../own.ts';
import type { FoundFile } from '../place-in.ts';
import { checkStubs } from './check-stubs.ts';
import type { StubDefinition } from './definition.ts';

/** Throws an `InputError` that names the line. */
export function withStubs(file: FoundFile, definition: SystemDefinition, own: OwnNodes): OwnNodes {
  const { stubs: declared = {} } = definition;
  const stubs = new Map(Object.entries(declared));
  if (stubs.size === 0) return own;
  const { implementation, hostNames = usualNodes(own.nodes) } = own;
  const problem = problemsOf(file, definition.name);
  if (implementation.kind !== 'server') {
    const hint = 'stubs need servers, such as Compose services or a Node.js program';
    throw problem(['stubs'], 'these nodes cannot send HTTP requests', hint);
  }
  checkStubs(declared, hostNames, problem);
  const started = [...stubs.keys()].map((on): Dependency => ({ on, until: 'healthy' }));
  return {
    ...own,
    implementation: {
      ...implementation,
      helpers: [...stubs.keys(), ...(implementation.helpers ?? [])],
      stubs: [...stubs].map(([id, { host = id }]) => ({ id, host })),
      node(place) {
        const stub = stubs.get(place.id);
        if (stub !== undefined) return describeStub(stub, place);
        const node = implementation.node(place);
        return { ...node, after: [...started, ...(node.after ?? [])] };
      },
    },
    shapeOf(id, nodes, options) {
      const stub = stubs.get(id);
      if (stub === undefined) return own.shapeOf(id, nodes, options);
      return { ports: Object.keys(portsOf(stub)), sidecars: [] };
    },
  };
}

function describeStub(stub: StubDefinition, place: ServerPlace): ServerNode {
  const ports = portsOf(stub);
  const main: ServerProcess = {
    name: 'main',
    env: { [DEFINITION_VARIABLE]: JSON.stringify(stub) },
    stop: { signal: 'SIGKILL', graceMs: 0 },
    healthcheck: ['node', '-e', `net.connect(${ports.http}, '127.0.0.1', process.exit)`],
    ...programFor(place),
  };
  return { processes: [main], ports, aliases: [stub.host ?? place.id] };
}

/** The program is copied, because a remote engine or another user cannot read Ordeal's files. */
function programFor(
  place: ServerPlace,
): Pick<ServerProcess, 'sources' | 'args' | 'files' | 'container'> {
  const file = builtFile('stub.mjs');
  const sources = [{ kind: 'node', file }] as const;
  if (place.runtime === 'sim') return { sources, args: [], files: {} };
  const path = `${place.runtime === 'process' ? place.data('program') : ''}/stub.mjs`;
  const copied = { args: [path], files: { [path]: readFileSync(file, 'utf8') } };
  if (place.runtime === 'process') {
    return { ...copied, sources: [{ kind: 'command', path: process.execPath }] };
  }
  const plain = { mounts: [], capAdd: [], capDrop: [], ulimits: [], tmpfs: {} };
  return { ...copied, sources, container: { ...plain, entrypoint: ['node'] } };
}
