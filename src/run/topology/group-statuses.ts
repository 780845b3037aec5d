// Divides the statuses of a cluster among its groups and shards.

import type { Statuses } from '../../faults/survey.ts';
import type { NodeId } from '../../node/types.ts';
import type { Group } from '../../system/cluster-map.ts';
import { leadersIn } from '../../system/roles.ts';

type Members = Pick<Group, 'name' | 'nodes'>;

/** The statuses of the members, each with its role in this group. */
export function statusesIn({ name, nodes }: Members, statuses: Statuses): Statuses {
  const members = [...statuses].filter(([node]) => nodes.includes(node));
  const roleOf = (node: NodeId): string | undefined => {
    const shards = statuses.get(node)?.shards ?? {};
    return Object.hasOwn(shards, name) ? shards[name] : undefined;
  };
  if (nodes.every((node) => roleOf(node) === undefined)) return new Map(members);
  return new Map(
    members.map(([node, status]) => {
      if (status?.shards === undefined) return [node, status];
      return [node, { role: roleOf(node) ?? 'node', leader: null, details: status.details }];
    }),
  );
}

export function leadersOf(group: Members, statuses: Statuses): readonly NodeId[] {
  return leadersIn(statusesIn(group, statuses));
}

/** The shards that the statuses name. Empty if there is only one, and its nodes have no other role. */
export function shardsIn(statuses: Statuses): readonly Members[] {
  const shards = new Map<string, NodeId[]>();
  for (const [node, status] of statuses) {
    const names = status?.shards ? Object.keys(status.shards) : [status?.shard ?? []].flat();
    for (const name of names) shards.set(name, [...(shards.get(name) ?? []), node]);
  }
  const hasOwnRoles = [...statuses.values()].some((status) => status?.shards !== undefined);
  return shards.size > 1 || hasOwnRoles
    ? [...shards].map(([name, nodes]) => ({ name, nodes }))
    : [];
}
