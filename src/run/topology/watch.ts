// Concludes a cluster's topology and map before its first fault, and then presents the group under
// test as a cluster with a single leader. It only reads polls and operations, so a stored plan
// reaches the same conclusion.

import type { Workload } from '../../../workloads/workload.ts';
import { sentenceList } from '../../base/text.ts';
import type { Roster } from '../../faults/roster.ts';
import type { Statuses } from '../../faults/survey.ts';
import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';
import {
  type ClusterMap,
  findGroup,
  type Group,
  isPlain,
  plainMap,
  withMembers,
} from '../../system/cluster-map.ts';
import { awaitsLeader, isGatewayRole, leadersIn } from '../../system/roles.ts';
import type { NodeStatus } from '../../system/system.ts';
import type { Topology, TopologyKind } from '../../system/topology.ts';
import { servedBy, topologyOfStatuses, topologyOfWrites, unknownTopology } from './classify.ts';
import { contradictionsOf } from './contradictions.ts';
import { statusesIn } from './group-statuses.ts';
import { observeMap } from './observe-map.ts';
import { ServedKeys } from './served-keys.ts';
import { UsualRoles } from './usual-roles.ts';
import { WriteLeaders } from './write-leaders.ts';
import { type WriteResult, WriteResults } from './write-results.ts';

/** About three successes on each of the five default keys, and a request for each on every node. */
const SAMPLE = { served: 15, perNode: 5 };
/** This bounds the memory of a run that has neither faults nor successful writes. */
const SAMPLE_MAX = 2_000;

export interface TopologyParts {
  readonly stated: TopologyKind | undefined;
  /** If so, writes must not stand in for a `status` that never reports the leader's role. */
  readonly declaresLeader: boolean;
  readonly clientNodes: readonly NodeId[];
  /** The client nodes that the run has found to be in front of the members. */
  readonly gateways?: readonly NodeId[];
  readonly statuses: () => Statuses;
  /** Whether some node may still be starting, so that its errors say nothing about its role. */
  readonly isStarting: () => boolean;
  /** Receives the statuses of the main group. */
  readonly onFound: (statuses: Statuses) => void;
}

export class TopologyWatch {
  /** Null until it is concluded, and for a system that is not a user's cluster. */
  found: Topology | null = null;
  /** The map before the first fault. It is set together with `found`. */
  observed: ClusterMap | null = null;
  /** What the nodes reported at that time against the groups of the config. */
  contradictions: readonly string[] = [];
  readonly declared: ClusterMap | null;
  readonly roles = new UsualRoles();
  readonly #roster: Roster;
  /** The latest status of each node, so that one slow request does not change the map. */
  readonly #known = new Map<NodeId, NodeStatus>();
  /** The position of the group under test in the map. */
  #target = 0;
  #current: { from: readonly unknown[]; map: ClusterMap } | null = null;
  readonly #results: WriteResults;
  readonly #keys: ServedKeys;
  #parts: TopologyParts | null = null;
  #sample: WriteResult[] = [];
  /** The results during the start, or else the latest sample that was inconclusive. */
  #earlier: WriteResult[] = [];
  #writers: WriteLeaders | null = null;

  constructor(
    roster: Roster,
    operations: Workload['operations'],
    declared: ClusterMap | null = null,
  ) {
    this.declared = declared;
    this.#roster = roster;
    this.#results = new WriteResults(operations);
    this.#keys = new ServedKeys(operations);
  }

  get isLearning(): boolean {
    return this.#parts !== null && this.found === null;
  }

  /** With the present members. Until more is known, they are all equal. */
  get map(): ClusterMap {
    const roster = this.#roster;
    const from = [this.observed, roster.active, roster.configurations];
    if (!this.#current?.from.every((each, index) => each === from[index])) {
      const map = this.observed ?? this.declared ?? plainMap(roster.members);
      this.#current = { from, map: withMembers(map, roster.members) };
    }
    return this.#current.map;
  }

  /** The group under test. */
  get target(): Group {
    return this.map.groups[this.#target] as Group;
  }

  /** The members of the main group. */
  get group(): readonly NodeId[] {
    return this.map.groups[0]?.nodes ?? [];
  }

  /** Whether the data is divided, among reported shards or declared groups. */
  get hasShards(): boolean {
    return this.found?.kind === 'sharded' || this.#otherData.length > 0;
  }

  /** Whether every write goes to the group under test. */
  get holdsAllData(): boolean {
    return this.#target === 0 && !this.hasShards;
  }

  /** The nodes that keep reaching an isolated member, because that is how a split brain shows. */
  get attachedGateways(): readonly NodeId[] {
    const { gateways, isDeclared } = this.map;
    // In front of leaderless nodes, an undeclared gateway may itself replicate the writes.
    return isDeclared || this.target.leader !== undefined ? gateways : [];
  }

  /** The groups, apart from the main one, that elect no other. */
  get #otherData(): readonly Group[] {
    const { groups } = this.map;
    return groups.slice(1).filter(({ name }) => groups.every((each) => each.electedBy !== name));
  }

  /** Selects the group under test; by default, the main one. False if there is no such group. */
  aimAt(name?: string): boolean {
    const { map } = this;
    const group = name === undefined ? map.groups[0] : findGroup(map, name);
    if (group !== undefined) this.#target = map.groups.indexOf(group);
    return group !== undefined;
  }

  /** Whether the successful writes may all belong to other shards than the one under test. */
  get mayServeOnlyOthers(): boolean {
    // Only the main group is certain to have keys, so the writes on another one are not awaited.
    const isHidden = this.map.gateways.length > 0 || this.#target > 0;
    return isHidden && this.hasShards && !this.#keys.areAllServed;
  }

  /** Whether a successful write counts for the group under test. */
  concerns({ node }: Op): boolean {
    if (this.mayServeOnlyOthers) return false;
    if (this.#target > 0 || node === undefined) return true;
    if (this.found?.kind === 'sharded' && this.#writers !== null) return this.#writers.has(node);
    const { group } = this;
    if (group.includes(node) || !this.#parts?.clientNodes.some((each) => group.includes(each)))
      return true;
    return this.#otherData.every(({ nodes }) => !nodes.includes(node));
  }

  /** The statuses in which only the leader under test, and its successors, claim to lead. */
  view(statuses: Statuses): Statuses {
    const writers = this.#writers;
    if (writers !== null && this.#target === 0) {
      return new Map(
        [...statuses].map(([node, status]) => [
          node,
          status && { ...status, role: 'node', leader: writers.has(node) ? node : null },
        ]),
      );
    }
    const map = this.observed ?? this.declared;
    if (map === null || (isPlain(map) && !this.target.isShard)) return statuses;
    // A node can lead while its addition or removal is undecided.
    return statusesIn(
      withMembers(map, this.#roster.active).groups[this.#target] as Group,
      statuses,
    );
  }

  polled(statuses: Statuses): void {
    if (this.found !== null) return;
    for (const [node, status] of statuses) if (status !== null) this.#known.set(node, status);
  }

  /** Call it before the load. A single reported leader needs no writes to confirm it. */
  begin(parts: TopologyParts): void {
    this.#parts = parts;
    const { statuses, clientNodes } = this.#ofMainGroup(parts);
    const reported = topologyOfStatuses(statuses(), []);
    if (reported?.kind === 'leader' && parts.stated !== 'sharded')
      this.#settle(reported, [], parts);
    else if (reported === null && clientNodes.length < 2) this.conclude();
    else if (reported?.kind === 'sharded' && clientNodes.length === 0) this.conclude();
  }

  #statuses(parts: TopologyParts): Statuses {
    const latest = [...parts.statuses()];
    return new Map(latest.map(([node, status]) => [node, status ?? this.#known.get(node) ?? null]));
  }

  /** The nodes that are certainly not in the main group. */
  #outsiders(parts: TopologyParts): readonly NodeId[] {
    const { members } = this.#roster;
    if (this.declared !== null) return members.filter((node) => !this.group.includes(node));
    const statuses = this.#statuses(parts);
    const gateways = members.filter(
      (node) => parts.gateways?.includes(node) || isGatewayRole(statuses.get(node)?.role),
    );
    return gateways.length < members.length ? gateways : [];
  }

  #ofMainGroup(parts: TopologyParts): TopologyParts {
    const outsiders = this.#outsiders(parts);
    return {
      ...parts,
      clientNodes: parts.clientNodes.filter((node) => !outsiders.includes(node)),
      statuses: () => this.view(this.#statuses(parts)),
    };
  }

  /** Takes each event of the history. */
  op(op: Op): void {
    if (op.process === 'nemesis') this.conclude();
    const parts = this.#parts;
    if (parts !== null && (this.found === null || this.hasShards)) this.#keys.op(op);
    if (parts === null || (this.found !== null && this.#writers === null)) return;
    for (const result of this.#results.of(op)) {
      if (this.found === null) this.#learn(result, parts);
      else this.#writers?.add(result);
    }
  }

  /** Ends the learning with the evidence so far. */
  conclude(): void {
    if (this.#parts === null || this.found !== null) return;
    const writes = [...this.#earlier, ...this.#sample];
    this.#settle(this.#classify(writes, this.#parts), writes, this.#parts);
  }

  #learn(result: WriteResult, parts: TopologyParts): void {
    const writes = parts.isStarting() ? this.#earlier : this.#sample;
    if (writes.push(result) > SAMPLE_MAX) writes.shift();
    if (writes !== this.#sample || result.outcome !== 'served' || !this.#hasSample(parts)) return;
    const topology = this.#classify(writes, parts);
    if (topology.kind !== 'unknown') this.#settle(topology, writes, parts);
    // An election may have disturbed this sample.
    [this.#earlier, this.#sample] = [writes, []];
  }

  /** A missing status could make a shard appear to lack its replica. */
  #hasSample({ clientNodes, statuses }: TopologyParts): boolean {
    const sample = this.#sample;
    return (
      servedBy([...this.#roster.members, ...clientNodes], sample) >= SAMPLE.served &&
      clientNodes.every(
        (id) => sample.filter(({ node }) => node === id).length >= SAMPLE.perNode,
      ) &&
      ![...statuses().values()].includes(null)
    );
  }

  #classify(all: readonly WriteResult[], whole: TopologyParts): Topology {
    const outsiders = this.#outsiders(whole);
    const writes = all.filter(({ node }) => !outsiders.includes(node));
    const parts = this.#ofMainGroup(whole);
    const { stated, clientNodes } = parts;
    const observed =
      topologyOfStatuses(parts.statuses(), writes) ?? unreported(writes, parts, whole.clientNodes);
    const { kind, source } = observed;
    // All the keys in use may belong to one shard.
    if (stated === 'sharded' && kind === 'leader' && source === 'writes')
      return { ...observed, kind: stated };
    const isUnproven = kind === 'unknown' || (source === 'writes' && !canProveLeader(writes));
    const isStated = stated === 'leaderless' && (kind === stated || isUnproven);
    const isProxied = clientNodes.length < 2;
    // The members of a declared group can take turns, even if nothing shows which of them serves.
    const takesTurns = this.declared !== null && isProxied && source === 'writes';
    if (kind !== 'leaderless' && !isStated && !takesTurns) return observed;
    const { members } = this.#roster;
    const group = members
      .filter((node) => !outsiders.includes(node))
      .filter((node) => this.declared !== null || clientNodes.includes(node) !== isProxied);
    return {
      ...{ kind: 'leaderless', source: isStated ? 'config' : source, leaders: [] },
      ...(group.length < members.length && { group }),
      ...(!isStated && observed.reason !== undefined && { reason: observed.reason }),
    };
  }

  #settle(topology: Topology, writes: readonly WriteResult[], parts: TopologyParts): void {
    const { declared } = this;
    const [leader] = topology.leaders;
    const statuses = this.#statuses(parts);
    const nodes = this.#roster.members;
    const gateways = this.#outsiders(parts);
    this.observed = observeMap({ ...parts, declared, topology, statuses, nodes, gateways });
    this.contradictions = contradictionsOf(declared, statuses);
    this.roles.accept(statuses);
    if (topology.source === 'writes' && leader !== undefined)
      this.#writers = new WriteLeaders(leader, topology.kind === 'sharded', writes);
    this.found = topology;
    parts.onFound(this.view(statuses));
  }
}

/** By chance, one node may serve all of a few writes, or its clients may always win a lock. */
function canProveLeader(writes: readonly WriteResult[]): boolean {
  const unserved = writes.filter(({ outcome }) => outcome === 'declined' || outcome === 'failed');
  return unserved.length >= SAMPLE.perNode;
}

/** For a cluster in which no node, or more than one, reports that it leads. */
function unreported(
  writes: readonly WriteResult[],
  parts: TopologyParts,
  receivers: readonly NodeId[],
): Topology {
  const { clientNodes, declaresLeader } = parts;
  const leaders = leadersIn(parts.statuses());
  const claims = leaders.length;
  const observed =
    clientNodes.length < 2
      ? unknownTopology('writes', `all requests go to ${sentenceList(receivers)}`)
      : topologyOfWrites(writes);
  const hasFollowers = [...parts.statuses().values()].some((each) =>
    awaitsLeader(each?.role ?? ''),
  );
  if (claims === 0 && (declaresLeader || (hasFollowers && observed.kind === 'leaderless')))
    return unknownTopology('status', "no node reported a leader's role");
  const explainsClaims = observed.kind === 'sharded' || observed.kind === 'leaderless';
  if (claims === 0 || explainsClaims || (parts.stated === 'sharded' && observed.kind === 'leader'))
    return observed;
  return unknownTopology('status', `${claims} nodes led at the start`, leaders);
}
