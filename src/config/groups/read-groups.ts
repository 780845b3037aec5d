// Reads `groups`, from YAML and from TypeScript, for every kind of system.

import type { ClientMaker } from '../../clients/client-maker.ts';
import type { NodeId } from '../../node/types.ts';
import { dataGroupsFirst, type Group } from '../../system/cluster-map.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { Findings } from '../compose/files/findings.ts';
import type { GroupDefinition } from '../definition.ts';
import { isComposed } from '../rules/targets.ts';
import type { DeclaredCluster, DeclaredGroup } from './declared.ts';
import { databaseOf, type GroupContext, inferFailover, readGroupStatus } from './group-status.ts';
import { type Inventory, nodesNamed } from './inventory.ts';
import { readMembers } from './read-members.ts';

/** On a system, these describe its main group. */
const SETTINGS = ['topology', 'leaderRole', 'automaticFailover'] as const;

/** The fields have passed the schema. Throws one `InputError` that lists all problems. */
export function readGroups(
  system: LocatedValue,
  findInventory: () => Inventory,
  client: ClientMaker | null,
): DeclaredCluster | undefined {
  const at = system.field('groups');
  if (at === null) return undefined;
  const inventory = findInventory();
  const findings = new Findings();
  const groups = dataGroupsFirst(readMembers(at, inventory, findings));
  const context = { system, inventory, client, groups };
  const [main, ...others] = groups.map((group) => withSettings(group, context, findings));
  if (main === undefined)
    throw at.problem('groups: expected at least one group', 'add a group, or remove this field');
  const listed = system.field('clientServices')?.items();
  const clients =
    listed && findings.each(listed, (item) => nodesNamed(inventory, item, 'clientServices'));
  checkCoverage(at, context, findings);
  findings.throwProblems([]);
  const members = groups.flatMap(({ nodes }) => nodes);
  const initial = inventory.filter(({ isSpare }) => !isSpare).map(({ id }) => id);
  const required = [...groups.flatMap((group) => requiredBy(group, initial)), ...(clients ?? [])];
  const isCounted = !inventory.some(({ service }) => isComposed(service));
  return {
    groups: [main, ...others],
    known: [...new Set([...initial, ...members])],
    required: [...new Set(required)],
    clients: clients ?? (system.field('actions') === null ? undefined : 'all'),
    minimum: isCounted ? initial.findLastIndex((node) => required.includes(node)) + 1 : 1,
  };
}

/** A group that lists all nodes fits a cluster of any size. */
function requiredBy(group: Group, initial: readonly NodeId[]): readonly NodeId[] {
  const { nodes, voters, witnesses } = group;
  const isUniform = !voters && !witnesses && initial.every((node) => nodes.includes(node));
  return isUniform ? [] : nodes;
}

function withSettings(group: Group, context: GroupContext, findings: Findings): DeclaredGroup {
  const { system, groups } = context;
  const at = system.field('groups')?.field(group.name);
  if (at == null) return group;
  const isMain = group === groups[0];
  const status = findings.attempt(() => readGroupStatus(at, group, context));
  const entries = SETTINGS.flatMap((name) => {
    const [own, ofSystem] = [at.field(name), system.field(name)];
    if (isMain && own !== null && ofSystem !== null && own.value !== ofSystem.value) {
      const text = `${name} is ${ofSystem.text()}, but ${own.text()} in the main group ${group.name}`;
      findings.report(ofSystem.problem(text, 'remove one of the two'));
    }
    // The groups that share the system's status also share the names of its roles.
    const inherits = isMain || (name === 'leaderRole' && status?.path[0] === 'status');
    const value = (own ?? (inherits ? ofSystem : null))?.value;
    return value === undefined ? [] : [[name, value]];
  });
  const settings: Pick<GroupDefinition, (typeof SETTINGS)[number]> = Object.fromEntries(entries);
  const hasRoles = status !== undefined && settings.topology !== 'leaderless';
  const database = databaseOf(at, group, context);
  return {
    ...group,
    status,
    database,
    ...(hasRoles && inferFailover(database, group, context)),
    ...settings,
  };
}

/** Every member must be a node, and it must be clear which group a spare joins. */
function checkCoverage(at: LocatedValue, context: GroupContext, findings: Findings): void {
  const { system, inventory, groups } = context;
  const listed = system.field('nodes');
  for (const { id, service, isSpare } of inventory) {
    const group = groups.find(({ nodes }) => nodes.includes(id));
    if (isSpare && group === undefined && at.fields().length > 1) {
      const hint = 'add it to the nodes of the group that it joins';
      findings.report(at.problem(`groups: the spare ${id} is in no group`, hint));
    }
    if (isSpare || group === undefined || listed === null) continue;
    if (listed.items().some((item) => item.text() === service.name)) continue;
    const text = `nodes: ${service.name} is missing, although it is in the group ${group.name}`;
    findings.report(listed.problem(text, `add ${service.name}, or remove nodes`));
  }
}
