// A ZooKeeper ensemble from Debian's packages.

import {
  command,
  debian,
  defineConfig,
  defineSystem,
  type FaultPlan,
  type Finding,
  type Links,
  type PlannedFault,
} from 'ordeal';
import { driver } from './driver.ts';
import { copies } from './facts.ts';

const GUARANTEES =
  'https://zookeeper.apache.org/doc/r3.8.0/zookeeperProgrammers.html#ch_zkGuarantees';
/** The engine may have another architecture than this machine. */
const JAVA = ['amd64', 'arm64', 'armhf', 'ppc64el', 's390x']
  .map((architecture) => `/usr/lib/jvm/java-17-openjdk-${architecture}/bin`)
  .join(':');

/** Without slf4j-simple first, a node may log nothing. */
const RUN_CLASS = `exec java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx256m \\
  -cp '/usr/share/java/slf4j-simple.jar:/usr/share/java/*'`;

/** A node reads its number from a file. Every start writes both files, so they need no sync. */
const START = `echo "$1" > "$DATA/myid" && printf "$2" > "$DATA/zoo.cfg" || exit 1
${RUN_CLASS} org.apache.zookeeper.server.quorum.QuorumPeerMain "$DATA/zoo.cfg"`;

/**
 * Four times the same. It lasts until the others have gone on without the node, and clients still
 * wait for its answers.
 */
const fourTimes = (fault: Pick<PlannedFault, 'kind' | 'targets' | 'params'>): FaultPlan =>
  [1, 2, 3, 4].map((round) => ({
    ...{ id: `f${round}`, at: 7_000 * round - 5_000, until: 7_000 * round - 1_000 },
    ...fault,
  }));

const findings: readonly Finding[] = [
  {
    name: 'stale-reads',
    shows: 'a node returns stale values',
    violation: 'linearizable/nonlinearizable',
    workload: 'register',
    nemesis: ['partition'],
    plan: fourTimes({ kind: 'partition', params: { shape: 'one-node' } }),
    settings: { timeLimitMs: 30_000, concurrency: 30, options: { reads: 'local' } },
    source: GUARANTEES,
    versions: ['3.8'],
  },
  {
    name: 'stale-sync',
    shows: 'after a pause, a leader considers itself current, and reads after a sync are stale',
    violation: 'linearizable/nonlinearizable',
    workload: 'register',
    nemesis: ['pause'],
    plan: fourTimes({ kind: 'pause', targets: { select: 'leader' } }),
    settings: { timeLimitMs: 30_000, concurrency: 30, options: { reads: 'synced' } },
    source: 'https://zookeeper.apache.org/doc/r3.8.0/zookeeperInternals.html#sc_consistency',
    versions: ['3.8'],
  },
  {
    name: 'reads-after-writes',
    shows: 'a client that writes before it reads gets the latest value, despite faults',
    violation: null,
    workload: 'register',
    nemesis: ['partition', 'pause'],
    settings: { timeLimitMs: 60_000 },
    source: GUARANTEES,
    versions: ['3.8'],
  },
];

/** The suite has its own name for the port, and writes to the root, which needs no setup. */
const adapt = <L extends Links>(links: L): L => ({
  ...links,
  address: (_port: string, node?: string) => links.address('client', node),
  options: { ...links.options, prefix: '/' },
});

const zookeeper = defineSystem({
  name: 'zookeeper',
  summary: 'a coordination service: a tree of small files, replicated by Zab',
  roles: ['leader', 'follower'],
  node({ id, nodes, host, data, options }) {
    const configuration = [
      ...['tickTime=500', 'initLimit=20', 'syncLimit=4', 'admin.enableServer=false'],
      ...['clientPort=2181', `dataDir=${data('zookeeper')}`],
      `snapCount=${options['snapshot-count']}`,
      ...nodes.map((node) => `server.${node.slice(1)}=${host(node)}:2888:3888`),
    ].join('\\n');
    return {
      run: [debian(['libzookeeper-java', 'openjdk-17-jre-headless'], '/bin/sh'), command('sh')],
      args: ['-c', START, 'sh', id.slice(1), configuration],
      env: { PATH: `${JAVA}:/usr/local/bin:/usr/bin:/bin`, DATA: data('zookeeper') },
      ports: { client: 2181, peers: [2888, 3888] },
    };
  },
  async status(links, signal) {
    const status = await driver.status(adapt(links), signal);
    return status.role === 'looking' ? null : status;
  },
  ready: (statuses) => statuses.some((status) => status?.role === 'leader'),
  progress: 'A majority of nodes are up and connected.',
  progressCore: 'majority',
  options: [
    {
      name: 'reads',
      summary: 'what a client sends before a read: a write, a sync, or nothing',
      default: 'written',
      choices: ['written', 'synced', 'local'],
    },
    {
      name: 'snapshot-count',
      summary: 'the most transactions between snapshots: snapCount',
      default: 100_000,
      minimum: 2,
    },
  ],
  // Version 3.8 has no command that takes a snapshot; lower `snapshot-count` instead.
  maintenance: [
    { name: 'purge', run: `${RUN_CLASS} org.apache.zookeeper.server.PurgeTxnLog "$DATA" -n 3` },
  ],
  findings,
  disks: { fsyncOnly: true },
  workloads: ['register', 'set'],
  copies,
  client: (links) => driver.client(adapt(links)),
});

export default defineConfig({ systems: [zookeeper] });
