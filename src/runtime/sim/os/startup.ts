// Starts simulated machines in the order of their dependencies.

import { type Clock, sleep } from '../../../base/clock.ts';
import { NodeError } from '../../../base/errors.ts';
import type { NodeId } from '../../../node/types.ts';
import type { Dependency } from '../../implementation.ts';
import type { TcpNetwork } from '../tcp/network.ts';
import type { Machine } from './machine.ts';

const POLL_MS = 20;
const DEPENDENCY_TIMEOUT_MS = 120_000;

export interface StartupParts {
  readonly clock: Clock;
  readonly network: TcpNetwork;
  /** The helpers that have exited with code 0. */
  readonly completed: ReadonlySet<NodeId>;
  /** True once a process has failed. The run reports that, so waiting is useless. */
  hasFailed(): boolean;
}

/** Health checks are commands, which cannot run here. A listening first port counts as healthy. */
export async function startInOrder(
  machines: readonly Machine[],
  { clock, network, completed, hasFailed }: StartupParts,
): Promise<void> {
  const isMet = ({ on, until }: Dependency): boolean => {
    const machine = machines.find(({ id }) => id === on);
    if (machine === undefined || completed.has(on)) return true;
    if (until === 'completed' || machine.state().status === 'down') return false;
    const [port] = Object.values(machine.described.ports);
    return until === 'started' || port === undefined || network.isListening(on, port);
  };
  const start = async (machine: Machine): Promise<void> => {
    for (const dependency of machine.described.after ?? []) {
      while (!isMet(dependency)) {
        if (hasFailed()) return;
        if (clock.now() > DEPENDENCY_TIMEOUT_MS * 1e6) {
          throw new NodeError({
            message: `${machine.id} did not start: ${dependency.on} was not ${dependency.until} after ${DEPENDENCY_TIMEOUT_MS / 1000} s`,
          });
        }
        await sleep(clock, POLL_MS);
      }
    }
    await machine.start();
  };
  await Promise.all(machines.map(start));
}
