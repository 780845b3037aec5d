// Learns how each node of a cluster answers while it is healthy. Followers may serve requests, forward
// them or refuse them, so the same error is normal in one cluster and an outage in another.

import { NOT_OFFERED, type Workload } from '../../../workloads/workload.ts';
import { httpStatusOf, isUnavailable, isUnreached } from '../../history/expected-error.ts';
import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';
import { isRegularRefusal } from '../recovery/service.ts';
import { changesState } from '../untested.ts';

export type Access = 'read' | 'write';

/** Nodes that serve in turn this often, and for this long, are not just successive leaders. */
const TURNS = { minimum: 10, spanNs: 2e9 };
const PATTERNS_MAX = 100;

/** What is known about either reads or writes. */
class Answers {
  readonly requested = new Set<NodeId>();
  readonly served = new Set<NodeId>();
  /** By node and pattern: the errors that it returned while it was healthy. */
  readonly refusals = new Map<NodeId, Map<string, Op>>();
  /** The nodes whose latest answer was not that of a healthy node. */
  readonly failing = new Set<NodeId>();
  followersServe = false;
  /** A healthy node both served and referred to another one, as in a sharded store. */
  isMixed = false;
  turns: { node: NodeId; count: number; readonly since: number } | null = null;
}

export class NodeBaseline {
  readonly #operations: Workload['operations'];
  readonly #names: readonly NodeId[];
  readonly #hasOneLeader: () => boolean;
  readonly #answers = { read: new Answers(), write: new Answers() };
  readonly #open = new Map<Op['process'], Op>();
  readonly #lastErrors = new Map<NodeId, Op>();
  #servedAt = Number.POSITIVE_INFINITY;
  #faultAt: number | null = null;
  #activeFaults = 0;

  constructor(
    operations: Workload['operations'],
    names: readonly NodeId[],
    hasOneLeader: () => boolean,
  ) {
    this.#operations = operations;
    this.#names = names;
    this.#hasOneLeader = hasOneLeader;
  }

  accessOf(op: Op): Access {
    return changesState(op, this.#operations) ? 'write' : 'read';
  }

  /** Takes each event of the history. */
  op(op: Op): void {
    if (op.process === 'nemesis') this.#noteFault(op);
    else if (op.type === 'invoke') this.#open.set(op.process, op);
    else {
      const invocation = this.#open.get(op.process);
      this.#open.delete(op.process);
      if (invocation?.node !== undefined) this.#complete(invocation.node, invocation, op);
    }
  }

  #noteFault({ f, time }: Op): void {
    if (f.endsWith('-start')) this.#activeFaults++;
    if (f.endsWith('-heal')) this.#activeFaults--;
    this.#faultAt = time;
    for (const answers of Object.values(this.#answers)) answers.turns = null;
  }

  #complete(node: NodeId, invocation: Op, completion: Op): void {
    if (completion.error?.code === NOT_OFFERED) return;
    const answers = this.#answers[this.accessOf(invocation)];
    answers.requested.add(node);
    if (completion.type === 'ok') {
      this.#noteSuccess(node, answers, completion.time);
      return;
    }
    if (invocation.time < this.#servedAt) return;
    this.#lastErrors.set(node, completion);
    if (this.#activeFaults <= 0 && invocation.time >= (this.#faultAt ?? 0))
      this.#learn(node, answers, completion);
    if (this.isHealthyError(node, completion)) answers.failing.delete(node);
    else if (!isRegularRefusal(completion, this.#operations)) answers.failing.add(node);
  }

  #noteSuccess(node: NodeId, answers: Answers, time: number): void {
    this.#servedAt = Math.min(this.#servedAt, time);
    answers.served.add(node);
    answers.failing.delete(node);
    if (this.#faultAt === null) {
      // Its errors so far were those of its start.
      answers.refusals.delete(node);
      answers.followersServe ||= answers.served.size > 1;
    } else if (this.#activeFaults <= 0 && (answers.refusals.size === 0 || this.#hasOneLeader())) {
      answers.turns ??= { node, count: 0, since: time };
      const { turns } = answers;
      if (turns.node === node) return;
      turns.node = node;
      answers.followersServe ||=
        ++turns.count >= TURNS.minimum && time - turns.since >= TURNS.spanNs;
    }
  }

  #learn(node: NodeId, answers: Answers, error: Op): void {
    const isBeforeFaults = this.#faultAt === null;
    if (answers.served.has(node)) {
      answers.isMixed ||= isBeforeFaults && refersElsewhere(error);
      return;
    }
    // A written plan may begin before a node has had a request. Its first response then counts.
    if (!isBeforeFaults && (answers.refusals.has(node) || isUnreached(error))) return;
    const known = answers.refusals.get(node) ?? new Map<string, Op>();
    if (known.size < PATTERNS_MAX) known.set(this.#patternOf(error), error);
    answers.refusals.set(node, known);
  }

  /** Leaves out the parts that vary: names of nodes, addresses, keys and ids. */
  #patternOf(op: Op): string {
    const text = this.#names.reduce((rest, id) => rest.replaceAll(id, '0'), op.error?.text ?? '');
    return `${classOf(op)} ${text.replace(/\w+/g, (word) => (/\d/.test(word) ? '0' : word))}`;
  }

  /** Whether this node could return this error while it is healthy. */
  isHealthyError(node: NodeId, error: Op): boolean {
    const { served, refusals, followersServe, isMixed } = this.#answers[this.accessOf(error)];
    if (followersServe && !isMixed && served.has(node)) return false;
    if (refersElsewhere(error)) return true;
    const pattern = this.#patternOf(error);
    return [...refusals.values()].some((known) => known.has(pattern));
  }

  /** For an error that is not healthy: whether the run has seen enough to be sure of that. */
  isOutage(node: NodeId, error: Op): boolean {
    const { refusals, followersServe } = this.#answers[this.accessOf(error)];
    const known = [...refusals.values()].flatMap((patterns) => [...patterns.values()]);
    const isUnlike = known.every((each) => classOf(each) !== classOf(error));
    if (followersServe) return this.hasServed(node);
    return isUnlike && (known.length > 0 || (isUnreached(error) && this.hasServed(node)));
  }

  hasServed(node: NodeId): boolean {
    return Object.values(this.#answers).some(({ served }) => served.has(node));
  }

  /** Whether a node has completed an operation since the cluster began to serve. */
  hasAnswered(node: NodeId): boolean {
    return this.hasServed(node) || this.#lastErrors.has(node);
  }

  /** Whether a node serves reads in any role. */
  alwaysReads(node: NodeId): boolean {
    const { followersServe, isMixed, served } = this.#answers.read;
    return followersServe && !isMixed && served.has(node);
  }

  getsWrites(node: NodeId): boolean {
    return this.#answers.write.requested.has(node);
  }

  isFailing(node: NodeId, access: Access): boolean {
    return this.#answers[access].failing.has(node);
  }

  /** The last error of a node that never served, unless a follower's role explains that. */
  unexplainedError(node: NodeId, hasLeader: boolean): Op | null {
    const error = this.#lastErrors.get(node);
    if (error === undefined || this.hasServed(node)) return null;
    if (isRegularRefusal(error, this.#operations)) return null;
    const { read, write } = this.#answers;
    if (read.followersServe || write.followersServe) return error;
    const isDeclared = [...(write.refusals.get(node)?.values() ?? [])].some(
      (each) => each.type === 'fail' && !isUnreached(each),
    );
    // Followers that refuse in words of their own all do so alike.
    const patterns = [...this.#answers[this.accessOf(error)].refusals.values()];
    const isShared = patterns.every((known) => known.has(this.#patternOf(error)));
    return (hasLeader && isShared) || isDeclared || refersElsewhere(error) ? null : error;
  }
}

function refersElsewhere(error: Op): boolean {
  // A redirect that was followed to a dead node is an error.
  const isRedirect = [301, 302, 307, 308, 421].includes(httpStatusOf(error) ?? 0);
  return isUnavailable(error) || (isRedirect && !isUnreached(error));
}

function classOf(op: Op): string {
  return `${op.error?.code} ${httpStatusOf(op)}`;
}
