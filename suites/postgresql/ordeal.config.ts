// PostgreSQL: a primary, whose transactions are as isolated as they ask to be, and as many standbys
// as there are further nodes.

import {
  type Append,
  type Call,
  defineConfig,
  defineNemesis,
  defineSystem,
  type Write,
} from 'ordeal';
import { findings } from './findings.ts';
import { maintenance } from './maintenance.ts';
import { server, simulatedServer } from './server.ts';
import { connect, readFrom, roleOf, Session } from './session.ts';
import { createTables } from './tables.ts';

const LEVELS = ['serializable', 'repeatable-read', 'read-committed'] as const;

/** Vanilla PostgreSQL leaves it to others to say when. */
const promote = defineNemesis({
  name: 'promote',
  summary: 'promotes a standby',
  draw: () => ({ targets: { select: 'role', role: 'standby' } }),
  async inject(node) {
    const client = await connect(node);
    await client.query('SELECT pg_promote()');
    await client.end();
  },
});

const APPEND = `INSERT INTO lists VALUES ($1, ARRAY[$2::int])
  ON CONFLICT (key) DO UPDATE SET value = lists.value || $2::int`;
const WRITE = `INSERT INTO registers VALUES ($1, $2)
  ON CONFLICT (key) DO UPDATE SET value = $2`;

const postgresql = defineSystem({
  name: 'postgresql',
  summary: 'a relational database; with more than one node, a primary and its standbys',
  packages: ['pg'],
  nodes: 1,
  roles: ['primary', 'standby'],
  automaticFailover: false,
  node({ id, nodes, host, data, options, runtime }) {
    const others = nodes.filter((node) => node !== id).map(host);
    const isFirst = id === nodes[0];
    // Who takes over goes on alone.
    const { commit } = options;
    const isReplicated = others.length > 0 && (commit === 'on' || commit === 'remote_apply');
    const waitsFor = isFirst && isReplicated ? 'standby' : '';
    const words = [others.join(' '), isFirst ? 'first' : '', waitsFor];
    return {
      ...(runtime === 'sim' && others.length === 0
        ? simulatedServer(`synchronous_commit=${commit}`)
        : server(data('postgresql'), words, `-c synchronous_commit=${commit}`)),
      ports: { sql: 5432, peers: 5432 },
    };
  },
  async status(node) {
    const client = await connect(node);
    try {
      const { rows } = await client.query('SHOW server_version');
      const role = await roleOf(client);
      const details = { version: rows[0].server_version.split(' ')[0] };
      return { role, details, ...(role === 'primary' ? { leader: node.home } : {}) };
    } finally {
      await client.end();
    }
  },
  async clock(node) {
    const client = await connect(node);
    try {
      const { rows } = await client.query('SELECT clock_timestamp() AS now');
      return rows[0].now.getTime();
    } finally {
      await client.end();
    }
  },
  setup: createTables,
  progress: 'The primary is running and can reach the standbys that commits wait for.',
  options: [
    {
      name: 'isolation',
      summary: 'transaction isolation level',
      default: 'serializable',
      choices: LEVELS,
    },
    {
      name: 'commit',
      summary: 'what a commit waits for: synchronous_commit',
      default: 'local',
      choices: ['off', 'local', 'on', 'remote_apply'],
    },
    {
      name: 'reads',
      summary: 'which nodes serve reads of single registers and lists',
      default: 'primary',
      choices: ['primary', 'standby'],
    },
  ],
  nemeses: [promote],
  maintenance,
  findings,
  workloads: ['list-append', 'rw-register', 'set', 'register', 'append'],
  client(links) {
    const primary = new Session(links, 'primary');
    const readable = links.options['reads'] === 'standby' ? new Session(links, 'standby') : primary;
    const home = new Session(links, 'home');
    const on = (usual: Session, call?: Call): Session => (call?.onHome ? home : usual);
    return {
      'list-append': {
        txn: (operations, call) =>
          on(primary, call).transaction<number[], Append>(operations, 'lists', APPEND),
      },
      'rw-register': {
        txn: (operations, call) =>
          on(primary, call).transaction<number, Write>(operations, 'registers', WRITE),
      },
      append: {
        append: (key, element) => primary.change(APPEND, [key, element]),
        async read(key, call) {
          const [row] = await on(readable, call).query<number[]>(readFrom('lists'), [key]);
          return row?.value ?? null;
        },
      },
      set: {
        add: (set, element) => primary.change('INSERT INTO sets VALUES ($1, $2)', [set, element]),
        async read(set, call) {
          const rows = await on(primary, call).query<number>(readFrom('sets'), [set]);
          return rows.map(({ value }) => value);
        },
      },
      register: {
        async read(key, call) {
          const [row] = await on(readable, call).query<number>(readFrom('registers'), [key]);
          return row?.value ?? null;
        },
        write: (key, value) => primary.change(WRITE, [key, value]),
        cas: (key, [from, to]) =>
          from === null
            ? primary.change('INSERT INTO registers VALUES ($1, $2) ON CONFLICT DO NOTHING', [
                key,
                to,
              ])
            : primary.change('UPDATE registers SET value = $3 WHERE key = $1 AND value = $2', [
                key,
                from,
                to,
              ]),
      },
      // For programs that use this client through `readyClient`.
      query: (sql: string) => primary.query(sql, []),
      close() {
        primary.close();
        readable.close();
        home.close();
      },
    };
  },
});

export default defineConfig({ systems: [postgresql] });
