// What happened to the locks of a node in its last turn, entry by entry of the log. The invariants
// of the lock service ask for that, so it is found out once.

import type {
  FollowLife,
  InspectedNode,
  LookInside,
  WatchLife,
} from '../../../src/system/invariant.ts';
import type { RaftLog } from '../../raft/core/log.ts';
import type { LockCommand } from '../commands.ts';
import type { LockNodeState } from '../lock-node.ts';
import type { Holder, LockName } from '../lock-record.ts';

/** A lock that the commands of a turn spoke of. */
export interface LockChange {
  readonly lock: LockName;
  /** Null where nobody held it, or where this life has not seen who did. */
  readonly before: Holder | null;
  readonly now: Holder | null;
  /** All that was carried out in the turn. */
  readonly commands: readonly LockCommand[];
  /** Up to which entry the node had come before. */
  readonly appliedBefore: number;
}

/** One life of a node of the service, followed from turn to turn. */
export class FollowedService {
  readonly id: string;
  readonly state: LockNodeState;
  readonly #holders = new Map<LockName, Holder>();
  #applied: number;
  /** What happened in the last turn. */
  changes: readonly LockChange[] = [];

  constructor({ id, state }: InspectedNode) {
    this.id = id;
    this.state = state as LockNodeState;
    this.#applied = this.state.raft.log.applied;
  }

  /** A turn is over; whether it changed a lock. */
  follow(): boolean {
    if (this.state.raft.log.applied === this.#applied) return false;
    this.changes = this.#follow();
    return this.changes.length > 0;
  }

  #follow(): readonly LockChange[] {
    const { log } = this.state.raft;
    const appliedBefore = this.#applied;
    this.#applied = log.applied;
    // A snapshot came from elsewhere, or the log was cut behind a long turn: nobody here saw what
    // led to who holds the locks now.
    const isUnseen = log.offset > appliedBefore;
    if (isUnseen) this.#holders.clear();
    const commands = commandsOf(log, Math.max(appliedBefore, log.offset), log.applied);
    const changes: LockChange[] = [];
    for (const lock of isUnseen ? this.#held() : this.#concerned(commands)) {
      const before = this.#holders.get(lock) ?? null;
      const now = this.state.machine.holder(lock);
      if (now === null) this.#holders.delete(lock);
      else this.#holders.set(lock, now);
      if (before !== now) changes.push({ lock, before, now, commands, appliedBefore });
    }
    return changes;
  }

  *#held(): Generator<LockName> {
    for (const { key } of this.state.machine.leases()) {
      if (key.startsWith('lock/')) yield key.slice('lock/'.length);
    }
  }

  /** The locks that commands speak of; the end of a session is that of all it holds. */
  #concerned(commands: readonly LockCommand[]): ReadonlySet<LockName> {
    const locks = new Set<LockName>();
    for (const command of commands) {
      if ('lock' in command) locks.add(command.lock);
      else if (command.kind !== 'expire') continue;
      else if (command.lease.startsWith('session/')) {
        for (const lock of this.#holders.keys()) locks.add(lock);
      } else locks.add(command.lease.slice(command.lease.indexOf('/') + 1));
    }
    return locks;
  }
}

/** The commands after the entry `from`, up to `to`. */
export function commandsOf(log: RaftLog, from: number, to: number): readonly LockCommand[] {
  const commands: LockCommand[] = [];
  for (const { data } of log.slice(from + 1, to - from)) {
    if (data !== null) commands.push(data as LockCommand);
  }
  return commands;
}

/** By the state of a life, which is its own. */
const followed = new WeakMap<object, FollowedService>();

function followedOf(node: InspectedNode): FollowedService | null {
  const state = node.state as Partial<LockNodeState>;
  // The protected store has no leases.
  if (state.leaseMs === undefined) return null;
  const service = followed.get(state) ?? new FollowedService(node);
  followed.set(state, service);
  return service;
}

export const followService: FollowLife = (node) => {
  const service = followedOf(node);
  return () => service?.follow() ?? false;
};

/** `begin` begins the watch over a run; the protected store is left out. */
export function ofService(begin: () => (service: FollowedService) => LookInside): () => WatchLife {
  return () => {
    const watch = begin();
    return (node) => {
      const service = followedOf(node);
      return service === null ? null : watch(service);
    };
  };
}
