// What must hold of reads (ReadIndex, dissertation 6.4).

import type { ConfirmingRead, RaftState } from '../core/state.ts';
import type { WatchReplica } from './replicas.ts';

/**
 * A leader knows what is committed once an entry of its own term is, and that it still led when a
 * read came in once a majority has answered a later heartbeat.
 */
export function readsAreConfirmed(): WatchReplica {
  return ({ id, raft }) => {
    let waiting: readonly ConfirmingRead[] = [];
    let ledIn = 0;
    return () => {
      const { confirmingReads: now } = raft;
      if (waiting.length + now.length === 0) return null;
      const isSame = now.length === waiting.length && now.every((read, at) => read === waiting[at]);
      if (isSame && raft.term === ledIn) return null;
      const before = waiting;
      waiting = [...now];
      const hasLed = raft.role === 'leader' && raft.term === ledIn;
      ledIn = raft.term;
      const early = waiting.find(
        (read) => !before.includes(read) && raft.log.termAt(read.index) !== raft.term,
      );
      if (early !== undefined) {
        const summary = `${id} leads in term ${ledIn}, and would serve a read at entry ${early.index}, before an entry of its own was committed`;
        return { summary, nodes: [id], values: { index: early.index, term: ledIn } };
      }
      // Who leads no more answers none of them.
      const served = hasLed ? before.filter((read) => !waiting.includes(read)) : [];
      const hasty = served.find((read) => 2 * confirmations(raft, read) <= raft.progress.size + 1);
      if (hasty === undefined) return null;
      const summary = `${id} served a read that came in before heartbeat ${hasty.round}, which no majority has answered`;
      return { summary, nodes: [id], values: { round: hasty.round, term: ledIn } };
    };
  };
}

/** How many replicas, the leader among them, knew after the read came in that it led. */
function confirmations({ progress }: Readonly<RaftState>, { round }: ConfirmingRead): number {
  let count = 1;
  for (const follower of progress.values()) if (follower.round >= round) count++;
  return count;
}
