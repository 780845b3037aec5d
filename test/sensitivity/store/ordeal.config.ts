// The replicated store as a user would configure it, with one system for each kind of client.

import {
  attempt,
  defineConfig,
  defineSystem,
  fail,
  httpClient,
  nodeProgram,
  processClient,
} from 'ordeal';
import { FLAWS, NARROW_FLAWS, VARIANTS } from './switches.ts';

const definite = [405, 421, 503];

function workloadsOf(add, read) {
  return { append: { append: add, read }, set: { add, read } };
}

function functions({ url }) {
  const request = (method: string, path: string, signal: AbortSignal) =>
    attempt(async () => {
      const response = await fetch(`${url('http')}/lists/${path}`, { method, signal });
      const body = await response.json();
      if (definite.includes(response.status)) return fail(body);
      if (!response.ok) throw new Error(body);
      return method === 'GET' ? body : undefined;
    });
  return workloadsOf(
    (key, value, { signal }) => request('POST', `${key}/${value}`, signal),
    (key, { signal }) => request('GET', key, signal),
  );
}

const clients = {
  mapping: httpClient({
    definite,
    ...workloadsOf({ post: '/lists/{key}/{value}' }, { get: '/lists/{key}' }),
  }),
  functions,
  program: processClient({ command: ['node', 'client.js'], per: 'run' }),
};

function store(name: string, client, roles: readonly string[]) {
  return defineSystem({
    name,
    client,
    roles,
    workloads: ['append', 'set'],
    options: [
      {
        name: 'flaw',
        summary: 'a bug',
        default: 'none',
        choices: ['none', ...Object.keys({ ...FLAWS, ...NARROW_FLAWS })],
      },
      ...Object.entries(VARIANTS).map(([name, summary]) => ({ name, summary, default: 0 })),
    ],
    node: ({ id, nodes, host, data, options }) => ({
      run: nodeProgram('./server.js'),
      env: {
        ID: id,
        HOSTS: JSON.stringify(Object.fromEntries(nodes.map((node) => [node, host(node)]))),
        DATA: data('store'),
        FLAW: String(options['flaw']),
        VARIANTS: Object.keys(VARIANTS)
          .filter((name) => options[name])
          .join(),
      },
      ports: { http: 3000, peers: 3001 },
    }),
    status: { http: '/status', role: '$.role' },
    recoverWithin: '30s',
    // Two nodes never fail over, and the default wait is expensive to simulate.
    failoverWithin: '20s',
    restartPolicy: 'always',
  });
}

export default defineConfig({
  systems: Object.entries(clients).flatMap(([name, client]) => [
    store(name, client, ['leader', 'follower', 'witness']),
    // For the variant `primary-role`: roles cannot depend on an option.
    store(`${name}-primary`, client, ['Primary', 'Secondary']),
  ]),
});
