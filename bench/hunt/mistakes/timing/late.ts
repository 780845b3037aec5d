// Mistakes that show only when a late or duplicated message arrives after a particular change.

import type { Mistake } from '../mistake.ts';

export const lateMistakes: readonly Mistake[] = [
  {
    id: 'late-1',
    system: 'primary-backup',
    group: 'late-message',
    file: 'primary-backup/member.ts',
    from: 'contents.view <= this.copy.view',
    to: 'contents.view === this.copy.view',
    breaks:
      'Acknowledged writes are kept. A state transfer of an earlier view arrives after a view change and rolls the node back.',
  },
  {
    id: 'late-2',
    system: 'paxos-kv',
    group: 'late-message',
    file: 'paxos-kv/replica.ts',
    from: ' || this.#proposer.ballot !== ballot) return;\n    const open = this.learner.applied + 1;\n    const',
    to: ') return;\n    const open = this.learner.applied + 1;\n    const',
    breaks:
      'A chosen value never changes. A promise for an earlier ballot counts in a later campaign, so the new leader misses the votes cast in between.',
  },
  {
    id: 'late-3',
    system: 'two-phase-commit',
    group: 'late-message',
    file: 'two-phase-commit/participant.ts',
    from: ' || life !== this.#context.life()',
    to: '',
    breaks:
      'Transactions are serializable. A restarted participant runs a late copy of a request again and votes yes, although the coordinator uses reads from before the crash.',
  },
  {
    id: 'late-4',
    system: 'raft-kv',
    group: 'late-message',
    file: 'raft/replica/read-queue.ts',
    from: 'raft.hardState.life * 2 ** 32',
    to: 'raft.hardState.life',
    breaks:
      'Reads are linearizable. A restarted follower reuses request ids, and takes a late read index for the reply to a new request.',
  },
  {
    id: 'late-5',
    system: 'file-store',
    group: 'late-message',
    file: 'file-store/chunk-server.ts',
    from: 'known !== version',
    to: '(known ?? 0) < Number(version)',
    breaks:
      'An acknowledged record stays at its offset. A replica accepts a late write of the previous lease, at an offset that the new primary also assigns.',
  },
  {
    id: 'late-6',
    system: 'primary-backup',
    group: 'late-message',
    file: 'primary-backup/member.ts',
    from: 'view !== copy.view',
    to: 'Number(view) > copy.view',
    breaks:
      'All replicas apply the same operations. A backup applies a late write of the previous view, and skips the operation that the new primary puts at that index.',
  },
];
