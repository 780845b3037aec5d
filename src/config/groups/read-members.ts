// Resolves and checks the names in `groups`: members, voters, witnesses and electors.

import type { NodeId } from '../../node/types.ts';
import type { Group } from '../../system/cluster-map.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import type { Findings } from '../compose/files/findings.ts';
import { type Inventory, nodesNamed } from './inventory.ts';

/** JavaScript sorts numeric keys first, which would change the main group. */
const GROUP_NAME = /^[A-Za-z][\w-]*$/;

/** A node that elects a leader becomes a group. Problems go to `findings`. */
export function readMembers(
  at: LocatedValue,
  inventory: Inventory,
  findings: Findings,
): readonly Group[] {
  const groups = at.fields().map(([, group]) => readGroup(group, inventory, findings));
  const names = groups.map(({ name }) => name);
  const electors = new Map<string, Group>();
  for (const group of groups) {
    const electedBy = at.field(group.name)?.field('electedBy');
    if (electedBy == null) continue;
    const [name, field] = [electedBy.text(), `groups.${group.name}.electedBy`];
    if (!names.includes(name)) {
      const nodes = findings.attempt(() => nodesNamed(inventory, electedBy, field, names));
      if (nodes !== undefined) electors.set(name, { name, nodes });
    }
  }
  const reported = new Set<string>();
  for (const { name } of groups) {
    const cycle = reported.has(name) ? null : cycleFrom([name], groups, electors, new Set());
    if (cycle === null) continue;
    for (const each of cycle) reported.add(each);
    const text =
      cycle.length === 1
        ? 'a group cannot be elected by itself or by one of its members'
        : `the groups ${cycle.join(', ')} elect each other`;
    findings.report(
      (at.field(name)?.field('electedBy') ?? at).problem(
        `groups.${name}.electedBy: ${text}`,
        'omit electedBy for a group whose own voters elect its leader',
      ),
    );
  }
  return [...groups, ...electors.values()];
}

/** The groups on a chain of elections that returns to the start of `path`. */
function cycleFrom(
  path: readonly string[],
  groups: readonly Group[],
  electors: ReadonlyMap<string, Group>,
  visited: Set<string>,
): readonly string[] | null {
  const { electedBy = '' } = groups.find(({ name }) => name === path.at(-1)) ?? {};
  const electing = electors.get(electedBy)?.nodes ?? [];
  for (const { name, nodes } of groups) {
    if (name !== electedBy && !nodes.some((node) => electing.includes(node))) continue;
    if (name === path[0]) return path;
    if (visited.has(name)) continue;
    const cycle = cycleFrom([...path, name], groups, electors, visited.add(name));
    if (cycle !== null) return cycle;
  }
  return null;
}

function readGroup(at: LocatedValue, inventory: Inventory, findings: Findings): Group {
  const name = at.key;
  if (!GROUP_NAME.test(name)) {
    const hint = 'start with a letter, and use letters, digits, hyphens and underscores';
    findings.report(at.problem(`groups: '${name}' is not a valid group name`, hint));
  }
  const report = (key: string, text: string, hint: string, where = at.field(key) ?? at): void =>
    findings.report(where.problem(`groups.${name}.${key}: ${text}`, hint));
  const list = (key: string, members?: readonly NodeId[]): readonly NodeId[] | undefined => {
    const items = at.field(key)?.items();
    const found = new Set<NodeId>();
    for (const item of items ?? []) {
      const named = findings.attempt(() => nodesNamed(inventory, item, `groups.${name}.${key}`));
      for (const node of named ?? []) {
        if (found.has(node)) report(key, `${node} is listed twice`, 'list each node once', item);
        if (members?.includes(node) === false)
          report(key, `${node} is not a member`, `add it to groups.${name}.nodes`, item);
        found.add(node);
      }
    }
    return items && [...found];
  };
  const nodes = list('nodes') ?? [];
  const [voters, witnesses] = [list('voters', nodes), list('witnesses', nodes)];
  const starts = (node: NodeId): boolean =>
    inventory.some(({ id, isSpare }) => id === node && !isSpare);
  for (const [key, found] of Object.entries({ nodes, voters })) {
    const hint = `list the ${key}, or remove ${key === 'nodes' ? 'the group' : 'this field'}`;
    if (at.field(key)?.items().length === 0)
      report(key, 'expected at least one node, got an empty list', hint);
    else if (found?.length && !found.some(starts))
      report(key, 'expected a node that starts with the cluster, got only spares', hint);
  }
  if (nodes.some(starts) && nodes.filter(starts).every((node) => witnesses?.includes(node)))
    report('witnesses', 'every member is a witness', 'list only the members that hold no data');
  const electedBy = at.field('electedBy')?.text();
  return {
    name,
    nodes,
    ...(voters && { voters }),
    ...(witnesses && { witnesses }),
    ...(electedBy !== undefined && { electedBy }),
  };
}
