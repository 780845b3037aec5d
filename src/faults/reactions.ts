// Detects how a system reacts to a fault: a new leader serves, or the cluster serves again. It only
// reads the polls and operations that a run makes anyway, so it does not change a simulation.

import type { Op } from '../history/types.ts';
import type { NodeId } from '../node/types.ts';
import type { Condition } from '../runtime/faults.ts';
import { Leadership, showsElections } from './leadership.ts';
import type { Statuses } from './survey.ts';

/** The observation that satisfied a condition. */
export interface Reaction {
  /** The completion of a successful operation. */
  readonly op: Op;
  /** Null in a system without leaders. */
  readonly leader: NodeId | null;
}

export interface ConditionWatch {
  /** Call once the fault is in effect: earlier operations say nothing about the reaction to it. */
  arm(onHeld: (reaction: Reaction) => void): void;
  cancel(): void;
}

interface Waiting {
  readonly condition: Condition;
  readonly nodes: readonly NodeId[] | undefined;
  readonly oldLeader: NodeId | null;
  /** The nodes, other than the old leader, that were elected since the injection. */
  readonly successors: Set<NodeId>;
  /** The processes whose current operation began after the statuses satisfied the condition. */
  readonly witnesses: Set<Op['process']>;
  isReported: boolean;
  leader: NodeId | null;
  onHeld: ((reaction: Reaction) => void) | null;
}

/** Whether a successful operation was a write that this leader served. */
type IsWriteOn = (op: Op, leader: NodeId) => boolean;

export class Reactions {
  readonly #isWriteOn: IsWriteOn | undefined;
  readonly #writes: ReadonlySet<string>;
  readonly #waiting = new Set<Waiting>();
  readonly #listeners = new Set<(op: Op) => void>();
  #leadership = new Leadership();
  /** The first leader, and then the latest one that served a write. */
  #serving: NodeId | null = null;
  #servedFailovers = 0;
  #hasShownElections = false;

  /** Without `isWriteOn`, every election counts as a failover, and every write as the leader's. */
  constructor(
    operations: Readonly<Record<string, { readonly idempotent?: boolean }>>,
    isWriteOn?: IsWriteOn,
  ) {
    this.#isWriteOn = isWriteOn;
    const all = Object.keys(operations);
    // A node without a quorum may still answer reads, so they count only if there are no writes.
    const writes = all.filter((f) => operations[f]?.idempotent !== true);
    this.#writes = new Set(writes.length > 0 ? writes : all);
  }

  get leadership(): Leadership {
    return this.#leadership;
  }

  /** Null if no node has ever led. */
  get failovers(): number | null {
    const { failovers } = this.#leadership;
    return failovers === null || this.#isWriteOn === undefined ? failovers : this.#servedFailovers;
  }

  /** Whether a node has reported a term or a candidate's role, or has claimed to succeed a leader. */
  get hasSeenElections(): boolean {
    return this.#hasShownElections || (this.#leadership.failovers ?? 0) > 0;
  }

  /** Forgets the elections of the cluster's start, which are not failovers. */
  startFrom(statuses: Statuses): void {
    this.follow(statuses);
    this.#servedFailovers = 0;
  }

  /** Turns to the leader of another group, whose statuses these are. */
  follow(statuses: Statuses): void {
    this.#leadership = new Leadership();
    this.#leadership.polled(statuses);
    this.#serving = this.#leadership.lastElected;
  }

  /** Call just before the injection: a failover can be over before the injection returns. */
  watch(condition: Condition, nodes?: readonly NodeId[]): ConditionWatch {
    const waiting: Waiting = {
      condition,
      nodes,
      oldLeader: this.#leadership.lastElected,
      successors: new Set(),
      witnesses: new Set(),
      isReported: false,
      leader: null,
      onHeld: null,
    };
    this.#waiting.add(waiting);
    return {
      arm: (onHeld) => {
        waiting.onHeld = onHeld;
      },
      cancel: () => void this.#waiting.delete(waiting),
    };
  }

  /** Returns the nodes whose claims to lead are new. */
  polled(statuses: Statuses): readonly NodeId[] {
    const elected = this.#leadership.polled(statuses);
    const { leaders, lastElected } = this.#leadership;
    this.#serving ??= lastElected;
    for (const status of statuses.values())
      this.#hasShownElections ||= status !== null && showsElections(status);
    for (const waiting of this.#waiting) {
      const { condition, oldLeader, successors } = waiting;
      for (const node of elected) if (node !== oldLeader) successors.add(node);
      const acceptsAny = condition === 'serving';
      const successor = leaders.find((node) => successors.has(node));
      waiting.leader = successor ?? (acceptsAny ? leaders[0] : null) ?? null;
      // `System.isReady` often requires all nodes, which cannot hold while a fault keeps one down.
      waiting.isReported =
        acceptsAny && lastElected === null
          ? [...statuses.values()].some((status) => status !== null)
          : waiting.leader !== null;
      if (!waiting.isReported) waiting.witnesses.clear();
    }
    return elected;
  }

  /** Reports each write that begins from now on and succeeds, with the time of its invocation. */
  watchWrites(onWrite: (invokedAt: number, op: Op) => void, signal: AbortSignal): void {
    const invoked = new Map<Op['process'], number>();
    const listener = (op: Op): void => {
      const { type, process, time, f } = op;
      const invokedAt = invoked.get(process);
      invoked.delete(process);
      if (type === 'invoke' && this.#writes.has(f)) invoked.set(process, time);
      else if (type === 'ok' && invokedAt !== undefined) onWrite(invokedAt, op);
    };
    this.#listeners.add(listener);
    signal.addEventListener('abort', () => this.#listeners.delete(listener), { once: true });
  }

  #isWriteAt(op: Op, node: NodeId): boolean {
    return node === (op.node ?? node) && this.#isWriteOn?.(op, node) !== false;
  }

  #countFailover(op: Op): void {
    const { lastElected: leader, leaders } = this.#leadership;
    if (leader === null || leader === this.#serving || !leaders.includes(leader)) return;
    if (!this.#writes.has(op.f) || !this.#isWriteOn?.(op, leader)) return;
    this.#serving = leader;
    this.#servedFailovers++;
  }

  op(op: Op): void {
    for (const listener of this.#listeners) listener(op);
    if (op.type === 'ok') this.#countFailover(op);
    if (this.#waiting.size === 0 || !this.#writes.has(op.f)) return;
    for (const waiting of this.#waiting) {
      const { isReported, witnesses, leader, onHeld } = waiting;
      if (!isReported || onHeld === null) continue;
      if (op.type === 'invoke') witnesses.add(op.process);
      else if (witnesses.delete(op.process) && op.type === 'ok') {
        const needsLeader = waiting.condition === 'new-leader' && leader !== null;
        if (needsLeader && this.#isWriteOn?.(op, leader) === false) continue;
        if (waiting.nodes?.every((node) => !this.#isWriteAt(op, node))) continue;
        this.#waiting.delete(waiting);
        onHeld({ op, leader });
      }
    }
  }
}
