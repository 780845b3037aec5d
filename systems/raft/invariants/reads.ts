// What must hold of reads (ReadIndex, dissertation 6.4).

import type { NodeId } from '../../../src/node/types.ts';
import { includeMajority } from '../../replicated/group.ts';
import { voterSets } from '../core/configuration.ts';
import type { ConfirmingRead, RaftState } from '../core/state.ts';
import type { WatchedReplica, WatchReplica } from './replicas.ts';

/**
 * A leader knows what is committed once an entry of its own term is, and that it still led when a
 * read came in once a majority has answered a later heartbeat.
 */
export function readsAreConfirmed(): WatchReplica {
  return (replica) => {
    const { id, raft } = replica;
    /** For each waiting read, the first round that had not been sent before it began to wait. */
    const waiting = new Map<ConfirmingRead, number>();
    let heartbeats = new Heartbeats(0);
    return () => {
      const { term, confirmingReads } = raft;
      // A leader that steps down drops its reads without serving them.
      if (raft.role !== 'leader' || term !== heartbeats.term) {
        waiting.clear();
        heartbeats = new Heartbeats(term);
      }
      const nextRound = heartbeats.sent + 1;
      heartbeats.follow(replica);
      for (const read of confirmingReads) {
        if (waiting.has(read)) continue;
        waiting.set(read, nextRound);
        if (raft.log.termAt(read.index) === term) continue;
        const summary = `${id}, the leader in term ${term}, would serve a read at entry ${read.index} before committing an entry of its own term`;
        return { summary, nodes: [id], values: { index: read.index, term } };
      }
      if (waiting.size === confirmingReads.length) return null;
      for (const [read, round] of waiting) {
        if (confirmingReads.includes(read)) continue;
        waiting.delete(read);
        if (isQuorum(raft, [id, ...heartbeats.acknowledgers(round)])) continue;
        const summary = `${id} served a read before a majority acknowledged heartbeat ${round}, the first after the read arrived`;
        return { summary, nodes: [id], values: { round, term } };
      }
      return null;
    };
  };
}

/** The heartbeats of one term as the network carried them, whatever the leader has recorded. */
class Heartbeats {
  readonly term: number;
  /** The highest round that was sent. */
  sent = 0;
  readonly #acknowledged = new Map<NodeId, number>();

  constructor(term: number) {
    this.term = term;
  }

  follow({ id, messages, group }: WatchedReplica): void {
    for (const { src, body } of messages) {
      if (body.type !== (src === id ? 'raft_heartbeat' : 'raft_heartbeat_reply')) continue;
      if (body['term'] !== this.term || body['group'] !== group) continue;
      const round = Number(body['round']);
      if (src === id) this.sent = Math.max(this.sent, round);
      else if (round <= this.sent && round > (this.#acknowledged.get(src) ?? 0))
        this.#acknowledged.set(src, round);
    }
  }

  /** The nodes that have acknowledged this round or a later one. */
  acknowledgers(round: number): readonly NodeId[] {
    const nodes: NodeId[] = [];
    for (const [node, latest] of this.#acknowledged) if (latest >= round) nodes.push(node);
    return nodes;
  }
}

function isQuorum({ log, config }: Readonly<RaftState>, nodes: readonly NodeId[]): boolean {
  if (log.configuration === null) return 2 * nodes.length > config.peers.length + 1;
  return voterSets(log.configuration).every((voters) => includeMajority(nodes, voters));
}
