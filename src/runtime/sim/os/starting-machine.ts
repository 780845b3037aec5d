// Adapts a simulated machine to the startup that all servers share.

import type { StartingService } from '../../lifecycle/startup.ts';
import type { TcpNetwork } from '../tcp/network.ts';
import type { Machine } from './machine.ts';

/** Health checks are commands, which cannot run here. A listening first port counts as healthy. */
export function startingMachine(machine: Machine, network: TcpNetwork): StartingService {
  const { id, described } = machine;
  return {
    id,
    after: described.after ?? [],
    isChecked: false,
    lastLines: () => machine.lastLines(),
    probeHealth: () => ({
      hasCheck: (described.processes[0]?.healthcheck ?? []).length > 0,
      async check() {
        if (machine.state().status === 'down') return { kind: 'failed', text: 'it is down' };
        const [port] = Object.values(machine.described.ports);
        const isHealthy = port === undefined || network.isListening(id, port);
        return isHealthy ? null : { kind: 'failed', text: `nothing is listening on port ${port}` };
      },
    }),
  };
}
