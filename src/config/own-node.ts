// From what a user says of a node to what a runtime is told.

import { parseByteSize } from '../base/byte-size.ts';
import type { ServerNode, ServerProcess } from '../runtime/implementation.ts';
import type { NodeDefinition, ProcessDefinition } from './definition.ts';

const GRACE_MS = 10_000;

export function describeNode({ ports, sidecars = {}, ...main }: NodeDefinition): ServerNode {
  const { peers: _, ...named } = ports;
  return {
    processes: [
      describeProcess('main', main),
      ...Object.entries(sidecars).map(([name, sidecar]) => describeProcess(name, sidecar)),
    ],
    ports: Object.fromEntries(Object.entries(named).map(([name, port]) => [name, Number(port)])),
  };
}

function describeProcess(name: string, definition: ProcessDefinition): ServerProcess {
  const { run, args = [], env = {}, files = {}, user, memory, stop } = definition;
  const memoryBytes = memory === undefined ? null : parseByteSize(memory);
  return {
    name,
    sources: [run].flat(),
    args: args.map(String),
    env: Object.fromEntries(Object.entries(env).map(([key, value]) => [key, String(value)])),
    files,
    ...(user === undefined ? {} : { user }),
    ...(memoryBytes === null ? {} : { memoryBytes }),
    stop: { signal: stop?.signal ?? 'SIGTERM', graceMs: stop?.graceMs ?? GRACE_MS },
  };
}
