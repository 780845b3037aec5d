// A correct id generator whose quorum is a majority of its last view, as in Galera.

import { request, serve } from './http.js';

const [LEAVES_AFTER_MS, REJOINS_AFTER_MS] = [1_500, 3_000];
const peers = process.env.PEERS.split(',');
const [seen, since] = [{}, {}];
let [view, isPrimary, count] = [peers, false, 0];

const isReachable = (peer) => Date.now() - seen[peer] < LEAVES_AFTER_MS;

async function ping(peer) {
  if (!(await request(peer, '/ping').catch(() => null))) return;
  if (!isReachable(peer)) since[peer] = Date.now();
  seen[peer] = Date.now();
}

setInterval(() => {
  peers.forEach(ping);
  const alive = peers.filter((id) => isReachable(id) && Date.now() - since[id] > REJOINS_AFTER_MS);
  const kept = 1 + view.filter((peer) => alive.includes(peer)).length;
  isPrimary = alive.length === peers.length || (isPrimary && 2 * kept > 1 + view.length);
  if (isPrimary) view = alive;
}, 500);

serve(({ operation }) => {
  if (operation === 'ping' || isPrimary) return `${process.env.ID}-${++count}`;
  throw Object.assign(new Error('no quorum'), { status: 503 });
});
