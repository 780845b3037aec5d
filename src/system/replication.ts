// What a config says about replication before any cluster has started.

import type { JsonObject } from '../base/json.ts';
import type { NodeId } from '../node/types.ts';
import { type ClusterMap, dataGroupsFirst, mapOf } from './cluster-map.ts';
import type { System } from './system.ts';

/** Null unless the config has `groups`. */
export function declaredMap(
  system: System,
  nodes: readonly NodeId[],
  options: JsonObject,
): ClusterMap | null {
  const groups = system.groups?.(nodes);
  if (groups === undefined) return null;
  const clientNodes = system.clientNodes?.(nodes, options) ?? nodes;
  return mapOf(dataGroupsFirst(groups), nodes, clientNodes, true);
}

/** Whether the config has `groups`, states a topology, or promises a failover. */
export function declaresReplication({ groups, recovery }: System): boolean {
  return (groups ?? recovery?.topology) !== undefined || recovery?.automaticFailover === true;
}

/** Whether scenarios apply to the system. Hosted nodes and Maelstrom programs have no other sweep. */
export function isReplicated(
  system: System,
  nodes: readonly NodeId[],
  options: JsonObject,
): boolean {
  if (system.implementation.kind !== 'server') return true;
  if (declaresReplication(system)) return nodes.length > 1;
  const isCluster = (system.clientNodes?.(nodes, options) ?? nodes).length > 1;
  return isCluster && (system.roles.length > 0 || system.recovery?.isApplication !== true);
}
