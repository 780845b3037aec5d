// MariaDB: several nodes are a Galera Cluster, in which clients read and write at every node.

import type { Connection, QueryError, ResultSetHeader, RowDataPacket } from 'mysql2/promise';
import {
  type Append,
  command,
  debian,
  defineConfig,
  defineSystem,
  type Finding,
  fail,
  type Links,
  type MaintenanceHook,
  ok,
  type Read,
  type Write,
} from 'ordeal';

const JEPSEN = 'https://jepsen.io/blog/2026-03-16-mariadb-galera-cluster-12.1.2';

/**
 * The first node makes the system's tables, the others copy its state. After a crash each says how
 * far it had come. The data directory appears by a rename, so a crash cannot leave half of one.
 */
const START = `folder=$1; data=$1/data; copy=$1/copy; shift
[ -d "$data/mysql" ] || {
  rm -rf "$copy" "$data" && mkdir -p "$copy/mysql" &&
  { echo 'USE mysql;'; cat /usr/share/mysql/mysql_system_tables.sql; } |
    mariadbd --no-defaults --datadir="$copy" --bootstrap &&
  find "$copy" -exec sync {} + && mv "$copy" "$data" || exit 1
}
sync "$folder" || exit 1
set -- --no-defaults --datadir="$data" --socket="$data/socket" \\
  --skip-grant-tables --skip-name-resolve "$@"
case "$*" in *--wsrep-on=ON*)
  position=$(mariadbd "$@" --wsrep-recover 2>&1 | sed -n 's/.*Recovered position: *//p')
esac
exec mariadbd "$@" \${position:+--wsrep-start-position="$position"}`;

const findings: readonly Finding[] = [
  {
    name: 'lost-update',
    shows: 'a healthy cluster loses updates: a transaction overwrites a value it has not read',
    violation: 'rw-register/lost-update',
    workload: 'rw-register',
    nemesis: [],
    settings: { timeLimitMs: 10_000 },
    source: JEPSEN,
    versions: ['10.11'],
  },
  {
    name: 'stale-reads',
    shows: 'a node of a healthy cluster returns stale values',
    violation: 'linearizable/nonlinearizable',
    workload: 'register',
    nemesis: [],
    settings: { timeLimitMs: 10_000, rate: 500 },
    source: JEPSEN,
    versions: ['10.11'],
  },
  {
    name: 'lost-writes',
    shows: 'with settings tuned for speed, committed writes are lost when all nodes crash',
    violation: 'set-full/lost-element',
    workload: 'set',
    nemesis: ['kill'],
    plan: [{ id: 'f1', kind: 'kill', at: 8_000, until: 10_000, targets: { select: 'all' } }],
    settings: { timeLimitMs: 20_000, options: { flush: 'every-second' } },
    source: JEPSEN,
    versions: ['10.11'],
  },
  {
    name: 'early-reads',
    shows: 'without a binary log, a client reads a commit that a power loss then undoes',
    violation: 'set-full/lost-element',
    workload: 'set',
    nemesis: ['disk', 'power'],
    // Slow syncs lengthen the time for which a commit is visible but not durable.
    plan: [
      {
        ...{ id: 'f1', kind: 'disk', at: 2_000, until: 4_500, targets: { select: 'all' } },
        params: { type: 'slow', syncDelayMs: 4_000 },
      },
      {
        ...{ id: 'f2', kind: 'power', at: 3_500, until: 5_000, targets: { select: 'all' } },
        params: { unsynced: 'lost' },
      },
    ],
    settings: {
      ...{ nodes: 1, timeLimitMs: 8_000, keys: 1, concurrency: 30 },
      options: { isolation: 'serializable' },
    },
    source: 'https://bugs.mysql.com/bug.php?id=119759',
    versions: ['10.11'],
  },
  {
    name: 'serializable',
    shows: 'SERIALIZABLE transactions on one node are strictly serializable, even across crashes',
    violation: null,
    workload: 'list-append',
    nemesis: ['kill', 'pause'],
    settings: {
      ...{ nodes: 1, timeLimitMs: 30_000 },
      // Without the binary log, a kill can cause the anomaly of `early-reads`.
      options: { isolation: 'serializable', binlog: 'synced' },
    },
    source: 'https://mariadb.com/kb/en/set-transaction/',
    versions: ['10.11'],
  },
];

async function connect({ address }: Pick<Links, 'address'>, database?: string) {
  const { createConnection } = await import('mysql2/promise');
  const options = { ...address('sql'), user: 'ordeal', connectTimeout: 1_000 };
  const connection = await createConnection(database ? { ...options, database } : options);
  // A connection that breaks while nothing is asked of it is noticed by the next query.
  connection.on('error', () => undefined);
  return connection;
}

function running(statement: string): MaintenanceHook {
  return async (node) => {
    const connection = await connect(node, 'ordeal');
    try {
      await connection.query(statement);
    } finally {
      connection.destroy();
    }
  };
}

const APPEND = `INSERT INTO lists VALUES (?, ?)
  ON DUPLICATE KEY UPDATE value = CONCAT(lists.value, ',', VALUES(value))`;
const WRITE = 'INSERT INTO registers VALUES (?, ?) ON DUPLICATE KEY UPDATE value = VALUES(value)';

const numbers = (list: string) => list.split(',').map(Number);

/** Performs transactions over a connection that is made anew once it has broken. */
class Session {
  readonly #links: Links;
  #connected: Connection | null = null;
  #isClosed = false;

  constructor(links: Links) {
    this.#links = links;
  }

  /** Reads from a table, and changes it by `change`, in the order of the operations. */
  perform<Value, Change extends Append | Write>(
    operations: readonly (Read | Change)[],
    table: string,
    change: string,
    parse: (stored: string) => Value,
  ) {
    return this.transaction(async (connection) => {
      const done: (readonly ['r', key: string, value: Value | null] | Change)[] = [];
      for (const operation of operations) {
        const [f, key, value] = operation;
        if (f === 'r') {
          const query = `SELECT value FROM ${table} WHERE name = ?`;
          const [[row]] = await connection.query<RowDataPacket[]>(query, [key]);
          done.push([f, key, row === undefined ? null : parse(row['value'])]);
        } else {
          await connection.query(change, [key, value]);
          done.push(operation as Change);
        }
      }
      return done;
    });
  }

  /** Until it is asked to commit, a transaction that breaks off has certainly done nothing. */
  async transaction<T>(work: (connection: Connection) => Promise<T>) {
    const level = String(this.#links.options['isolation']).replace('-', ' ');
    let isCommitting = false;
    try {
      this.#connected ??= await connect(this.#links, 'ordeal');
      const connection = this.#connected;
      if (this.#isClosed) throw new Error('the time was up before there was a connection');
      await connection.query(`SET TRANSACTION ISOLATION LEVEL ${level}`);
      await connection.query('START TRANSACTION');
      const result = await work(connection);
      isCommitting = true;
      await connection.query('COMMIT');
      // mysql2's destroy() only half-closes the socket, so a reply can arrive after the timeout.
      if (this.#isClosed) throw new Error('the commit was acknowledged after the timeout');
      return ok(result);
    } catch (error) {
      const { code = 'disconnected', message } = error as Partial<QueryError> & Error;
      // It was rolled back; the connection is as good as before.
      const isRefused = code === 'ER_LOCK_DEADLOCK';
      if (!isRefused) this.#drop();
      if (isCommitting && !isRefused) throw error;
      return fail(code, message);
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#drop();
  }

  #drop(): void {
    this.#connected?.destroy();
    this.#connected = null;
  }
}

const mariadb = defineSystem({
  name: 'mariadb',
  summary: 'a relational database; multiple nodes form a Galera Cluster',
  packages: ['mysql2'],
  roles: ['synced', 'apart'],
  topology: 'leaderless',
  node({ id, nodes, host, data, life, options }) {
    const others = life === 1 && id === nodes[0] ? '' : nodes.map(host).join();
    const galera = [
      ...['--wsrep-on=ON', '--wsrep-provider=/usr/lib/galera/libgalera_smm.so'],
      ...[`--wsrep-cluster-address=gcomm://${others}`, `--wsrep-node-address=${host(id)}`],
      ...[`--wsrep-node-name=${id}`, '--wsrep-sst-method=rsync', '--binlog-format=ROW'],
      '--innodb-autoinc-lock-mode=2',
    ];
    return {
      run: [debian('mariadb-server', '/bin/sh'), command('sh')],
      args: [
        ...['-c', START, 'sh', data('mariadb')],
        `--innodb-flush-log-at-trx-commit=${options['flush'] === 'every-second' ? 0 : 1}`,
        ...(options['binlog'] === 'synced' ? ['--log-bin=binlog', '--sync-binlog=1'] : []),
        ...(nodes.length === 1 ? [] : galera),
      ],
      // A starting server removes all temporary tables in TMPDIR, so nodes must not share it.
      env: { PATH: '/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', TMPDIR: data('mariadb') },
      ports: { sql: 3306, peers: [4567, 4568, 4444] },
    };
  },
  async status(node) {
    const connection = await connect(node);
    try {
      const query = `SELECT version() AS version, (SELECT variable_value
        FROM information_schema.global_status WHERE variable_name = 'wsrep_local_state_comment') AS state`;
      const [rows] = await connection.query<RowDataPacket[]>(query);
      const { version, state } = rows[0] as RowDataPacket;
      const isAlone = node.nodes.length === 1;
      const role = isAlone || state === 'Synced' ? 'synced' : 'apart';
      return { role, details: { version, state } };
    } finally {
      connection.destroy();
    }
  },
  async setup(cluster) {
    const connection = await connect(cluster);
    await connection.query('CREATE DATABASE IF NOT EXISTS ordeal');
    for (const table of [
      'lists (name VARCHAR(20) PRIMARY KEY, value TEXT NOT NULL)',
      'registers (name VARCHAR(20) PRIMARY KEY, value INT NOT NULL)',
      'elements (name VARCHAR(20), value INT, PRIMARY KEY (name, value))',
    ]) {
      await connection.query(`CREATE TABLE IF NOT EXISTS ordeal.${table}`);
    }
    connection.destroy();
  },
  ready: (statuses) => statuses.every((status) => status?.role === 'synced'),
  progress: 'A majority of nodes are up and connected.',
  progressCore: 'majority',
  options: [
    {
      name: 'isolation',
      summary: 'transaction isolation level',
      default: 'repeatable-read',
      choices: ['serializable', 'repeatable-read'],
    },
    {
      name: 'flush',
      summary: 'when a node flushes commits to disk',
      default: 'every-commit',
      choices: ['every-commit', 'every-second'],
    },
    {
      name: 'binlog',
      summary: 'whether a node keeps a binary log, synced at every commit',
      default: 'off',
      choices: ['off', 'synced'],
    },
  ],
  maintenance: [
    { name: 'flush-tables', run: running('FLUSH TABLES lists, registers, elements FOR EXPORT') },
    { name: 'flush-logs', run: running('FLUSH LOCAL LOGS') },
    { name: 'optimize', run: running('OPTIMIZE TABLE lists, registers, elements') },
  ],
  findings,
  workloads: ['list-append', 'rw-register', 'register', 'set'],
  client(links) {
    const session = new Session(links);
    return {
      'list-append': {
        txn: (operations) =>
          session.perform<number[], Append>(operations, 'lists', APPEND, numbers),
      },
      'rw-register': {
        txn: (operations) => session.perform<number, Write>(operations, 'registers', WRITE, Number),
      },
      register: {
        read: (key) =>
          session.transaction(async (connection) => {
            const query = 'SELECT value FROM registers WHERE name = ?';
            const [rows] = await connection.query<RowDataPacket[]>(query, [key]);
            return rows[0] === undefined ? null : Number(rows[0]['value']);
          }),
        write: (key, value) =>
          session.transaction(async (connection) => {
            await connection.query(WRITE, [key, value]);
          }),
        cas: async (key, [from, to]) => {
          const change =
            from === null
              ? 'INSERT IGNORE INTO registers (value, name) VALUES (?, ?)'
              : 'UPDATE registers SET value = ? WHERE name = ? AND value = ?';
          const outcome = await session.transaction(async (connection) => {
            const [{ affectedRows }] = await connection.query<ResultSetHeader>(change, [
              to,
              key,
              from,
            ]);
            return affectedRows;
          });
          if (outcome.type !== 'ok') return outcome;
          return outcome.value === 0 ? fail('precondition') : ok();
        },
      },
      set: {
        add: (set, element) =>
          session.transaction(async (connection) => {
            await connection.query('INSERT INTO elements VALUES (?, ?)', [set, element]);
          }),
        read: (set) =>
          session.transaction(async (connection) => {
            const query = 'SELECT value FROM elements WHERE name = ?';
            const [rows] = await connection.query<RowDataPacket[]>(query, [set]);
            return rows.map((row) => Number(row['value']));
          }),
      },
      close: () => session.close(),
    };
  },
});

export default defineConfig({ systems: [mariadb] });
