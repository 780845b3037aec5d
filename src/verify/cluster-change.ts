// Compares the cluster of a finding with the current one, and decides whether its plan still fits.

import { count, sentenceList } from '../base/text.ts';
import type { RunSpec } from '../run/types.ts';
import type { FaultPlan } from '../runtime/faults.ts';
import { problemsOfPlan } from '../spec/plan-file.ts';
import { dataGroupsFirst, type Group, votersOf } from '../system/cluster-map.ts';
import { nodeNames } from '../system/node-names.ts';
import { VOTERS_MIN } from '../system/quorum.ts';
import type { System } from '../system/system.ts';
import { adaptPlan, type Members, namesIn, selectedSingly, selectorOf } from './adapt-plan.ts';
import type { ClusterChange, Reproduction } from './types.ts';

type Nodes = Members['before'];
type Groups = NonNullable<Reproduction['groups']>;

const REMEDY =
  'reproduce the finding on the current cluster with the unfixed code, and verify that run in place of this one; or, in a regression test, update spec.nodes, spec.names, spec.concurrency and spec.plan, and remove groups';

/** The selectors of faults that list their nodes. */
const BY_NAME: readonly string[] = ['nodes', 'links', 'isolate'];

export interface FittedPlan {
  readonly plan: FaultPlan | null;
  /** Absent if no change concerns the plan. */
  readonly change?: ClusterChange;
}

/** `nodes` are those of the current config. `unserved` is how many of them would get no client. */
export function fitPlan(
  { spec, groups }: Pick<Reproduction, 'spec' | 'groups'>,
  nodes: Nodes,
  system: System,
  unserved = 0,
): FittedPlan {
  const before = nodeNames(spec);
  const declared = system.groups && dataGroupsFirst(system.groups(nodes));
  const added = nodes.filter((node) => !before.includes(node));
  const removed = before.filter((node) => !nodes.includes(node));
  const implied = (all: Nodes): readonly Pick<Group, 'nodes'>[] =>
    system.recovery?.isApplication ? replicasIn(all, before) : [{ nodes: all }];
  const peers = [...(groups ?? implied(before)), ...(declared ?? implied(nodes))]
    .filter((group) => [...added, ...removed].some((node) => group.nodes.includes(node)))
    .flatMap((group) => group.nodes);
  const members = {
    before: before.filter((node) => peers.includes(node)),
    after: nodes.filter((node) => peers.includes(node)),
  };
  const isResized = members.before.length > 0;
  const { plan, singled } = adaptPlan(spec.plan ?? [], members);
  const named = namesIn(plan, removed);
  const current = { ...spec, nodes: nodes.length, names: nodes, system };
  // A point can name a removed service in its path. Its trials show whether it still occurs.
  const lost = named.length > 0 && problemsOfPlan(plan, current).length > 0 ? named : [];
  const regrouping = groups && declared && regroupingOf(groups, declared, namesIn(plan, before));
  const resizing = isResized
    ? (ambiguityOf(singled, members, spec, system) ?? misplacedLoadOf(spec, unserved))
    : undefined;
  const why =
    lost.length > 0
      ? `the plan names ${sentenceList(lost)}, which the config no longer has`
      : (regrouping ?? resizing);
  if (why === undefined && !isResized) return { plan: spec.plan };
  const text =
    added.length + removed.length > 0
      ? `the nodes changed from ${before.join(', ')} to ${nodes.join(', ')}`
      : 'the groups changed';
  const change = {
    text,
    isRunnable: lost.length === 0,
    ...(why && { misfit: `${text}, and ${why}; ${REMEDY}` }),
  };
  return { plan: spec.plan && plan, change };
}

/**
 * The services of an application are not peers, so a new one changes the meaning of no fault. Without
 * `groups`, the exception is a service that already had several numbered replicas, such as `db1` and `db2`.
 */
function replicasIn(nodes: Nodes, before: Nodes): readonly Pick<Group, 'nodes'>[] {
  const like = (node: string, all: Nodes): Nodes =>
    all.filter((each) => each.replace(/\d+$/, '') === node.replace(/\d+$/, ''));
  return before.flatMap((node) =>
    like(node, before).length > 1 ? { nodes: like(node, nodes) } : [],
  );
}

/** Only "one node" and "all others" mean the same in a group of another size. */
function ambiguityOf(
  singled: Nodes,
  { before, after }: Members,
  { zones, plan }: RunSpec,
  { recovery }: System,
): string | undefined {
  if (zones !== undefined) return 'the zones of the run are those of the former nodes';
  if (plan?.some((fault) => selectorOf(fault) === 'majority-ring'))
    return 'a majority ring cuts other links in a group of another size';
  const [first, ...others] = singled;
  if (others.length > 0)
    return `the plan's faults on ${sentenceList(singled)} may no longer affect the same quorums`;
  if (singled.length + selectedSingly(plan ?? []) > 1)
    return "the plan's faults on several single nodes may no longer affect the same quorums";
  if (first !== undefined) {
    if (!before.includes(first)) return `the plan names ${first}, which was not a member`;
    if (before.length === 1) return `a fault on ${first} was also a fault on all members`;
    if (recovery?.topology === 'sharded') return `${first} may now hold other shards`;
  }
  const selects = (plan ?? []).some(
    (fault) => ![...BY_NAME, 'all'].includes(selectorOf(fault) ?? 'role'),
  );
  const [was, is] = [before, after].map(({ length }) => Math.min(length, VOTERS_MIN));
  return (first !== undefined || selects) && was !== is && is !== 0
    ? `a group of fewer than ${VOTERS_MIN} nodes has no minority, so the plan's faults affect other quorums`
    : undefined;
}

function misplacedLoadOf({ script }: RunSpec, unserved: number): string | undefined {
  if (script !== null) return 'the scripted operations may now go to other nodes';
  return unserved > 0 ? `${count(unserved, 'node')} would have no client` : undefined;
}

/** A fault that names a role targets the main group. One that names a node relies on its place. */
function regroupingOf(stored: Groups, declared: Groups, named: Nodes): string | undefined {
  const [[was], [is]] = [stored, declared];
  if (was && is && was.name !== is.name && !was.nodes.some((node) => is.nodes.includes(node)))
    return `the main group is now ${is.name}, not ${was.name}`;
  const isIn = (groups: Groups, node: string): boolean =>
    groups.some(({ nodes }) => nodes.includes(node));
  // A node that has joined or left the cluster does not move the others.
  const common = stored.flatMap(({ nodes }) => nodes).filter((node) => isIn(declared, node));
  const placeOf = (groups: Groups, node: string): string => {
    // The stored groups also have the voters and witnesses that their run observed.
    const stated = declared.filter(({ nodes }) => nodes.includes(node));
    const among = (nodes: Nodes = []): Nodes =>
      nodes.filter((each) => common.includes(each)).sort();
    const places = groups
      .filter(({ nodes }) => nodes.includes(node))
      .map((group) => [
        among(group.nodes),
        stated.some(({ voters }) => voters) && among(votersOf(group)),
        stated.some(({ witnesses }) => witnesses) && among(group.witnesses),
      ]);
    return places
      .map((place) => JSON.stringify(place))
      .sort()
      .join();
  };
  const moved = named.find((node) => placeOf(stored, node) !== placeOf(declared, node));
  return moved && `${moved}, which the plan names, has other peers or another role`;
}
