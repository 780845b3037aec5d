// Mistakes in raft-kv, and in the consensus core and the replica that it stands on.

import type { Mistake } from './mistake.ts';

const system = 'raft-kv';

export const raftKvMistakes: readonly Mistake[] = [
  {
    id: 'kv-01',
    system,
    group: 'elections',
    file: 'raft/core/election.ts',
    from: 'const free = state.vote === from || (state.vote === null && state.leader === null);',
    to: 'const free = state.vote === from || state.leader === null;',
    breaks:
      'One leader per term: a node that voted for one candidate votes for another of the same term, as long as neither has won. Both win, and both commit.',
  },
  {
    id: 'kv-02',
    system,
    group: 'elections',
    file: 'raft/core/election.ts',
    from: 'if (candidate.last_term !== lastTerm) return candidate.last_term > lastTerm;',
    to: 'if (candidate.last_term > lastTerm) return true;',
    breaks:
      'A leader has every committed entry: a log that ends in an older term wins if it is longer. A leader that was cut off with entries of its own comes back, is elected, and overwrites what was acknowledged meanwhile.',
  },
  {
    id: 'kv-03',
    system,
    group: 'progress',
    file: 'raft/core/state.ts',
    from: 'if (term > state.term) changeHardState(state, term, null);',
    to: 'if (term > state.term) changeHardState(state, term, state.vote);',
    breaks:
      'A majority serves: the vote is not given back with a new term, so whoever voted for a node votes for no other one. When that node is gone, nobody is elected any more.',
  },
  {
    id: 'kv-04',
    system,
    group: 'elections',
    file: 'raft/core/election.ts',
    from: "state.role = 'candidate';\n  state.granted.clear();",
    to: "state.role = 'candidate';",
    breaks:
      'One leader per term: those who said that they would vote are counted as if they had. A candidate that is cut off in that moment leads with nobody behind it, and the others elect another one for the same term.',
  },
  {
    id: 'kv-05',
    system,
    group: 'replication',
    file: 'raft/core/log.ts',
    from: 'if (this.termAt(index) === entries[i]?.term) continue;',
    to: 'if (index <= this.commit) continue;',
    breaks:
      'What was confirmed stays: a late or repeated message with few entries cuts off those after them, which the follower has confirmed. The leader counts them, commits and is lost; or waits for good for what it believes to be there.',
  },
  {
    id: 'kv-06',
    system,
    group: 'replication',
    file: 'raft/core/progress.ts',
    from: 'this.next = next;\n  }',
    to: 'this.next = next;\n    this.match = next - 1;\n  }',
    breaks:
      'What is committed is on a majority: a new leader takes it that the others have what it has. Those who do not are told to commit what they have instead, and their refusals are held for old ones.',
  },
  {
    id: 'kv-07',
    system,
    group: 'commit-rules',
    file: 'raft/core/reads.ts',
    from: 'commit: Math.min(progress.match, state.log.commit),',
    to: 'commit: state.log.commit,',
    breaks:
      'Only what is committed is applied: a heartbeat tells a follower to commit entries that it may have from an older leader. One that was cut off applies its own before the right ones come.',
  },
  {
    id: 'kv-08',
    system,
    group: 'reads',
    file: 'raft/core/reads.ts',
    from: 'commit: Math.min(match, state.log.commit),',
    to: 'commit: state.log.commit,',
    breaks:
      'Only what is committed is applied: the answer to a read tells a follower to commit what it may have from an older leader. It must ask before its log was put right, soon after it was cut off.',
  },
  {
    id: 'kv-09',
    system,
    group: 'recovery',
    file: 'raft/core/log.ts',
    from: 'this.unpersisted = Math.min(this.unpersisted, index);',
    to: 'this.unpersisted = Math.min(this.unpersisted, this.lastIndex + 1);',
    breaks:
      'What was confirmed survives a crash: entries that replace others are not written to the disk. A node that was cut off with entries of its own has the right ones until it is killed, then the wrong ones again.',
  },
  {
    id: 'kv-10',
    system,
    group: 'progress',
    file: 'raft/core/progress.ts',
    from: 'this.probing = false;\n    return true;',
    to: 'return true;',
    breaks:
      'A majority serves: where the one message is lost by which a leader finds out how far a follower is, it waits for the answer for good. With another node gone there is no majority.',
  },
  {
    id: 'kv-11',
    system,
    group: 'snapshots',
    file: 'raft/core/progress.ts',
    from: 'if (waited < SNAPSHOT_PATIENCE_HEARTBEATS * heartbeatTicks) return false;\n      this.becomeProbe(this.match + 1);',
    to: 'return false;',
    breaks:
      'A majority serves: a snapshot that is lost on its way, to a node that was away for long, is never sent again. With another node gone there is no majority.',
  },
  {
    id: 'kv-12',
    system,
    group: 'snapshots',
    file: 'raft/core/log.ts',
    from: 'this.offset = index;\n    this.offsetTerm = term;',
    to: 'this.offset = index;',
    breaks:
      'A majority serves: after a snapshot the follower does not know its term, so it refuses whatever comes after it, and the leader holds the refusals for old ones. With another node gone there is no majority.',
  },
  {
    id: 'kv-13',
    system,
    group: 'sessions',
    file: 'kv/sessions.ts',
    from: 'life === null ? [id, sequence, response] : [id, sequence, response, life],',
    to: 'life === null ? [id, sequence, null] : [id, sequence, null, life],',
    breaks:
      'A command takes effect once: a snapshot leaves out the answers, by which a repeated command is known. A replica that starts from one between two copies of a write carries out the second: an old value comes back there.',
  },
  {
    id: 'kv-14',
    system,
    group: 'snapshots',
    file: 'raft/replica/replica.ts',
    from: 'let index = ready.committedFrom;',
    to: 'this.#maybeCompact();\n    let index = ready.committedFrom;',
    breaks:
      'A snapshot holds all that was done before it: it is taken before the last commands are applied. A node that restarts from it lacks them.',
  },
  {
    id: 'kv-15',
    system,
    group: 'commit-rules',
    file: 'raft/core/state.ts',
    from: 'return values[state.quorum - 1]',
    to: 'return values.sort()[state.quorum - 1]',
    breaks:
      'What is committed is on a majority: numbers are put in order as texts, and 999 comes after 1000. While nodes lag behind such a border the leader commits by itself; then it is lost.',
  },
  {
    id: 'kv-16',
    system,
    group: 'commit-rules',
    file: 'raft/core/replication.ts',
    from: 'const matches = [state.ownMatch];',
    to: 'const matches = [state.log.lastIndex];',
    breaks:
      'What is committed is on the disks of a majority: the leader counts itself before it has synced. Killed in that moment, it comes back without the entry, and with another node that lacks it is a majority.',
  },
  {
    id: 'kv-17',
    system,
    group: 'snapshots',
    file: 'raft/core/raft.ts',
    from: 'const { offset, offsetTerm } = log;',
    to: 'const { offsetTerm } = log;\n    const offset = snapshot?.index ?? log.offset;',
    breaks:
      'What was confirmed survives a crash: when the journal is compacted, the entries that are kept are numbered from the snapshot on, though they begin before it. After a crash old commands stand where those are that were not applied yet.',
  },
  {
    id: 'kv-18',
    system,
    group: 'recovery',
    file: 'raft/replica/sync-gate.ts',
    from: 'if (this.#dirty || this.#syncing)',
    to: 'if (this.#dirty)',
    breaks:
      'What was confirmed survives a crash: during a sync, the second copy of a message is answered at once, since it brings nothing new. Killed before the sync ends, the node lacks what it confirmed.',
  },
  {
    id: 'kv-19',
    system,
    group: 'recovery',
    file: 'raft/replica/sync-gate.ts',
    from: 'if (!this.#dirty) {',
    to: 'if (this.#held.length > 0) {',
    breaks:
      'What was confirmed survives a crash: what was written during a sync is confirmed when that sync ends, which does not cover it. Killed before the next one ends, the node lacks it.',
  },
  {
    id: 'kv-20',
    system,
    group: 'journals',
    file: 'raft/replica/journal.ts',
    from: 'if (torn) this.rewrite(restored);',
    to: '',
    breaks:
      'A node that crashes comes back: a record that was cut off stays in the file, and the next one is written behind it on the same line. At the restart after that the node finds its journal damaged, and stays away.',
  },
  {
    id: 'kv-21',
    system,
    group: 'journals',
    file: 'wire/framing.ts',
    from: 'return { records, torn: true };',
    to: 'return { records, torn: whole === null };',
    breaks:
      'A node that crashes comes back: a last record that lacks nothing but its line feed counts as whole, and the next one is written on the same line. At the restart after that the journal is damaged.',
  },
  {
    id: 'kv-22',
    system,
    group: 'sessions',
    file: 'kv/machine.ts',
    from: "if (sequence < last.sequence)\n      return error(SessionError.sequenceSuperseded, 'sequence superseded');",
    to: '',
    breaks:
      'A command takes effect once: the copy of a write that comes after the next command of its client is carried out again, and brings back the old value.',
  },
  {
    id: 'kv-23',
    system,
    group: 'reads',
    file: 'raft/replica/read-queue.ts',
    from: "for (const batch of late) finish(batch, 'unavailable');",
    to: "for (const batch of late) finish(batch, 'ready');",
    breaks:
      'A read returns the latest value: one that has waited for long is answered as if all that it must see were applied. The follower must be cut off just after it was told how much that is.',
  },
  {
    id: 'kv-24',
    system,
    group: 'answers',
    file: 'replicated/session-client.ts',
    from: "if (result.kind === 'unknown') certain = false;",
    to: "certain = result.kind !== 'unknown';",
    breaks:
      'What failed never happened: where an attempt got no answer and the last one was refused, the client reports a failure. The first one took effect.',
  },
  {
    id: 'kv-25',
    system,
    group: 'answers',
    file: 'replicated/front.ts',
    from: "this.error(message, MaelstromError.crash, 'leadership lost; it may still happen');",
    to: "this.unavailable(message, 'leadership lost');",
    breaks:
      'What failed never happened: a leader that is deposed tells its clients that nothing was done. Its entries may be committed by the next one, after the client has given up.',
  },
  {
    id: 'kv-26',
    system,
    group: 'reads',
    file: 'raft/core/reads.ts',
    from: 'if (state.log.commit >= state.readBarrier) {',
    to: 'if (state.queuedReads.length > 0) {',
    breaks:
      'A read returns the latest value: with a heartbeat a new leader lets reads go on before it knows what is committed. They miss what its predecessor acknowledged last.',
  },
  {
    id: 'kv-27',
    system,
    group: 'reads',
    file: 'raft/replica/read-queue.ts',
    from: 'this.#queued.push(done);',
    to: 'if (this.#asking === null) this.#queued.push(done);\n    else (this.#asking.reads as ReadDone[]).push(done);',
    breaks:
      'A read returns the latest value: one that comes in while the leader is asked for an index joins those that wait for the answer. The index may be older than the read, and the follower behind what was acknowledged in between.',
  },
  {
    id: 'kv-28',
    system,
    group: 'reads',
    file: 'raft/replica/read-queue.ts',
    from: 'if (this.#asking === null || this.#asking.id !== id) return;',
    to: 'if (this.#asking === null) return;',
    breaks:
      'A read returns the latest value: the second answer to one question is taken for that to the next, which was asked later. The index in it is too old for the reads that came in between.',
  },
  {
    id: 'kv-29',
    system,
    group: 'answers',
    file: 'raft/core/reads.ts',
    from: 'state.readStates.push({ id: message.id, index: message.index });',
    to: 'state.readStates.push({ id: message.id, index: message.commit });',
    breaks:
      'A read returns the latest value: a follower waits for what it is known to have, and not for what the read must see. One that lags behind answers with an old value.',
  },
  {
    id: 'kv-30',
    system,
    group: 'progress',
    file: 'raft/replica/proposals.ts',
    from: 'if (waiting === undefined) return;\n    this.#waiting.delete(index);',
    to: 'if (waiting === undefined) return;',
    breaks:
      'A majority serves: commands that are done count as waiting. After 4,096 of them under one leader it refuses every other: only a long or fast run gets there.',
  },
  {
    id: 'kv-31',
    system,
    group: 'journals',
    file: 'raft/core/raft.ts',
    from: 'const entries = log.slice(log.offset + 1, Number.POSITIVE_INFINITY);',
    to: 'const entries = log.slice(log.offset + 1, log.commit - log.offset);',
    breaks:
      'What was confirmed survives a crash: when the journal is compacted, entries that were confirmed and are not committed yet are left out. After a crash they are missing, and so may be the way to those after them.',
  },
  {
    id: 'kv-32',
    system,
    group: 'progress',
    file: 'raft/core/reads.ts',
    from: "send(state, peer, {\n      type: 'raft_heartbeat',",
    to: "progress.heardAt = state.ledTicks;\n    send(state, peer, {\n      type: 'raft_heartbeat',",
    breaks:
      'A majority serves: a leader takes what it sent for a sign that it was heard. One that can send but hears nothing leads for good, the others follow it, and nothing is committed.',
  },
];
