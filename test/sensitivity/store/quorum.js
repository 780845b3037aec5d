// Linearizable registers without a leader, by the algorithm of Attiya, Bar-Noy and Dolev (ABD):
// `PUT /registers/KEY/VALUE` and `GET /registers/KEY`. Status 503 guarantees no effect.

import { serveClients } from './http.js';
import { persist, replay } from './journal.js';
import { call, servePeers } from './rpc.js';
import { flaws, peers } from './settings.js';

const MAJORITY = Math.floor((peers.length + 1) / 2) + 1;
const READ_QUORUM = flaws.has('small-read-quorum') ? peers.length + 1 - MAJORITY : MAJORITY;
const WRITE_QUORUM = ['one-copy-fewer', 'small-write-quorum'].some((flaw) => flaws.has(flaw))
  ? MAJORITY - 1
  : MAJORITY;

const versions = new Map();
const unreachable = new Set();

/** Concurrent writes can choose the same counter, even on one node. Their values order them. */
const compare = (a, b) => a.counter - b.counter || a.value - b.value;

const replica = {
  get: (key) => versions.get(key) ?? { key, counter: 0, value: null },
  put(version) {
    if (compare(version, replica.get(version.key)) <= 0) return true;
    if (!flaws.has('no-persistence')) persist(version);
    versions.set(version.key, version);
    return true;
  },
};

/** Calls all replicas. Resolves to the first `quorum` replies, or to null if too few arrive. */
function gather(quorum, method, request) {
  const replies = [replica[method](request)];
  return new Promise((resolve) => {
    function check() {
      const excused = flaws.has('sloppy-quorum') ? unreachable.size : 0;
      if (replies.length >= Math.min(quorum, peers.length + 1 - excused)) resolve([...replies]);
    }
    const calls = peers.map(async (peer) => {
      const reply = await call(peer, method, request);
      unreachable.delete(peer);
      if (reply === null) unreachable.add(peer);
      else replies.push(reply);
      check();
    });
    check();
    Promise.all(calls).then(() => resolve(null));
  });
}

async function replicate(version) {
  const replies = await gather(WRITE_QUORUM, 'put', version);
  return replies ? [200, { value: version.value }] : [504, 'not replicated in time'];
}

async function respond({ method, url }) {
  const [, , key, value] = url.split('/');
  if (method === 'GET' && flaws.has('local-reads')) return [200, { value: replica.get(key).value }];
  const isSmall = method === 'PUT' && flaws.has('small-write-quorum');
  const found = await gather(isSmall ? WRITE_QUORUM : READ_QUORUM, 'get', key);
  if (found === null) return [503, 'no quorum'];
  const latest = found.sort(compare).at(-1);
  if (method === 'PUT')
    return replicate({ key, counter: latest.counter + 1, value: Number(value) });
  // Unless a quorum has the version, a later read could return an older one.
  const isSettled = compare(found[0], latest) === 0 || flaws.has('no-write-back');
  return isSettled ? [200, { value: latest.value }] : replicate(latest);
}

replay((version) => versions.set(version.key, version));
servePeers(replica);
serveClients(respond);
