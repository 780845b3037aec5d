// Starts the simulated process in which a system's clients and hooks run. No fault targets it.

import { HarnessError } from '../../../base/errors.ts';
import { HOST_LAYOUT } from '../files/layout.ts';
import { startNodeProcess } from '../nodejs/process.ts';
import type { NodeCommand, NodeOptions, NodeProcess } from '../nodejs/types.ts';
import { stuckError } from './incidents.ts';
import type { MachineParts } from './machine.ts';
import { ProcessLog } from './process-log.ts';
import { RunningProcess } from './running-process.ts';

/** Its name in logs and messages. */
export const CLIENTS = 'clients';

export function startClientProcess(
  command: NodeCommand,
  options: NodeOptions,
  { world, random, network, disks, refusals, fail }: MachineParts,
): RunningProcess<NodeProcess> {
  const log = new ProcessLog(CLIENTS, { ...world, onOutput: undefined }, false);
  return new RunningProcess(
    {
      scheduler: world.scheduler,
      node: CLIENTS,
      hostname: CLIENTS,
      random: random.fork('client process'),
      tcp: network.clientStack(),
      files: disks.open(CLIENTS, HOST_LAYOUT),
      wallMs: () => world.profile.epochMs + world.scheduler.now / 1e6,
      output: log.output,
      refused: (refusal) => refusals.add(CLIENTS, refusal),
      exited: (reason) =>
        fail(
          new HarnessError({ message: `the client process ended: ${log.describeExit(reason)}` }),
        ),
      stuck: (reason) => fail(stuckError('the client process', reason)),
    },
    (context) => startNodeProcess(command, context, { ...options, isClient: true }),
  );
}
