// The `groups` that `ordeal init` writes for a cluster.

import { type FoundCluster, namesOf, witnessesOf } from '../recognize/find-cluster.ts';
import type { FoundGroup } from '../recognize/find-groups.ts';
import { isReplicated } from '../recognize/servers.ts';
import { viewOf } from '../recognize/service-view.ts';
import type { ComposeProject } from '../types.ts';

type Names = readonly string[];

/** The fields of a group in the config. */
export type GroupDraft = {
  readonly nodes: Names;
  readonly voters?: Names;
  readonly witnesses?: Names;
  readonly electedBy?: string;
  readonly status?: string;
  readonly topology?: 'leaderless';
  readonly automaticFailover?: boolean;
};

/** By name. Empty if all `nodes` are equal members, which is the default. */
export function draftGroups(
  { services }: Pick<ComposeProject, 'services'>,
  { groups }: FoundCluster,
  nodes: Names,
): ReadonlyMap<string, GroupDraft> {
  const electors = new Set(
    groups.flatMap(({ elector }) => (elector && isReplicated(elector.members) ? elector : [])),
  );
  const names = new Map<FoundGroup, string>();
  for (const group of [...groups, ...electors]) {
    const label = groups.length > 1 ? group.label : undefined;
    const base = label ?? group.traits?.name ?? group.product ?? 'main';
    // `electedBy` takes a group or a node, so their names must differ.
    names.set(group, unusedName(base, [...services.keys(), ...names.values()]));
  }
  const drafts = [...names].map(([group, name]): [string, GroupDraft] => {
    const { members, elector } = group;
    const voters = members.filter((each) => group.traits?.voters?.includes(viewOf(each)));
    const witnesses = witnessesOf(group);
    const isPart = ({ length }: readonly unknown[]): boolean =>
      length > 0 && length < members.length;
    const electedBy = elector && (names.get(elector) ?? elector.members[0]?.name);
    const draft = {
      nodes: namesOf(members),
      ...(isPart(voters) && { voters: namesOf(voters) }),
      ...(isPart(witnesses) && { witnesses: namesOf(witnesses) }),
      ...(electedBy && { electedBy }),
      ...leadershipOf(group),
    };
    return [name, draft];
  });
  const isDefault = drafts.every(
    ([, draft]) => draft.nodes.length === nodes.length && !draft.voters && !draft.witnesses,
  );
  return new Map(isDefault ? [] : drafts);
}

function unusedName(base: string, taken: Names): string {
  const plain = base
    .toLowerCase()
    .replace(/[^a-z\d]+/g, '-')
    .replace(/^(?![a-z])/, 'group-');
  let name = plain;
  for (let copy = 1; taken.includes(name); copy++) name = `${plain}-group${copy > 1 ? copy : ''}`;
  return name;
}

export function leadershipOf({
  server,
  members,
  traits = {},
}: FoundGroup): Pick<GroupDraft, 'status' | 'topology' | 'automaticFailover'> {
  const { topology, automaticFailover, hasStatus = true } = traits;
  const status = hasStatus && server?.client?.roles ? server.name : undefined;
  // A leaderless group gets the status of the system's client, and needs no other.
  if (topology !== undefined)
    return {
      ...(!hasStatus && { status: 'none' }),
      topology,
      ...(automaticFailover === false && { automaticFailover }),
    };
  if (status === undefined) return hasStatus ? {} : { status: 'none' };
  return {
    status,
    ...(automaticFailover !== undefined && isReplicated(members) && { automaticFailover }),
  };
}
