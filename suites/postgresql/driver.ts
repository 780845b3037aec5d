// The driver of PostgreSQL, for the suite and for users' clusters.

import type { Append, Call, ServerDriver, Write } from 'ordeal';
import { connect, readFrom, roleOf, Session } from './session.ts';
import { createTables } from './tables.ts';

const APPEND = `INSERT INTO lists VALUES ($1, ARRAY[$2::int])
  ON CONFLICT (key) DO UPDATE SET value = lists.value || $2::int`;
const WRITE = `INSERT INTO registers VALUES ($1, $2)
  ON CONFLICT (key) DO UPDATE SET value = $2`;

export const driver = {
  async status(node) {
    const client = await connect(node);
    try {
      const { rows } = await client.query('SHOW server_version');
      const role = await roleOf(client);
      const details = { version: rows[0].server_version.split(' ')[0] };
      return role === 'primary'
        ? { role: 'leader', details, leader: node.home }
        : { role: 'follower', details };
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
  prepare: createTables,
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
} satisfies ServerDriver<'list-append' | 'rw-register' | 'set' | 'register' | 'append'>;
