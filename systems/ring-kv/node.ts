// A node coordinates reads and writes of any key at its owners, and keeps the keys that it owns.
// While ranges move, quorums of those who had a key and of those who get it both have to answer
// (Lynch and Shvartsman, "RAMBO", 2002). Which ring there is, all nodes agree on by Raft.
//
//   read, write   as in quorum-register, at the owners of the ring that the coordinator knows;
//                 an owner that knows of a later one tells it instead of answering
//   move a range  a quorum of the old owners says what it has
//                 ─► a quorum of the new owners has that on disk ─► the next range
//
// An owner notes a ring on disk before it answers by it. So whoever still goes by the ring of
// before meets an owner that does not, or is done before the range is read.

import { extended, type Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type {
  Body,
  CreateProgram,
  Message,
  NodeEnv,
  NodeId,
  NodeProgram,
} from '../../src/node/types.ts';
import { NO_REPLICA_BUGS } from '../raft/replica/bugs.ts';
import { Replica as LogReplica, type ReplicaState } from '../raft/replica/replica.ts';
import { type KeyVersion, Replica as Registers } from '../registers/replica.ts';
import { isLater, latestOf, type Stamp, type Version } from '../registers/stamps.ts';
import { ReplicaFront } from '../replicated/front.ts';
import { includeMajority } from '../replicated/group.ts';
import { stoppingOnDiskFailure } from '../wire/disk-failure.ts';
import { inOrder } from '../wire/node-order.ts';
import { Quorum } from '../wire/quorum.ts';
import { StableState } from '../wire/stable-state.ts';
import { Placement, RANGES, rangeOf } from './placement.ts';
import { type Ring, type RingCommand, RingMachine, type RingResult } from './ring.ts';
import { type Settings, settingsOf } from './settings.ts';

const LOOK_EVERY_MS = 100;
/** Ranges: a divisor of all. */
const MOVED_AT_ONCE = 8;

type Group = readonly NodeId[];
type Versions = readonly KeyVersion[];

/** What an owner answers. */
interface Answer {
  readonly by: NodeId;
  /** There is a later ring than that of the question, to which nothing was done. */
  readonly newer: Ring | null;
  readonly versions: Versions;
}

/** What invariants look at, besides the replica of the log. */
export interface RingView {
  readonly ring: Ring;
  readonly registers: Pick<Registers, 'synced'>;
  /** What a client was told last; null before there was any. */
  readonly told: { readonly key: string; readonly stamp: Stamp } | null;
  /** Who must have a key, whatever ring comes next. */
  ownersOf(key: string): Group;
}

class RingNode implements NodeProgram, RingView {
  readonly registers: Registers;
  /** The latest that it has heard of, from whomever. */
  ring: Ring;
  told: RingView['told'] = null;
  readonly #env: NodeEnv;
  readonly #settings: Settings;
  readonly #placement: Placement;
  readonly #log: LogReplica;
  readonly #front: ReplicaFront;
  readonly #quorum: Quorum;
  /** The ring that no crash makes this node forget. */
  readonly #fence: StableState<Ring>;
  #isMoving = false;

  constructor(env: NodeEnv) {
    const nodes = inOrder([env.id, ...env.peers]);
    this.#env = env;
    this.#settings = settingsOf(env.options, nodes.length);
    this.#placement = new Placement(this.#settings, env.bugs);
    this.registers = new Registers(env, isLater);
    const machine = new RingMachine(nodes, this.#settings, (ring) => this.#learn(ring));
    this.ring = machine.ring;
    this.#log = new LogReplica(env, machine, NO_REPLICA_BUGS);
    this.#front = new ReplicaFront(env, this.#log, env.peers);
    this.#quorum = new Quorum(env, (body) => void this.#serve(env.id, body));
    this.#fence = new StableState(stoppingOnDiskFailure(env), () => this.ring);
  }

  start(): void {
    this.registers.load();
    this.#learn(this.#fence.load() ?? this.ring);
    this.#log.start();
    this.#look();
  }

  inspect(): ReplicaState & { readonly view: RingView } {
    return { ...this.#log.inspect(), view: this };
  }

  ownersOf(key: string): Group {
    return this.#placement.ownersAmong(this.ring.members)[rangeOf(key)] ?? [];
  }

  receive(message: Message): void {
    const { src, body } = message;
    switch (body.type) {
      case 'answer':
        this.#quorum.answer(src, body);
        break;
      case 'latest':
      case 'store':
      case 'hand-over':
        void this.#serve(src, body);
        break;
      default:
        if (this.#front.isRequest(message)) this.#request(message);
    }
  }

  #request(message: Message): void {
    const { type, key, value = null } = message.body;
    switch (type) {
      case 'read':
        void this.#read(message, String(key));
        break;
      case 'write':
        void this.#write(message, String(key), value);
        break;
      case 'join':
        this.#change(message, { join: Number(value) });
        break;
      case 'leave':
        this.#change(message, { leave: Number(value) });
        break;
      case 'owners':
        this.#front.reply(message, { type: 'owners_ok', value: this.#owners() });
        break;
      case 'status': {
        const { version, members } = this.ring;
        this.#front.reply(message, this.#front.status({ ring: version, members }));
        break;
      }
      default:
        this.#front.error(message, MaelstromError.notSupported, 'unknown request type');
    }
  }

  async #read(message: Message, key: string): Promise<void> {
    const versions = await this.#latest(key);
    if (versions === null) return this.#refuse(message);
    const latest = latestOf(versions);
    const isEverywhere = versions.every(({ stamp }) => !isLater(latest.stamp, stamp));
    if (!isEverywhere && !(await this.#store(key, latest))) return this.#refuse(message);
    this.#tell(message, { type: 'read_ok', value: latest.value }, { key, stamp: latest.stamp });
  }

  async #write(message: Message, key: string, value: Json): Promise<void> {
    const versions = await this.#latest(key);
    if (versions === null) return this.#refuse(message);
    const stamp: Stamp = [latestOf(versions).stamp[0] + 1, this.#quorum.name()];
    if (await this.#store(key, { stamp, value })) {
      return this.#tell(message, { type: 'write_ok' }, { key, stamp });
    }
    // Some may have it, and hand it on.
    this.#front.error(message, MaelstromError.timeout, 'no quorum has said that it has it');
  }

  /** Has a node join or leave; that is answered before its ranges have moved. */
  #change(message: Message, command: RingCommand): void {
    this.#front.propose(message, command, (result) => {
      const { node, refused } = result as RingResult;
      if (refused !== undefined) {
        this.#front.error(message, MaelstromError.preconditionFailed, refused);
      } else this.#front.reply(message, { type: 'change_ok', value: node });
    });
  }

  /** As this node knows it. */
  #owners(): Json {
    const { version, members, next } = this.ring;
    const after = next ?? members;
    return {
      version,
      isMoving: next !== null,
      owners: this.#placement.ownersAmong(after),
      most: this.#placement.most(after.length),
    };
  }

  #latest(key: string): Promise<Versions | null> {
    return this.#ask({ type: 'latest', key }, (ring) => this.#groupsOf(rangeOf(key), ring));
  }

  async #store(key: string, version: Version): Promise<boolean> {
    const body: Body = { type: 'store', versions: [{ key, ...version }] };
    return (await this.#ask(body, (ring) => this.#groupsOf(rangeOf(key), ring))) !== null;
  }

  /** Those who have a range and, while it moves, those who get it. */
  #groupsOf(range: number, { members, next }: Ring): readonly Group[] {
    const rings = next === null ? [members] : [members, next];
    const groups = rings.map((nodes) => this.#placement.ownersAmong(nodes)[range] ?? []);
    return this.#env.bugs.has('new-owners-at-once') ? groups.slice(-1) : groups;
  }

  /** What a quorum of each group answers; null where they do not in time. */
  async #ask(what: Body, groupsOf: (ring: Ring) => readonly Group[]): Promise<Versions | null> {
    const { patienceMs } = this.#settings;
    for (;;) {
      const ring = this.ring;
      const groups = groupsOf(ring);
      const isEnough = (answers: readonly Json[]): boolean => {
        const known = answers as unknown as readonly Answer[];
        const by = known.map((answer) => answer.by);
        return known.some(isRefusal) || groups.every((group) => includeMajority(by, group));
      };
      const nodes = [...new Set(groups.flat())];
      const answers = await this.#quorum.ask(extended(what, { ring }), nodes, {
        isEnough,
        patienceMs,
      });
      if (answers === null) return null;
      const known = answers as unknown as readonly Answer[];
      if (!known.some(isRefusal)) return known.flatMap(({ versions }) => versions);
      for (const { newer } of known) this.#learn(newer);
    }
  }

  /** As an owner. */
  async #serve(from: NodeId, body: Body): Promise<void> {
    this.#quorum.reply(from, body, await this.#answerTo(body));
  }

  async #answerTo(body: Body): Promise<{ readonly [Name in keyof Answer]: Json }> {
    const { id: by, bugs } = this.#env;
    const ring = body['ring'] as Ring;
    this.#learn(ring);
    await this.#note();
    if (ring.version < this.ring.version && !bugs.has('no-fence')) {
      return { by, newer: this.ring, versions: [] };
    }
    const answer = (versions: Versions) => ({
      by,
      newer: null,
      versions: versions as unknown as Json,
    });
    if (body.type === 'latest') {
      const key = String(body['key']);
      return answer([{ key, ...this.registers.read(key) }]);
    }
    if (body.type === 'hand-over') {
      return answer(this.registers.written((key) => rangeOf(key) === body['range']));
    }
    const stored = this.registers.store(body['versions'] as unknown as Versions);
    if (!bugs.has('unsynced-store')) await stored;
    return answer([]);
  }

  /**
   * After a crash the log tells of all rings anew. By one that is older than what this node has as
   * an owner, it would throw that away.
   */
  async #note(): Promise<void> {
    const noted = this.#fence.last?.version ?? 0;
    if (noted >= this.ring.version || this.#env.bugs.has('volatile-ring')) return;
    await new Promise<void>((resolve) => this.#fence.changed(resolve));
  }

  #learn(ring: Ring | null): void {
    if (ring === null || ring.version <= this.ring.version) return;
    this.ring = ring;
    if (ring.next === null) this.registers.keep((key) => this.ownersOf(key).includes(this.#env.id));
  }

  /** Whoever leads the log sees a change through. */
  #look(): void {
    this.#env.clock.setTimer(LOOK_EVERY_MS, () => this.#look());
    const { version, next } = this.ring;
    if (next === null || this.#isMoving || !this.#leads()) return;
    this.#isMoving = true;
    const rest = (): void => {
      this.#isMoving = false;
    };
    void this.#move(version).then((isDone) => {
      if (isDone) this.#log.propose({ settle: version }, rest);
      else rest();
    });
  }

  #leads(): boolean {
    return this.#log.raft.role === 'leader';
  }

  async #move(version: number): Promise<boolean> {
    for (let first = 0; first < RANGES;) {
      if (this.ring.version !== version || !this.#leads()) return false;
      const ranges = Array.from({ length: MOVED_AT_ONCE }, (_, place) => first + place);
      const moved = await Promise.all(ranges.map((range) => this.#moveRange(range)));
      if (moved.every(Boolean)) first += MOVED_AT_ONCE;
    }
    return this.ring.version === version;
  }

  async #moveRange(range: number): Promise<boolean> {
    const [old = [], young = old] = this.#groupsOf(range, this.ring);
    if (young.every((node) => old.includes(node))) return true;
    const donors = this.#env.bugs.has('one-donor') ? old.slice(0, 1) : old;
    const versions = await this.#ask({ type: 'hand-over', range }, () => [donors]);
    if (versions === null) return false;
    const body: Body = { type: 'store', versions: versions as unknown as Json };
    return (await this.#ask(body, () => [young])) !== null;
  }

  #tell(message: Message, body: Body, told: RingView['told']): void {
    this.told = told;
    this.#front.reply(message, body);
  }

  #refuse(message: Message): void {
    this.#front.error(message, MaelstromError.temporarilyUnavailable, 'no quorum answers');
  }
}

const isRefusal = ({ newer }: Answer): boolean => newer !== null;

export const createRingKv: CreateProgram = (env) => new RingNode(env);
