// A key–value store replicated by Raft: Ongaro and Ousterhout, "In Search of an Understandable
// Consensus Algorithm", without snapshots. Reads go through the log, as writes do.

import { defineProgram, type Json, MaelstromError, type Message, type Timer } from 'ordeal';

type Entry = { term: number; request: Message };
/** The messages between nodes. */
type Word =
  | { type: 'elect'; term: number; length: number; last: number }
  | { type: 'append'; term: number; at: number; entries: Entry[]; committed: number }
  | { type: 'ack'; term: number; length: number }
  | { type: 'propose'; request: Message };

export const raft = defineProgram(import.meta.url, ({ id, peers, bugs, ...env }) => {
  let [term, vote, role, leader, committed] = [0, '', 'follower', '', 0];
  let [saved, timer]: [Promise<void>, Timer | null] = [Promise.resolve(), null];
  const log: Entry[] = [];
  const lengths = new Map<string, number>(); // each follower's replicated log length
  const values = new Map<unknown, Json>();
  const done = new Set<string>();

  /** Sends a message only after the current state is durable. */
  const send = (to: string, word: Word) => void saved.then(() => env.send(to, word));

  function save(at = log.length, entries: Entry[] = []) {
    log.splice(at, log.length, ...entries);
    env.storage.append('journal', `${JSON.stringify({ term, vote, at, entries })}\n`);
    saved = env.storage.sync();
  }
  function enter(next: number, as: string, votedFor: string) {
    [term, role, vote, leader] = [next, as, votedFor, ''];
    lengths.clear();
    save();
  }
  function wait() {
    timer?.cancel();
    timer = env.clock.setTimer(role === 'leader' ? 50 : 300 + env.random.int(300), () => {
      if (role !== 'leader') enter(term + 1, 'candidate', id);
      replicate();
      wait();
    });
  }
  function replicate() {
    const last = log.at(-1)?.term ?? 0;
    for (const peer of peers) {
      const at = lengths.get(peer) ?? 0;
      if (role === 'candidate') send(peer, { type: 'elect', term, length: log.length, last });
      else send(peer, { type: 'append', term, at, entries: log.slice(at, at + 100), committed });
    }
  }
  function propose(request: Message) {
    if (role !== 'leader') return leader && send(leader, { type: 'propose', request });
    save(log.length, [{ term, request }]);
    replicate();
  }
  function commit(length: number) {
    while (committed < length) apply(log[committed++]!.request);
  }
  function apply({ src, dest, body }: Message) {
    const { type, key, value = null, from, msg_id: in_reply_to = 0 } = body;
    if (done.has(`${src} ${in_reply_to}`)) return; // a duplicate from the network
    done.add(`${src} ${in_reply_to}`);
    const now = values.get(key) ?? null;
    const isRefused = type === 'cas' && now !== from;
    if (type !== 'read' && !isRefused) values.set(key, value);
    if (dest !== id) return; // only the node that received the request replies
    const error = { type: 'error', code: MaelstromError.preconditionFailed, text: `it is ${now}` };
    env.send(src, { ...(isRefused ? error : { type: 'ok', value: now }), in_reply_to });
  }
  function hear(src: string, word: Word) {
    if (word.type === 'propose') return propose(word.request);
    if (word.term > term) enter(word.term, 'follower', '');
    if (word.term < term) return;
    if (word.type === 'elect') {
      const lead = word.last - (log.at(-1)?.term ?? 0) || word.length - log.length;
      if (lead < 0 || (vote !== '' && vote !== src)) return;
      vote = src;
      save();
      send(src, { type: 'ack', term, length: 0 });
    } else if (word.type === 'append') {
      [role, leader] = ['follower', src];
      const { at, entries } = word;
      const fresh = entries.findIndex((entry, index) => log[at + index]?.term !== entry.term);
      if (fresh >= 0) save(at + fresh, entries.slice(fresh));
      send(src, { type: 'ack', term, length: at + entries.length });
      commit(Math.min(word.committed, at + entries.length));
    } else {
      lengths.set(src, Math.max(word.length, lengths.get(src) ?? 0));
      const having = [...lengths.values()].filter((length) => length >= word.length);
      if (2 * (having.length + 1) <= peers.length + 1) return;
      if (role === 'candidate') [role, leader] = ['leader', id];
      else if (word.length <= committed || log[word.length - 1]?.term !== term) return;
      commit(word.length);
      replicate();
    }
    wait();
  }
  return {
    start() {
      const lines = (env.storage.read('journal') ?? '').split('\n').slice(0, -1); // may be torn
      for (const { at, entries, ...state } of lines.map((line) => JSON.parse(line))) {
        ({ term, vote } = state);
        log.splice(at, log.length, ...entries);
      }
      env.storage.replace('journal', lines.map((line) => `${line}\n`).join(''));
      wait();
    },
    receive(message) {
      const { src, body } = message;
      const { type, msg_id: in_reply_to = 0 } = body;
      if (peers.includes(src)) hear(src, body as Word);
      else if (type === 'status') env.send(src, { type: 'ok', role, in_reply_to });
      else if (type === 'read' && role === 'leader' && bugs.has('stale-reads')) apply(message);
      else propose(message);
    },
  };
});
