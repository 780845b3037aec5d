// A replicated key-value service without a leader (the ABD algorithm). Every read and write
// involves a majority of the nodes. Any two majorities overlap, so a read sees the latest write.

import { randomUUID } from 'node:crypto';
import express from 'express';
import * as store from './store.js';

const { PEERS = '', PORT = 3000, BUG } = process.env;
const peers = PEERS.split(',').filter(Boolean);
const majority = Math.floor((peers.length + 1) / 2) + 1;
const PEER_TIMEOUT_MS = 400;

const app = express().use(express.json());

app.get('/kv/:key', async (request, response) => {
  const { latest, isAgreed } = await findLatest(request.params.key);
  // Complete an unfinished write, so that no later read returns an older value.
  if (!isAgreed) await onMajority('put', latest);
  response.json({ value: latest.value });
});

app.put('/kv/:key', async (request, response) => {
  const { key } = request.params;
  const { value } = request.body;
  const { latest } = await findLatest(key);
  await onMajority('put', { key, value, version: latest.version + 1, id: randomUUID() });
  response.sendStatus(204);
});

const replica = { get: ({ key }) => store.get(key), put: store.put };
for (const [name, action] of Object.entries(replica)) {
  app.post(`/replica/${name}`, (request, response) => response.json(action(request.body) ?? null));
}

app.use((error, _request, response, _next) => {
  response.status(error.status ?? 500).json({ error: error.message });
});

app.listen(PORT).on('listening', () => console.log(`listening on port ${PORT}`));

async function findLatest(key) {
  const entries = await onMajority('get', { key }).catch((error) => {
    // 503 means that nothing was written. After a 500, a write may still take effect.
    throw Object.assign(error, { status: 503 });
  });
  const latest = entries.reduce((a, b) => (store.isNewer(a, b) ? a : b));
  return { latest, isAgreed: entries.every(({ id }) => id === latest.id) };
}

/** Performs an action on every replica, and resolves to the replies of the first majority. */
function onMajority(action, body) {
  return new Promise((resolve, reject) => {
    const replies = [];
    const collect = (reply) => {
      replies.push(reply);
      if (replies.length === majority) resolve([...replies]);
    };
    collect(replica[action](body));
    const calls = peers.map((peer) => post(`${peer}/replica/${action}`, body).then(collect));
    Promise.allSettled(calls).then(() => {
      if (BUG === 'sloppy-quorum') resolve(replies);
      else if (replies.length < majority) reject(new Error('no majority is reachable'));
    });
  });
}

async function post(url, body) {
  const response = await fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(PEER_TIMEOUT_MS),
  });
  const reply = await response.json();
  if (!response.ok) throw new Error(reply.error);
  return reply;
}
