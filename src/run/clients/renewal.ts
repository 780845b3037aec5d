// Decides when a membership change, an election or a new timeout replaces a client. The new client
// gets a new process number, as after an indeterminate result: checkers treat a process as one
// session, and a new connection to another node does not continue that session.

import type { Workload } from '../../../workloads/workload.ts';
import type { Roster } from '../../faults/roster.ts';
import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';
import type { Homes } from './homes.ts';

/** A lock's holder or waiter whose home was removed is replaced after so many failures in a row. */
const FAILURES_MAX = 10;

interface Session {
  readonly nodes: readonly NodeId[];
  readonly home: NodeId;
  holdsLock: boolean;
  failures: number;
  /** Whether its last operation went to another node than its home. */
  isAway: boolean;
  isRecalled: boolean;
}

export class ClientRenewal {
  readonly #roster: Roster;
  readonly #operations: Workload['operations'];
  readonly #initial: Roster['configurations'];
  readonly #sessions = new Map<Op['process'], Session>();
  readonly #homes: Homes;
  #hasRecalled = false;

  constructor(roster: Roster, operations: Workload['operations'], homes: Homes) {
    this.#homes = homes;
    this.#roster = roster;
    this.#operations = operations;
    this.#initial = roster.configurations;
  }

  /** Chooses the nodes of a new client. */
  open(process: number): Pick<Session, 'nodes' | 'home'> {
    const nodes = this.#nodes();
    const home = this.#homes.of(process, nodes);
    this.#sessions.set(process, {
      nodes,
      home,
      holdsLock: false,
      failures: 0,
      isAway: false,
      isRecalled: false,
    });
    return { nodes, home };
  }

  /** The node of a process's client, also before that is open. */
  homeOf(process: number): NodeId {
    return this.#sessions.get(process)?.home ?? this.#homes.of(process, this.#nodes());
  }

  /** The current members that take clients. */
  get clientNodes(): readonly NodeId[] {
    return this.#homes.among(this.#nodes());
  }

  /** A new leader's clients may be connected to the old one, which would hide a split brain. */
  recall(leader: NodeId): void {
    for (const session of this.#sessions.values()) {
      session.isRecalled ||= session.home === leader && session.isAway;
      this.#hasRecalled ||= session.isRecalled;
    }
  }

  /** A client may keep the timeout with which it connected, so a changed one needs new clients. */
  recallAll(): void {
    for (const session of this.#sessions.values()) session.isRecalled = true;
    this.#hasRecalled = true;
  }

  /** Takes each event of the history. */
  op({ type, process, f, node }: Op): void {
    const session = type === 'invoke' ? undefined : this.#sessions.get(process);
    if (session === undefined) return;
    if (type === 'info') this.#sessions.delete(process);
    session.failures = type === 'ok' ? 0 : session.failures + 1;
    session.isAway = node !== undefined && node !== session.home;
    const lock = this.#operations[f]?.lock;
    if (lock !== undefined) session.holdsLock = lock === 'requests' && type === 'ok';
  }

  /** False until the first membership change or recall. */
  get isNeeded(): boolean {
    return this.#hasRecalled || this.#roster.configurations !== this.#initial;
  }

  /** Whether to replace an idle client now. Closing one may release its lock, so a holder stays. */
  isDue(process: number): boolean {
    const session = this.#sessions.get(process);
    if (session === undefined) return false;
    const nodes = this.#nodes();
    if (session.holdsLock) return session.failures >= FAILURES_MAX && !nodes.includes(session.home);
    return (
      session.isRecalled ||
      nodes.length !== session.nodes.length ||
      nodes.some((one) => !session.nodes.includes(one))
    );
  }

  /** No node is certainly a member while the only one is being replaced. */
  #nodes(): readonly NodeId[] {
    const { members, active } = this.#roster;
    return members.length > 0 ? members : active;
  }
}
