// The client of a workload that needs none: it asks the nodes how they are, as the run does anyway.

import type { NodeId } from '../../node/types.ts';
import type { Client, Completion, System } from '../../system/system.ts';
import type { Monitor } from '../live/monitor.ts';

export interface HealthClientParts {
  readonly monitor: Pick<Monitor, 'poll' | 'errors'>;
  readonly system: Pick<System, 'isReady'>;
  /** Told of every node that is asked. */
  readonly asks: (node: NodeId) => void;
  readonly nodes: readonly NodeId[];
  /** Whether a failed operation includes the errors of the status requests. */
  readonly showsErrors: boolean;
}

/** Every operation is `ok` where each node answers and the system serves. */
export function healthClient(parts: HealthClientParts): Client {
  const { monitor, system, asks, nodes, showsErrors } = parts;
  const describe = (node: NodeId): string =>
    showsErrors && monitor.errors.has(node) ? `${node} (${monitor.errors.get(node)})` : node;
  return {
    async invoke(): Promise<Completion> {
      for (const node of nodes) asks(node);
      const statuses = await monitor.poll();
      const silent = nodes.filter((node) => (statuses.get(node) ?? null) === null);
      if (silent.length > 0) return unwell(`no answer from ${silent.map(describe).join(', ')}`);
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
