// Selects the driver that runs a server's process in the simulator.

import { assert, CapabilityError } from '../../../base/errors.ts';
import type { ServerProcess, ServerSource } from '../../implementation.ts';
import { startNodeProcess } from '../nodejs/process.ts';
import { identifyProgram } from '../nodejs/program-hash.ts';
import { nodeCommandOf } from '../nodejs/recognize.ts';
import type { NodeCommand } from '../nodejs/types.ts';
import type { SimOptions } from '../sim-options.ts';
import { postgresqlDriver } from '../stepped/postgresql/driver.ts';
import { redisDriver } from '../stepped/redis/driver.ts';
import type { ProcessDriver } from './types.ts';

export function createDrivers({ inspect, onCall }: SimOptions): readonly ProcessDriver[] {
  const commandOf = (process: ServerProcess): NodeCommand => {
    const command = nodeCommandOf(process);
    assert(command !== null, `${process.name} is a Node.js program in every incarnation`);
    return command;
  };
  let isInspected = false;
  const nodeDriver: ProcessDriver = {
    usesFiles: true,
    matches: (process) => nodeCommandOf(process) !== null,
    async open(_, node) {
      // The debugger has one port, so it gets the node's first Node.js process.
      const inspector = inspect?.node === node && !isInspected ? inspect : undefined;
      if (inspector !== undefined) isInspected = true;
      return {
        identify: (process) => identifyProgram(commandOf(process)),
        start: (process, context) =>
          startNodeProcess(commandOf(process), context, { inspector, onCall }),
        close: async () => undefined,
      };
    },
  };
  return [nodeDriver, redisDriver, postgresqlDriver];
}

/** `unsupported` lists each process that no driver matches, with its node. */
export function cannotSimulate(
  system: string,
  unsupported: readonly (readonly [string, ServerProcess])[],
): CapabilityError {
  const nodesByProgram = new Map<string, Set<string>>();
  for (const [node, { sources, name }] of unsupported) {
    const program = sources[0] === undefined ? name : programOf(sources[0]);
    nodesByProgram.set(program, (nodesByProgram.get(program) ?? new Set()).add(node));
  }
  const list = [...nodesByProgram].map(([name, nodes]) => `${name} (${[...nodes].join(', ')})`);
  return new CapabilityError({
    message: `${system} cannot be simulated: expected Node.js programs, Redis or PostgreSQL, got ${list.join(', ')}`,
    hint: 'use --runtime docker or --runtime process',
  });
}

function programOf(source: ServerSource): string {
  if ('name' in source) return source.name;
  if ('dockerfile' in source) return source.dockerfile;
  if ('program' in source) return source.program;
  return 'path' in source ? source.path : source.kind;
}
