// Learns how the healthy nodes of a cluster answer either reads or writes. Followers may serve them,
// forward them or refuse them, so the same error is normal in one cluster and an outage in another.

import { isUnreached } from '../../history/expected-error.ts';
import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';
import type { ClusterFacts } from './cluster-facts.ts';
import { type Access, isDeliberate, isReferral, patternOf } from './refusals.ts';
import { PATTERNS_MAX, RELAPSES_MIN, type Sharding } from './sharding.ts';

/** Nodes that serve in turn this often, and for this long, are not just successive leaders. */
const TURNS = { minimum: 10, spanNs: 2e9 };
/** Followers may share an error once or twice because of an election. */
const CONFIRMATIONS_MIN = 3;

interface Refusal {
  /** A serving node also returns the `regular` ones, such as an aborted transaction. */
  readonly kind: 'deliberate' | 'regular' | 'error';
  /** Whether all followers returned it while one node served. */
  isShared: boolean;
}

/** What has happened since a fault last began or ended. */
class Period {
  /** The nodes whose latest response was a success. */
  readonly serving = new Set<NodeId>();
  /** For the other nodes, the pattern of the latest error of each kind of operation. */
  readonly errors = new Map<NodeId, Map<string, string>>();
  readonly relapses = new Map<NodeId, number>();
  turns: { node: NodeId; count: number; readonly since: number } | null = null;
}

export class Answers {
  readonly served = new Set<NodeId>();
  /** The nodes that have served, or refused as a healthy node does. */
  readonly wereHealthy = new Set<NodeId>();
  followersServe = false;
  readonly #access: Access;
  readonly #cluster: ClusterFacts;
  /** By pattern. */
  readonly #refusals = new Map<string, Refusal>();
  /** The kinds of operation that all followers have refused alike. */
  readonly #agreed = new Set<string>();
  /** How many times in a row all followers have shared a deliberate refusal. */
  #confirmations = 0;
  readonly #sharding: Sharding;
  #hasHadFault = false;
  #period = new Period();

  constructor(access: Access, cluster: ClusterFacts, sharding: Sharding) {
    this.#sharding = sharding;
    this.#access = access;
    this.#cluster = cluster;
  }

  noteFault(): void {
    this.#hasHadFault = true;
    this.#period = new Period();
  }

  /** Takes the successes that no fault overlapped. */
  learnSuccess(node: NodeId, time: number): void {
    const period = this.#period;
    period.serving.add(node);
    period.errors.delete(node);
    if (!this.#hasHadFault) this.followersServe = period.serving.size > 1;
    // Two leaders also serve in turn.
    if (this.#refusals.size > 0 && !this.#cluster.hasOneLeader()) return;
    period.turns ??= { node, count: 0, since: time };
    const { turns } = period;
    if (turns.node === node) return;
    turns.node = node;
    this.followersServe ||= ++turns.count >= TURNS.minimum && time - turns.since >= TURNS.spanNs;
  }

  /** Takes the errors that no fault overlapped. */
  learnError(node: NodeId, error: Op, isRegular: boolean): void {
    const { serving, errors, relapses } = this.#period;
    if (serving.has(node) && (isRegular || isUnreached(error))) return;
    if (!this.#hasHadFault && !isRegular)
      this.#sharding.learn(node, error, this.#access, serving.has(node));
    if (serving.delete(node) && isReferral(error, this.#access)) {
      const times = (relapses.get(node) ?? 0) + 1;
      relapses.set(node, times);
      this.#sharding.alternates ||= times >= RELAPSES_MIN && serving.size > 0;
    }
    if (!this.#hasHadFault) this.followersServe = serving.size > 1;
    const pattern = patternOf(error, this.#cluster.names);
    errors.set(node, (errors.get(node) ?? new Map<string, string>()).set(error.f, pattern));
    const followers = this.#cluster.clientNodes().filter((each) => !serving.has(each));
    const isShared =
      serving.size === 1 && followers.every((each) => errors.get(each)?.get(error.f) === pattern);
    const kind = isRegular ? 'regular' : isDeliberate(error, this.#access) ? 'deliberate' : 'error';
    if (isShared && kind === 'error' && !this.#hasHadFault) this.#confirmations = 0;
    const isNew = this.#refusals.size < PATTERNS_MAX && !this.#refusals.has(pattern);
    if (isNew && this.#isCredible(node, error, { kind, isShared }))
      this.#refusals.set(pattern, { kind, isShared });
    const refusal = this.#refusals.get(pattern);
    if (refusal === undefined || !isShared) return;
    refusal.isShared = true;
    if (kind !== 'regular') this.#agreed.add(error.f);
    if (kind === 'deliberate') this.#confirmations++;
    else if (!this.#refuseDeliberately) this.#confirmations = 0;
    for (const each of followers) this.wereHealthy.add(each);
  }

  /** Whether an error that was not seen before is a healthy refusal. */
  #isCredible(node: NodeId, error: Op, { kind, isShared }: Refusal): boolean {
    if (!this.#hasHadFault) return isShared || kind === 'deliberate';
    // A written plan may begin before each node has had each kind of request.
    const isFirst = !this.#agreed.has(error.f);
    // A replica may be read-only.
    if (!isShared)
      return kind === 'deliberate' && this.#access === 'write' && !this.wereHealthy.has(node);
    if (kind === 'deliberate') return isFirst || !this.#refuseDeliberately;
    return isFirst && !this.#refuseDeliberately && !this.followersServe && !isUnreached(error);
  }

  /** If so, the server errors that the followers once shared were those of their start. */
  get #refuseDeliberately(): boolean {
    return this.#confirmations >= CONFIRMATIONS_MIN;
  }

  /** Whether this error refers to the leader, or all followers have returned it alike. */
  isCommon(error: Op): boolean {
    return isReferral(error, this.#access) || this.#refusalOf(error)?.isShared === true;
  }

  #refusalOf(error: Op): Refusal | undefined {
    return this.#refusals.get(patternOf(error, this.#cluster.names));
  }

  /** Whether a node must serve in any role. */
  mustServe(node: NodeId): boolean {
    return this.followersServe && !this.#sharding.mayStopServing && this.served.has(node);
  }

  /** Whether this node could return this error while it is healthy. */
  isHealthy(node: NodeId, error: Op): boolean {
    if (this.mustServe(node)) return false;
    if (isReferral(error, this.#access) || this.#sharding.isRefusal(error, this.#access))
      return true;
    const kind = this.#refusalOf(error)?.kind;
    if (kind === undefined) return false;
    return kind === 'deliberate' || !(this.followersServe || this.#refuseDeliberately);
  }

  /** For an error that is not healthy: whether the run has seen enough to be sure of that. */
  isOutage(node: NodeId, error: Op): boolean {
    if (!this.wereHealthy.has(node)) return false;
    if (this.#sharding.hasUnclearRoles && isReferral(error, this.#access)) return false;
    if (this.mustServe(node)) return true;
    if (isDeliberate(error, this.#access) || this.isCommon(error)) return false;
    return this.#refuseDeliberately || isUnreached(error) || this.#sharding.rulesOut(error);
  }
}
