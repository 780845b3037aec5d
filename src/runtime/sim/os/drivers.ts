// Selects the driver that runs a server's process in the simulator.

import { assert, CapabilityError, InputError } from '../../../base/errors.ts';
import type { OpenImage } from '../../deployment/image-files.ts';
import type { ServerProcess, ServerSource } from '../../implementation.ts';
import { fileAssumptions } from '../files/assumptions.ts';
import { containerIdentity } from '../nodejs/identity.ts';
import { startNodeProcess } from '../nodejs/process.ts';
import { identifyProgram } from '../nodejs/program-hash.ts';
import { chooseFiles } from '../nodejs/recognize/choose-files.ts';
import { expireDecisions } from '../nodejs/recognize/decisions.ts';
import { type Recognized, recognize } from '../nodejs/recognize.ts';
import type { NodeCommand } from '../nodejs/types.ts';
import type { SimOptions } from '../sim-options.ts';
import { postgresqlDriver } from '../stepped/postgresql/driver.ts';
import { redisDriver } from '../stepped/redis/driver.ts';
import type { ProcessDriver } from './types.ts';

const DATABASES: readonly ProcessDriver[] = [redisDriver, postgresqlDriver];

export function createDrivers({
  inspect,
  openImage,
  onCall,
}: SimOptions): readonly ProcessDriver[] {
  const programsOf = (process: ServerProcess): Recognized => {
    const recognized = recognize(process);
    assert(recognized !== null, `${process.name} is a Node.js program in every incarnation`);
    return recognized;
  };
  let isInspected = false;
  const nodeDriver: ProcessDriver = {
    usesFiles: true,
    prepare: (process) => prepareFiles(process, openImage),
    matches: (process) => recognize(process) !== null,
    async open(_, node) {
      // The debugger has one port, so it gets the node's first Node.js process.
      const inspector = inspect?.node === node && !isInspected ? inspect : undefined;
      if (inspector !== undefined) isInspected = true;
      return {
        identify(process) {
          const { commands, origin } = programsOf(process);
          const identities = commands.map(identifyProgram);
          const main = identities.pop();
          const earlier = identities.map((one) => String(one['sha256']).slice(0, 12)).join(', ');
          return { ...main, ...(origin && { origin }), ...(earlier && { earlier }) };
        },
        steps: (process) => programsOf(process).commands.length,
        stopSignal: (process) => programsOf(process).commands[0]?.container?.stopSignal,
        start(process, context, step = 0) {
          const { commands } = programsOf(process);
          const options = step === commands.length - 1 ? { inspector } : {};
          const command = commands[step] as NodeCommand;
          const identity = containerIdentity(process, command.container, context.hostname);
          return startNodeProcess(command, context, { ...options, identity, onCall });
        },
        close: async () => undefined,
      };
    },
  };
  return [nodeDriver, ...DATABASES];
}

/** Chooses the programs' files once for all runs of a command. The runs report any refusal. */
export async function prepareAhead(
  processes: readonly ServerProcess[],
  openImage: OpenImage,
  note: (text: string) => void,
): Promise<void> {
  expireDecisions(processes);
  const notes = new Set<string>();
  for (const process of processes) {
    try {
      await prepareFiles(process, openImage, note);
      const command = recognize(process)?.commands.at(-1);
      for (const text of command ? fileAssumptions(process, command) : []) notes.add(text);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
    }
  }
  for (const text of notes) note(text);
}

async function prepareFiles(...args: Parameters<typeof chooseFiles>): Promise<void> {
  if (!DATABASES.some((driver) => driver.matches(args[0]))) await chooseFiles(...args);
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
