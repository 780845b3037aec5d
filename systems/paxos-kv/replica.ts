// A replica is acceptor, proposer and learner at once. This is what they stand on: timers, disk,
// messages, and the state machine whose commands are the values that were chosen.

import { extended, type Json, type JsonObject } from '../../src/base/json.ts';
import type { NodeEnv, NodeId } from '../../src/node/types.ts';
import type { ProposalDone, ReadDone, ReplicatedLog } from '../replicated/log.ts';
import type { StateMachine } from '../replicated/machine.ts';
import { Waiting } from '../replicated/waiting.ts';
import { Disk } from '../wire/disk.ts';
import { inOrder } from '../wire/node-order.ts';
import { Acceptor } from './acceptor.ts';
import { Learner } from './learner.ts';
import { Ledger } from './ledger.ts';
import type * as messages from './messages.ts';
import { Proposer } from './proposer.ts';
import type { Settings } from './settings.ts';

/** A replica that is not used until `start()` has returned. */
export class PaxosReplica implements ReplicatedLog {
  readonly prefix = 'paxos_';
  readonly members: readonly NodeId[];
  readonly acceptor: Acceptor;
  readonly learner: Learner;
  readonly ledger: Ledger;
  readonly #env: NodeEnv;
  readonly #machine: StateMachine;
  readonly #settings: Settings;
  readonly #disk: Disk;
  readonly #proposer: Proposer;
  readonly #waiting = new Waiting();
  /** Ticks since a leader was heard; for a leader, since a majority has followed. */
  #silentTicks = 0;
  #patienceTicks = 0;
  /** When it has asked last whether it may serve reads. */
  #askedAt = 0;

  constructor(env: NodeEnv, machine: StateMachine, settings: Settings) {
    this.#env = env;
    this.#machine = machine;
    this.#settings = settings;
    this.#disk = new Disk(env);
    this.members = inOrder([env.id, ...env.peers]);
    this.acceptor = new Acceptor(settings.leaseMs, this.#now);
    this.ledger = new Ledger(env.storage, this.acceptor);
    this.#proposer = new Proposer(env.id, this.members, env.bugs);
    this.learner = new Learner(env.bugs);
  }

  get leader(): NodeId | null {
    const leader = this.acceptor.leader(this.#now);
    // Its own lease goes on for a while after it has given up.
    return leader === this.#env.id && !this.#leads ? null : leader;
  }

  get #leads(): boolean {
    return this.#proposer.role === 'leader';
  }

  /** Nobody else can lead: it counts from its question, and acceptors from when they heard it. */
  get #hasLease(): boolean {
    return this.#now < this.#proposer.confirmedAt + this.#settings.leaseMs;
  }

  get #now(): number {
    return this.#env.clock.monotonic();
  }

  /** Throws where the disk holds damaged data. */
  start(): void {
    this.ledger.load();
    const { slot, state } = this.ledger.snapshot;
    if (slot > 0) this.#machine.restore(state);
    this.learner.skipTo(slot);
    this.#bePatient();
    // Nodes that start together must not lose their patience together.
    const { clock, random } = this.#env;
    clock.setTimer(random.float() * this.#settings.heartbeatMs, () => this.#tick());
  }

  receive(from: NodeId, message: messages.PaxosMessage): void {
    if (message.type === 'paxos_prepare') this.#onPrepare(from, message);
    else if (message.type === 'paxos_promised') this.#onPromised(from, message);
    else if (message.type === 'paxos_accept') this.#onAccept(from, message);
    else if (message.type === 'paxos_heartbeat') this.#onAccept(from, message);
    else if (message.type === 'paxos_accepted') this.#onAccepted(from, message);
    else if (message.type === 'paxos_heard') this.#onAccepted(from, message);
    else if (message.type === 'paxos_refused') this.#onRefused(message);
    else if (message.type === 'paxos_snapshot') this.#onSnapshot(message);
  }

  propose(command: Json, done: ProposalDone): void {
    if (this.#leads) {
      const proposal = this.#proposer.propose(command, this.#now);
      this.#waiting.command(proposal.slot, done);
      this.#sendAccept(this.members, [proposal]);
    } else done({ kind: 'refused', reason: 'not-leader' });
  }

  /** The leader alone serves reads. */
  read(done: ReadDone): void {
    if (this.#leads) {
      this.#waiting.read(done, this.#now);
      this.#serveReads();
    } else done('unavailable');
  }

  status(): JsonObject {
    const { leader } = this;
    const { role } = this.#proposer;
    return { role, leader, ballot: this.acceptor.promised, applied: this.learner.applied };
  }

  // As acceptor.

  #onPrepare(from: NodeId, { ballot, open }: messages.Prepare): void {
    if (this.acceptor.isLeasedToOther(from, this.#now)) return;
    if (open <= this.ledger.snapshot.slot) {
      // What it has voted for there it does not know any more.
      this.#sendSnapshot(from);
    } else if (this.#promise(from, ballot)) {
      this.#bePatient();
      const votes = this.acceptor.votesFrom(open);
      this.#disk.afterSync(() => this.#send(from, { type: 'paxos_promised', ballot, votes }));
    }
  }

  #onAccept(from: NodeId, { ballot, proposals, chosen, sentAt }: messages.Accept): void {
    if (!this.#promise(from, ballot)) return;
    if (from !== this.#env.id) this.#stepDown();
    this.acceptor.lease(from, this.#now);
    const votes = proposals.map((proposal) => extended(proposal, { ballot }));
    this.acceptor.vote(votes);
    this.ledger.voted(votes);
    this.#learnOwnVotes(ballot, chosen);
    const { applied } = this.learner;
    const missing = applied < chosen ? applied + 1 : null;
    const slots = votes.map(({ slot }) => slot);
    const type = slots.length === 0 ? 'paxos_heard' : 'paxos_accepted';
    const answer = () => this.#send(from, { type, ballot, slots, missing, sentAt });
    if (slots.length === 0 || this.#env.bugs.has('unsynced-vote')) answer();
    else this.#disk.afterSync(answer);
  }

  /** Tells a proposer of the higher ballot that it has promised, where there is one. */
  #promise(proposer: NodeId, ballot: number): boolean {
    const { promised } = this.acceptor;
    if (!this.acceptor.promise(ballot) && !this.#env.bugs.has('broken-promise')) {
      this.#send(proposer, { type: 'paxos_refused', ballot: promised });
      return false;
    }
    if (ballot > promised) this.ledger.promised(ballot);
    return true;
  }

  // As proposer.

  #tick(): void {
    this.#env.clock.setTimer(this.#settings.heartbeatMs, () => this.#tick());
    // Ticks are counted, and not the time: after a pause what has come meanwhile is read first.
    if (++this.#silentTicks <= this.#patienceTicks) {
      if (this.#leads) this.#sendAccept(this.members, []);
    } else if (this.#leads) this.#stepDown();
    else this.#campaign();
  }

  /** Bears silence for longer than a lease, and not for as long as the others do. */
  #bePatient(): void {
    const leaseTicks = Math.ceil(this.#settings.leaseMs / this.#settings.heartbeatMs);
    this.#silentTicks = 0;
    this.#patienceTicks = leaseTicks + this.#env.random.int(leaseTicks + 1);
  }

  #campaign(): void {
    this.#stepDown();
    const ballot = this.#proposer.prepare(this.acceptor.promised);
    this.#env.log('became-candidate', { ballot });
    // On disk first: no later life may have other values chosen in the same ballot.
    this.#promise(this.#env.id, ballot);
    this.#disk.afterSync(() => this.#sendPrepare(ballot));
  }

  #sendPrepare(ballot: number): void {
    if (this.#proposer.role !== 'candidate' || this.#proposer.ballot !== ballot) return;
    const open = this.learner.applied + 1;
    for (const member of this.members) this.#send(member, { type: 'paxos_prepare', ballot, open });
  }

  #onPromised(from: NodeId, { ballot, votes }: messages.Promised): void {
    if (this.#proposer.role !== 'candidate' || this.#proposer.ballot !== ballot) return;
    const open = this.learner.applied + 1;
    const proposals = this.#proposer.promised(from, votes, open, this.#now);
    if (proposals === null) return;
    this.#env.log('became-leader', { ballot, open, inherited: this.#proposer.inherited });
    this.#sendAccept(this.members, proposals);
  }

  #onAccepted(from: NodeId, { ballot, slots, missing, sentAt }: messages.Accepted): void {
    if (!this.#leads || this.#proposer.ballot !== ballot) return;
    if (this.#proposer.heard(from, sentAt)) this.#bePatient();
    for (const slot of slots) {
      const chosen = this.#proposer.accepted(from, slot);
      if (chosen !== null) this.learner.learn(chosen);
    }
    this.#apply();
    if (slots.length === 0) this.#sendAgain(from, missing, sentAt);
  }

  /** Somebody can follow only a higher ballot. While it has a lease, nobody else can take one. */
  #onRefused({ ballot }: messages.Refused): void {
    if (this.#proposer.role === 'follower' || ballot <= this.#proposer.ballot) return;
    this.#promise(this.#env.id, ballot);
    if (this.#hasLease) this.#campaign();
    else this.#stepDown();
  }

  /**
   * A replica has answered a heartbeat, but not what was sent before that: it may be lost. Where it
   * lacks what was chosen, that is proposed again: nothing else can be, in any ballot (P2). The
   * leader has voted for all of it itself.
   */
  #sendAgain(to: NodeId, missing: number | null, before: number): void {
    const { applied } = this.learner;
    if (missing !== null && missing <= this.ledger.snapshot.slot) this.#sendSnapshot(to);
    const proposals = this.acceptor
      .votesFrom(missing ?? applied + 1)
      .filter(({ slot }) => slot <= applied || this.#proposer.awaits(to, slot, before));
    if (proposals.length > 0) this.#sendAccept([to], proposals);
  }

  #sendAccept(members: readonly NodeId[], proposals: readonly messages.Proposal[]): void {
    const type = proposals.length === 0 ? 'paxos_heartbeat' : 'paxos_accept';
    const { ballot } = this.#proposer;
    const { applied: chosen } = this.learner;
    const sentAt = this.#now;
    for (const to of members) this.#send(to, { type, ballot, proposals, chosen, sentAt });
  }

  /**
   * A read is served once all is applied that may have been chosen before this leader, and once a
   * majority has followed since it came in; with a lease that is certain without asking.
   */
  #serveReads(): void {
    const { confirmedAt, inherited } = this.#proposer;
    if (this.learner.applied < inherited) return;
    const isCertain = this.#hasLease || this.#env.bugs.has('endless-lease');
    const until = this.#settings.leaseReads && isCertain ? this.#now : confirmedAt;
    const areLeft = this.#waiting.serveReads(until);
    // One question at a time: the reads that come in meanwhile share the next.
    if (areLeft && confirmedAt >= this.#askedAt) {
      this.#askedAt = this.#now;
      this.#sendAccept(this.members, []);
    }
  }

  #stepDown(): void {
    this.#bePatient();
    this.#proposer.stop();
    this.#waiting.dismiss();
  }

  // As learner.

  /**
   * The leader knows what was chosen up to a slot. Where this replica has voted in its ballot, that
   * is its vote: a ballot proposes one value for a slot.
   */
  #learnOwnVotes(ballot: number, chosen: number): void {
    for (let slot = this.learner.applied + 1; slot <= chosen; slot++) {
      const vote = this.acceptor.votes.get(slot);
      const isThat = vote?.ballot === ballot || this.#env.bugs.has('stale-vote');
      if (vote !== undefined && isThat) this.learner.learn(vote);
    }
    this.#apply();
  }

  #apply(): void {
    for (let next = this.learner.next(); next !== null; next = this.learner.next()) {
      const { slot, value } = next;
      const result = value === null ? null : this.#machine.apply(slot, value);
      this.#waiting.applied(slot, result);
    }
    this.#serveReads();
    const { applied: slot } = this.learner;
    // A large state is not written for a few slots.
    const slots = Math.max(this.#settings.snapshotSlots, this.#machine.size);
    if (slot - this.ledger.snapshot.slot < slots) return;
    this.ledger.compact({ slot, state: this.#machine.snapshot() });
  }

  #sendSnapshot(to: NodeId): void {
    this.#send(to, { type: 'paxos_snapshot', snapshot: this.ledger.snapshot });
  }

  /** Who leads knows all that was chosen: what still comes then is late. */
  #onSnapshot({ snapshot }: messages.Install): void {
    if (this.#leads || snapshot.slot <= this.learner.applied) return;
    this.#machine.restore(snapshot.state);
    this.learner.skipTo(snapshot.slot);
    this.ledger.compact(snapshot);
    // That may be what was missing for a promise.
    const { ballot } = this.#proposer;
    this.#disk.afterSync(() => this.#sendPrepare(ballot));
  }

  #send(to: NodeId, message: messages.PaxosMessage): void {
    if (to === this.#env.id) this.receive(to, message);
    else this.#env.send(to, message);
  }
}
