// Mistakes that need a crash between an acknowledgement and its sync.

import type { Mistake } from '../mistake.ts';

export const unsyncedMistakes: readonly Mistake[] = [
  {
    id: 'unsynced-1',
    system: 'raft-kv',
    group: 'unsynced',
    file: 'raft/core/replication.ts',
    from: "sendAfterSync(state, from, { type: 'raft_append_reply', term: state.term, match })",
    to: "send(state, from, { type: 'raft_append_reply', term: state.term, match })",
    breaks:
      'A follower acknowledges entries before its sync. If it loses power and the leader is ' +
      'then away, an acknowledged write is lost.',
  },
  {
    id: 'unsynced-2',
    system: 'zab-kv',
    group: 'unsynced',
    file: 'zab-kv/follower.ts',
    from: 'this.#role.send(this.leader, message)',
    to: 'this.#role.send(this.leader, { ...message, place: this.#history.last.place })',
    breaks:
      'A follower acknowledges the end of its history after a sync, including proposals that ' +
      'arrived during it. If it loses power and the leader is then away, an acknowledged ' +
      'write is lost.',
  },
  {
    id: 'unsynced-3',
    system: 'paxos-kv',
    group: 'unsynced',
    file: 'paxos-kv/replica.ts',
    from: 'if (slots.length === 0 ||',
    to: 'if (slots.length === 0 || from === this.#env.id ||',
    breaks:
      'A leader counts its own vote before its sync. If it loses power and the other voters ' +
      'are then away, a chosen value is lost.',
  },
  {
    id: 'unsynced-4',
    system: 'primary-backup',
    group: 'unsynced',
    file: 'primary-backup/member.ts',
    from: '...this.copy.durable,',
    to: '...{ view: this.copy.durable.view, index: this.copy.index },',
    breaks:
      'A backup reports operations that it has not synced. If it loses power and then ' +
      'replaces the primary, an acknowledged write is lost.',
  },
  {
    id: 'unsynced-5',
    system: 'quorum-register',
    group: 'unsynced',
    file: 'registers/replica.ts',
    from: 'versions.every(isSynced)',
    to: 'fresh.length === 0',
    breaks:
      'A replica acknowledges a repeated store while the first is still unsynced. If it loses ' +
      'power and the other holders are then away, a read returns an older value.',
  },
  {
    id: 'unsynced-6',
    system: 'file-store',
    group: 'unsynced',
    file: 'file-store/chunk-server.ts',
    from: 'this.#disk.afterSync(() => this.#quorum.reply(from, body, answer));',
    to: 'this.#disk.afterSync(() => {}); this.#quorum.reply(from, body, answer);',
    breaks:
      'A secondary starts its sync but answers at once. If it loses power and the primary is ' +
      'then away, an acknowledged record is lost.',
  },
];
