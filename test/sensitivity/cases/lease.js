// Each node follows the first node that it has heard from within the lease.
// Bug: an isolated leader never steps down and nothing is replicated, so any failover loses data.

import { appendFileSync, readFileSync } from 'node:fs';
import { request, serve } from './http.js';

const { HOST, NODES, DATA, LEASE_SECONDS, ELECTION_SECONDS, LEADER_ROLE } = process.env;
const hosts = NODES.split(',');
const predecessors = hosts.slice(0, hosts.indexOf(HOST));
const heardAt = new Map(predecessors.map((host) => [host, process.uptime()]));

async function ping(host) {
  if (await request(host, '/status').catch(() => null)) heardAt.set(host, process.uptime());
}

function currentLeader() {
  const now = process.uptime();
  if (now < Number(ELECTION_SECONDS)) return null;
  // A node votes only once the first leader has promoted it.
  if (heardAt.get(hosts[0]) < Number(process.env.PROMOTION_SECONDS)) return hosts[0];
  return predecessors.find((host) => now - heardAt.get(host) < Number(LEASE_SECONDS)) ?? HOST;
}

setInterval(() => predecessors.forEach(ping), 500);

serve(({ path, operation, key, value }) => {
  const leader = currentLeader();
  if (operation === 'status') return { role: leader === HOST ? LEADER_ROLE : 'follower' };
  if (leader === null) throw new Error('no leader');
  if (leader !== HOST) return request(leader, path);
  appendFileSync(`${DATA}/${key}`, operation === 'add' ? `${value}\n` : '');
  return readFileSync(`${DATA}/${key}`, 'utf8').split('\n').slice(0, -1).map(Number);
});
