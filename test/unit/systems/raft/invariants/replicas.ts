// Replicas made by hand, to be looked at by invariants.

import type { Message, NodeId } from '../../../../../src/node/types.ts';
import type { LookInside } from '../../../../../src/system/invariant.ts';
import { RaftLog } from '../../../../../systems/raft/core/log.ts';
import type { Role } from '../../../../../systems/raft/core/types.ts';
import type { WatchReplica } from '../../../../../systems/raft/invariants/replicas.ts';

/** As much of a replica as invariants look at, to be changed by tests. */
export class FakeReplica {
  readonly id: NodeId;
  readonly life: number;
  readonly disk = { written: 0, synced: 0 };
  messages: Message[] = [];
  readonly machine = { state: 'empty', size: 1, snapshot: () => this.machine.state };
  /** An election timeout is a second. */
  readonly settings = {
    ...{ snapshotEntries: 3, keepEntries: 1 },
    ...{ tickMs: 100, electionTicks: 10, heartbeatTicks: 2 },
  };
  readonly raft = {
    role: 'follower' as Role,
    term: 1,
    vote: null as NodeId | null,
    hardStateDurable: true,
    log: new RaftLog(0, 0, [], 0),
    config: { peers: ['a', 'b'] },
    snapshot: null as { readonly index: number } | null,
    granted: new Set<NodeId>(),
    confirmingReads: [] as { readonly round: number; readonly index: number }[],
    ledTicks: 0,
    progress: new Map<NodeId, { match: number; heardAt: number; round: number }>(),
  };

  constructor(id: NodeId, life = 1) {
    this.id = id;
    this.life = life;
  }

  /** Puts entries of these terms at the end of its log, and on its disk. */
  append(...terms: readonly number[]): this {
    for (const term of terms) {
      this.raft.log.append({ term, data: null });
      this.disk.written++;
    }
    return this;
  }

  sync(): this {
    this.disk.synced = this.disk.written;
    return this;
  }

  commit(index: number): this {
    this.raft.log.commitTo(index);
    this.raft.log.applied = this.raft.log.commit;
    return this;
  }

  lead(term: number): this {
    this.raft.role = 'leader';
    this.raft.term = term;
    return this;
  }
}

/** A watch over replicas: `look` is the end of a turn. */
export function watching(begin: () => WatchReplica) {
  const watch = begin();
  const looks = new Map<FakeReplica, LookInside>();
  return (replica: FakeReplica): string | null => {
    const look: LookInside = looks.get(replica) ?? watch(replica as never);
    looks.set(replica, look);
    return look(0)?.summary ?? null;
  };
}
