// Linearizable lists over HTTP: `POST /lists/KEY/VALUE`, `GET /lists/KEY` and `GET /status`.
// `GET /copies/KEY` and `GET /digest` return the node's own data, even if that lags.
// The statuses 405, 421 and 503 guarantee that a request had no effect.

import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { serveClients, urlOf } from './http.js';
import { hasRestarted } from './journal.js';
import { isLeader, state, submit } from './raft.js';
import { flaws, id, isReplica, isWitness, shard, shards, variants } from './settings.js';
import { log } from './storage.js';

const REPLICA_LAG_MS = 4_000;
const ERRORS = { refused: [503, 'no leader'], timeout: [504, 'not committed in time'] };

let replicaPosition = 0;

async function applyOnReplica() {
  const { committed } = state;
  await sleep(REPLICA_LAG_MS);
  replicaPosition = flaws.has('stops-applying') ? Math.min(committed, 20) : committed;
}

function listAt(position, key) {
  const entries = log.slice(0, position).filter((entry) => entry.key === key);
  return [200, entries.map(({ value }) => value)];
}

async function read(key) {
  if (flaws.has('empty-after-pause') && state.wasPaused) return [200, []];
  if (flaws.has('deposed-leader-reads') && isLeader()) return listAt(state.committed, key);
  if (flaws.has('follower-reads') && !isLeader()) return listAt(state.committed, key);
  if (isReplica) return listAt(replicaPosition, key);
  const result = await submit({});
  return ERRORS[result] ?? listAt(result, key);
}

async function write(key, value) {
  if (isReplica) return [405, 'read-only replica'];
  if (variants.has('logs-panic')) {
    console.error(`stored ${JSON.stringify({ key, value, note: 'panic: assertion failed' })}`);
    console.log(`user ${value} searched for panic at the disco`);
  }
  const isForwarded = !isLeader();
  let result = await submit({ key, value });
  if (result === 'timeout' && flaws.has('false-failure')) return ERRORS.refused;
  if (result === 'timeout' && flaws.has('retries-forwarded-write') && isForwarded) {
    while (result in ERRORS) result = await sleep(200).then(() => submit({ key, value }));
  }
  return ERRORS[result] ?? [200, 'stored'];
}

const lags = isReplica || variants.has('slow-copies');

/** The node's own copy. Regular reads do not show it, because they use the log. */
function readCopy(key) {
  if (flaws.has('stuck-after-restart') && hasRestarted && !isLeader()) return listAt(0, key);
  return listAt(lags ? replicaPosition : state.committed, key);
}

function digest() {
  const writes = log.slice(0, state.committed).filter((entry) => 'value' in entry);
  const keys = [...new Set(writes.map(({ key }) => key))].sort();
  const lists = JSON.stringify(keys.map((key) => readCopy(key)));
  return [200, { hash: createHash('sha1').update(lists).digest('hex') }];
}

let hasLed = false;

function role() {
  hasLed ||= isLeader();
  if (flaws.has('keeps-leader-role') && hasLed) return 'leader';
  if (isWitness) return 'witness';
  if (variants.has('all-claim-to-lead')) return 'leader';
  if (variants.has('random-role')) return Math.random() < 0.5 ? 'leader' : 'follower';
  if (variants.has('primary-role')) return isLeader() ? 'Primary' : 'Secondary';
  return isLeader() ? 'leader' : 'follower';
}

function shardOf(key) {
  return shards[Buffer.from(key).reduce((sum, byte) => sum + byte, 0) % shards.length];
}

/** Redirects to the node at the same position in that shard, so that all its nodes get requests. */
function referTo(owners, url) {
  if (variants.has('refuses')) return [421, 'the key is in another shard'];
  const location = urlOf(owners[shard.indexOf(id) % owners.length], url);
  return [307, 'the key is in another shard', { location }];
}

function respond({ method, url }) {
  if (url === '/status') {
    return [200, { role: role(), shard: shards.length > 1 ? shard.join('-') : undefined }];
  }
  if (url === '/digest') return digest();
  const [, resource, key = '', value] = url.split('/');
  if (resource !== 'lists' && resource !== 'copies') return [404, 'no such route'];
  if (shardOf(key) !== shard) return referTo(shardOf(key), url);
  if (isWitness) return [421, 'a witness has no data'];
  if (resource === 'copies') return readCopy(key);
  if (!isLeader()) {
    if (flaws.has('wedged-after-restart') && hasRestarted) return [500, 'log mismatch'];
    if (variants.has('refuses')) return [421, 'not the leader'];
    if (variants.has('redirects') && state.leader !== null) {
      return [307, 'not the leader', { location: urlOf(state.leader, url) }];
    }
  }
  return method === 'GET' ? read(key) : write(key, Number(value));
}

if (lags) setInterval(applyOnReplica, 500);

serveClients(respond);
