// A primary whose backups poll its state, and refuse clients. After 7 s of silence, the next node
// takes over. Bug: the writes that the old primary acknowledged in the meantime are lost.

import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { request, serve } from './http.js';

const TAKEOVER_MS = 7_000;
const { HOST, NODES, DATA } = process.env;
const hosts = NODES.split(',');
const peers = hosts.filter((host) => host !== HOST);
const file = `${DATA}/state.json`;

let state = existsSync(file) ? JSON.parse(readFileSync(file)) : { epoch: 0, sets: {} };
let heardAt = performance.now();

/** The node's position in the line of succession: 0 for the primary. */
function rank() {
  return (hosts.indexOf(HOST) - (state.epoch % hosts.length) + hosts.length) % hosts.length;
}

function save(next) {
  state = next;
  writeFileSync(`${file}.new`, JSON.stringify(state));
  renameSync(`${file}.new`, file);
}

async function poll(peer) {
  const copy = await request(peer, '/state').catch(() => null);
  if (copy === null || copy.epoch < state.epoch) return;
  heardAt = performance.now();
  save(copy);
}

setInterval(() => {
  const isDue = rank() > 0 && performance.now() - heardAt > TAKEOVER_MS * rank();
  if (isDue) save({ ...state, epoch: state.epoch + rank() });
  peers.forEach(poll);
}, 500);

serve(({ operation, key, value }) => {
  if (rank() > 0) throw Object.assign(new Error('refused'), { status: 409 });
  if (operation === 'state') return state;
  const elements = state.sets[key] ?? [];
  if (operation === 'add') save({ ...state, sets: { ...state.sets, [key]: [...elements, value] } });
  return elements;
});
