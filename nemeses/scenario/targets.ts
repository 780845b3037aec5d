// The names of scenarios that target another group than the main one, or one gateway:
// `leader-isolated@dcs`, `leader-isolated@shard:n4` and `gateway-restarts@haproxy`.

import type { NodeId } from '../../src/node/types.ts';
import { CHURN, isChurn } from './churn/entry.ts';
import type { Scenario } from './entry.ts';

const SHARD = 'shard:';

/** Identifies a shard by a member, because its name may differ between clusters. */
export function shardTarget(member: NodeId): string {
  return SHARD + member;
}

export function splitName(name: string): { readonly base: string; readonly target?: string } {
  const at = name.indexOf('@');
  return at < 0 ? { base: name } : { base: name.slice(0, at), target: name.slice(at + 1) };
}

export function hasTarget(name: string): boolean {
  return splitName(name).target !== undefined;
}

export function joinName(base: string, target: string | undefined): string {
  return target === undefined ? base : `${base}@${target}`;
}

export function findScenario(catalog: readonly Scenario[], name: string): Scenario | undefined {
  const { base, target } = splitName(name);
  const scenario = catalog.find((each) => each.name === (isChurn(base) ? CHURN : base));
  if (scenario === undefined || scenario.name === name) return scenario;
  if (target === undefined) return { ...scenario, name };
  if (scenario.restarts === 'gateway') return { ...scenario, name, gateway: target };
  const group = target.startsWith(SHARD) ? target.slice(SHARD.length) : target;
  return { ...scenario, name, group };
}

/** "the group dcs". Undefined for the main group. */
export function groupText({ name, group }: Scenario): string | undefined {
  if (group === undefined) return undefined;
  return splitName(name).target === group ? `the group ${group}` : `the shard of ${group}`;
}
