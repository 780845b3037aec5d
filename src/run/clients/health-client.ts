// The client of a workload that needs none: it asks the nodes how they are, as the run does anyway.

import type { NodeId } from '../../node/types.ts';
import type { Client, Completion, System } from '../../system/system.ts';
import type { Monitor } from '../monitor.ts';

export interface HealthClientParts {
  readonly monitor: Pick<Monitor, 'poll'>;
  readonly system: Pick<System, 'isReady'>;
  /** Told of every node that is asked. */
  readonly asks: (node: NodeId) => void;
  readonly nodes: readonly NodeId[];
}

/** Every operation is `ok` where each node answers and the system serves. */
export function healthClient({ monitor, system, asks, nodes }: HealthClientParts): Client {
  return {
    async invoke(): Promise<Completion> {
      for (const node of nodes) asks(node);
      const statuses = await monitor.poll();
      const silent = nodes.filter((node) => (statuses.get(node) ?? null) === null);
      if (silent.length > 0) return unwell(`no answer from ${silent.join(', ')}`);
      return system.isReady(statuses)
        ? { type: 'ok' }
        : unwell('all answer, but it does not serve');
    },
    close: () => undefined,
  };
}

function unwell(text: string): Completion {
  return { type: 'fail', error: { code: 'unwell', text } };
}
