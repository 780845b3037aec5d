// The `groups` that `ordeal init` writes for a cluster.

import { clientOfMember, isWitness } from './cluster-parts.ts';
import {
  createsReplicatedShards,
  hasFixedPrimary,
  isReplicated,
  offersFailover,
} from './failover.ts';
import { type FoundCluster, namesOf } from './find-cluster.ts';
import type { FoundGroup } from './find-groups.ts';
import { imageNameOf, settingsOf } from './known-images.ts';
import { serverPorts } from './servers.ts';
import type { ComposeProject, ComposeService } from './types.ts';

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

const NAMES: ReadonlyMap<string | null, string> = new Map([
  [null, 'main'],
  ['patroni', 'database'],
  ['sentinel', 'sentinels'],
  ['controller', 'controllers'],
]);
/** Consul's servers and Kafka's controllers. */
const VOTER = /\bagent\b.* -server(?!=false)\b|^KAFKA_\w*PROCESS_ROLES=.*controller/m;
const LEADERLESS = /galera|wsrep|xtradb-cluster|^(cassandra|scylla)\b/i;

/** By name. Empty if all `nodes` are equal members, which is the default. */
export function draftGroups(
  { services }: ComposeProject,
  { groups }: FoundCluster,
  nodes: Names,
): ReadonlyMap<string, GroupDraft> {
  const electors = new Set(
    groups.flatMap(({ elector }) => (elector && isReplicated(elector.members) ? elector : [])),
  );
  const names = new Map<FoundGroup, string>();
  for (const group of [...groups, ...electors]) {
    const label = groups.length > 1 ? group.label : undefined;
    const base = label ?? NAMES.get(group.product) ?? String(group.product);
    // `electedBy` takes a group or a node, so their names must differ.
    names.set(group, unusedName(base, [...services.keys(), ...names.values()]));
  }
  const drafts = [...names].map(([group, name]): [string, GroupDraft] => {
    const { members, elector } = group;
    const voters = members.filter((each) => VOTER.test(settingsOf(each)));
    const witnesses = members.filter(isWitness);
    const isPart = ({ length }: readonly unknown[]): boolean =>
      length > 0 && length < members.length;
    const electedBy = elector && (names.get(elector) ?? elector.members[0]?.name);
    const draft = {
      nodes: namesOf(members),
      ...(isPart(voters) && { voters: namesOf(voters) }),
      ...(isPart(witnesses) && { witnesses: namesOf(witnesses) }),
      ...(electedBy && { electedBy }),
      ...leadershipOf(group, [...services.values()]),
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

function leadershipOf(
  group: FoundGroup,
  all: readonly ComposeService[],
): Pick<GroupDraft, 'status' | 'topology' | 'automaticFailover'> {
  const { product, members } = group;
  const hasNoLeader = (each: ComposeService): boolean =>
    LEADERLESS.test(`${imageNameOf(each)} ${each.name} ${settingsOf(each)}`);
  if (product === 'sentinel' || (product !== null && members.some(hasNoLeader)))
    return { topology: 'leaderless' };
  const [status = null] = members.map(clientOfMember);
  if (status === null || members.some((each) => serverPorts(each).length === 0)) return {};
  if (failsOver(group, all)) return { status, automaticFailover: true };
  // `failsOver` has ruled out Sentinels, so the other services do not matter.
  const isFixed = hasFixedPrimary(status, members, members);
  return { status, ...(isFixed && { automaticFailover: false }) };
}

/** Whether a database with a bundled client replaces a lost leader. */
export function failsOver(
  { members, elector }: FoundGroup,
  all: readonly ComposeService[],
): boolean {
  const [client = null] = members.map(clientOfMember);
  if (client === 'redis') return elector !== undefined || all.some(createsReplicatedShards);
  return offersFailover(client, members);
}
