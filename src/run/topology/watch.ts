// Concludes a cluster's topology before its first fault, and then presents the cluster as one with
// a single leader. It only reads polls and operations, so a stored plan reaches the same conclusion.

import type { Workload } from '../../../workloads/workload.ts';
import type { Roster } from '../../faults/roster.ts';
import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';
import { awaitsLeader, leadersIn } from '../../system/roles.ts';
import type { Topology, TopologyKind } from '../../system/topology.ts';
import type { Statuses } from '../monitor.ts';
import { servedBy, topologyOfStatuses, topologyOfWrites, unknownTopology } from './classify.ts';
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
  readonly statuses: () => Statuses;
  /** Whether some node may still be starting, so that its errors say nothing about its role. */
  readonly isStarting: () => boolean;
  readonly onFound: () => void;
}

export class TopologyWatch {
  /** Null until it is concluded, and for a system that is not a user's cluster. */
  found: Topology | null = null;
  readonly #roster: Roster;
  readonly #results: WriteResults;
  #parts: TopologyParts | null = null;
  #sample: WriteResult[] = [];
  /** The results during the start, or else the latest sample that was inconclusive. */
  #earlier: WriteResult[] = [];
  #writers: WriteLeaders | null = null;

  constructor(roster: Roster, operations: Workload['operations']) {
    this.#roster = roster;
    this.#results = new WriteResults(operations);
  }

  get isLearning(): boolean {
    return this.#parts !== null && this.found === null;
  }

  /** The members that scenarios apply to. */
  get group(): readonly NodeId[] {
    const { members } = this.#roster;
    const group = this.found?.group;
    return group === undefined ? members : members.filter((node) => group.includes(node));
  }

  /** Whether a successful write belongs to the shard that is under test, if there are shards. */
  concerns({ node }: Op): boolean {
    if (this.found?.kind !== 'sharded' || node === undefined) return true;
    if (this.#writers !== null) return this.#writers.has(node);
    const { group } = this;
    return group.includes(node) || !this.#parts?.clientNodes.some((each) => group.includes(each));
  }

  /** The statuses in which only the leader under test, and its successors, claim to lead. */
  view(statuses: Statuses): Statuses {
    const writers = this.#writers;
    if (writers !== null) {
      return new Map(
        [...statuses].map(([node, status]) => [
          node,
          status && { ...status, role: 'node', leader: writers.has(node) ? node : null },
        ]),
      );
    }
    if (this.found?.kind !== 'sharded') return statuses;
    return new Map([...statuses].filter(([node]) => this.found?.group?.includes(node)));
  }

  /** Call it before the load. A single reported leader needs no writes to confirm it. */
  begin(parts: TopologyParts): void {
    this.#parts = parts;
    const reported = topologyOfStatuses(parts.statuses(), []);
    if (reported?.kind === 'leader' && parts.stated !== 'sharded') this.found = reported;
    else if (reported === null && parts.clientNodes.length < 2) this.conclude();
  }

  /** Takes each event of the history. */
  op(op: Op): void {
    if (op.process === 'nemesis') this.conclude();
    const parts = this.#parts;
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
    this.#settle(this.#classify(writes, this.#parts), writes);
  }

  #learn(result: WriteResult, parts: TopologyParts): void {
    const writes = parts.isStarting() ? this.#earlier : this.#sample;
    if (writes.push(result) > SAMPLE_MAX) writes.shift();
    if (writes !== this.#sample || result.outcome !== 'served' || !this.#hasSample(parts)) return;
    const topology = this.#classify(writes, parts);
    if (topology.kind !== 'unknown') this.#settle(topology, writes);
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

  #classify(writes: readonly WriteResult[], parts: TopologyParts): Topology {
    const { stated, clientNodes } = parts;
    const observed = topologyOfStatuses(parts.statuses(), writes) ?? unreported(writes, parts);
    const { kind, source } = observed;
    // All the keys in use may belong to one shard.
    if (stated === 'sharded' && kind === 'leader' && source === 'writes')
      return { ...observed, kind: stated };
    const isUnproven = kind === 'unknown' || (source === 'writes' && !canProveLeader(writes));
    const isStated = stated === 'leaderless' && (kind === stated || isUnproven);
    if (kind !== 'leaderless' && !isStated) return observed;
    const { members } = this.#roster;
    const isProxied = clientNodes.length < 2;
    const group = members.filter((node) => clientNodes.includes(node) !== isProxied);
    return {
      ...{ kind: 'leaderless', source: isStated ? 'config' : source, leaders: [] },
      ...(group.length < members.length && { group }),
    };
  }

  #settle(topology: Topology, writes: readonly WriteResult[]): void {
    const [leader] = topology.leaders;
    if (topology.source === 'writes' && leader !== undefined)
      this.#writers = new WriteLeaders(leader, topology.kind === 'sharded', writes);
    this.found = topology;
    this.#parts?.onFound();
  }
}

/** By chance, one node may serve all of a few writes, or its clients may always win a lock. */
function canProveLeader(writes: readonly WriteResult[]): boolean {
  const unserved = writes.filter(({ outcome }) => outcome === 'declined' || outcome === 'failed');
  return unserved.length >= SAMPLE.perNode;
}

/** For a cluster in which no node, or more than one, reports that it leads. */
function unreported(writes: readonly WriteResult[], parts: TopologyParts): Topology {
  const { clientNodes, declaresLeader } = parts;
  const leaders = leadersIn(parts.statuses());
  const claims = leaders.length;
  const observed =
    clientNodes.length < 2
      ? unknownTopology('writes', `all requests go to ${clientNodes[0]}`)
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
