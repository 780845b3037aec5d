// MariaDB: several nodes are a Galera Cluster, in which clients read and write at every node.

import {
  command,
  debian,
  defineConfig,
  defineSystem,
  type Finding,
  maintenanceCommands,
} from 'ordeal';
import { driver } from './driver.ts';
import { facts } from './facts.ts';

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
  async status(node, signal) {
    const { role, details } = await driver.status(node, signal);
    return { role: node.nodes.length === 1 || role === 'synced' ? 'synced' : 'apart', details };
  },
  setup: driver.prepare,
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
  maintenance: maintenanceCommands({ facts, driver }),
  findings,
  workloads: ['list-append', 'rw-register', 'register', 'set', 'append'],
  client: driver.client,
});

export default defineConfig({ systems: [mariadb] });
