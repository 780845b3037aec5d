// Systems for simulated-clients*.test.ts, which run a copy of this folder.
import { existsSync, writeFileSync } from 'node:fs';
import { defineConfig, defineSystem, type Links, nodeProgram, processClient } from 'ordeal';

async function get<T>(links: Links, path: string, signal: AbortSignal): Promise<T> {
  const response = await fetch(`${links.url('http')}/${path}`, { signal });
  return (await response.json()) as T;
}

const greeting = process.env['SET_GREETING'] ?? 'unset';
// Local time must work under any TZ of this machine.
const year = new Date(2020, 0).getFullYear();

const plain = defineSystem({
  name: 'plain',
  nodes: 1,
  node: () => ({ run: nodeProgram('./server.mjs'), ports: { http: 8080 } }),
  workloads: ['set'],
  client: (links) => ({
    set: {
      add: async (key, element, { signal }) =>
        void (await get(links, `add/${key}/${element}`, signal)),
      read: (key, { signal }) => get(links, `read/${key}`, signal),
    },
  }),
});

const hooked = defineSystem({
  ...plain,
  name: 'hooked',
  setup: (cluster, signal) => get(cluster, `raise/${greeting}${year}`, signal),
  status: async (node, signal) => ({
    role: 'node',
    details: { flags: await get<string[]>(node, 'flags', signal), host: node.host() },
  }),
  clock: (node, signal) => get(node, 'time', signal),
  metrics: { port: 'http' },
  nemeses: [
    {
      name: 'flag',
      durationMs: { minimum: 200, maximum: 300 },
      inject: (node, { signal }) => get(node, 'raise/fault', signal),
      evidence: async (node, { signal }) =>
        (await get<string[]>(node, 'flags', signal)).includes('fault'),
      heal: (node, { signal }) => get(node, 'lower/fault', signal),
    },
  ],
});

const members = new Set(['n1']);

const growing = defineSystem({
  name: 'growing',
  nodes: 1,
  node: plain.node,
  membership: {
    members: () => [...members],
    promote: (_, node) => members.add(node),
    remove: (_, node) => members.delete(node),
  },
});

/** The harness calls this once for each run. Only the first run gets a phantom element. */
function changeHostFile(): () => null {
  const file = new URL('./phantom', import.meta.url);
  writeFileSync(file, existsSync(file) ? '0' : '777777');
  return () => null;
}

export default defineConfig({
  systems: [
    plain,
    hooked,
    growing,
    {
      ...plain,
      name: 'fails-once',
      invariants: [{ name: 'none', promise: 'Always holds.', ofStatuses: changeHostFile }],
    },
    {
      ...plain,
      name: 'external',
      workloads: ['set'],
      client: processClient({ command: ['python3', 'client.py'] }),
    },
    { ...plain, name: 'bad-setup', setup: () => Promise.reject(new Error('no schema')) },
    { ...plain, name: 'uncaught', setup: () => void Promise.reject(new Error('not awaited')) },
    { ...plain, name: 'exits', setup: () => process.exit(3) },
    {
      ...plain,
      name: 'wrong-port',
      node: () => ({ run: nodeProgram('./server.mjs'), ports: { http: 81 } }),
    },
  ],
});
