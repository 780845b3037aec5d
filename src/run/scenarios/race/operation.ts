// Gives maintenance commands and one-shot custom nemeses one interface.

import { assert } from '../../../base/errors.ts';
import type { Json } from '../../../base/json.ts';
import type { Random } from '../../../base/random.ts';
import type { NodeId } from '../../../node/types.ts';
import type { Target } from '../../../runtime/faults.ts';
import { appliesTo } from '../../../system/maintenance.ts';
import type { RunDependencies } from '../../dependencies.ts';
import type { LiveRun } from '../../live/live-run.ts';

export interface Operation {
  readonly name: string;
  readonly value: Json;
  readonly mechanism: string;
  /** The system may tolerate it on only one node at a time. */
  readonly isExclusive: boolean;
  suits(node: NodeId): boolean;
  run(node: NodeId, signal: AbortSignal): Promise<void>;
}

export function operationNamed(
  name: string,
  { system, workload }: RunDependencies,
  live: LiveRun,
  random: Random,
): Operation {
  const { monitor, roster } = live;
  const commands = (system.maintenance ?? []).filter((each) => each.name === name);
  if (commands.length > 0) {
    const commandOf = (node: NodeId): (typeof commands)[number] | undefined =>
      commands.find((each) => appliesTo(each, node, workload.name));
    return {
      ...{ name, value: null, mechanism: 'maintenance command', isExclusive: false },
      suits: (node) => commandOf(node) !== undefined,
      run: async (node, signal) => commandOf(node)?.run(monitor.accessTo(node), signal),
    };
  }
  const fault = system.faults?.find((each) => each.name === name);
  assert(fault !== undefined, `the plan's operation ${name} exists`);
  const { targets, value } = fault.draw(random, roster.members);
  return {
    ...{ name, value, mechanism: 'custom nemesis', isExclusive: true },
    suits: (node) => mayTarget(targets, node, live),
    async run(node, signal) {
      const access = monitor.accessTo(node);
      await fault.inject(access, value, signal);
      if (fault.evidence && !(await fault.evidence(access, value, signal)))
        throw new Error('the node does not show its effect');
    },
  };
}

function mayTarget(target: Target, node: NodeId, { monitor, reactions }: LiveRun): boolean {
  switch (target.select) {
    case 'nodes':
      return target.nodes.includes(node);
    case 'role':
      return monitor.last.get(node)?.role === target.role;
    case 'leader':
    case 'follower':
      return reactions.leadership.leaders.includes(node) === (target.select === 'leader');
    case 'named':
      return [...monitor.last.values()].some((status) => {
        const named = status?.targets?.[target.name];
        return named !== undefined && 'nodes' in named && named.nodes.includes(node);
      });
    default:
      return true;
  }
}
