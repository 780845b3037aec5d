// RabbitMQ: queues that are mirrored in the classic way, or replicated by Raft.

import { command, debian, defineConfig, defineSystem, type Finding, type Links } from 'ordeal';
import { withChannel } from './connect.ts';
import { driver } from './driver.ts';

const PROGRAMS = '/usr/lib/rabbitmq/lib/rabbitmq_server-*/sbin';

/** The cookie must be private. Every start writes these files, so they need no sync. */
const START = `umask 077
printf ordeal > "$HOME/.erlang.cookie" &&
printf '%s' "$1" > "$HOME/rabbitmq.conf" && printf '%s' "$2" > "$HOME/definitions.json" || exit 1
exec ${PROGRAMS}/rabbitmq-server`;

/** What a cluster begins with. A policy mirrors all queues that are not replicated otherwise. */
const DEFINITIONS = {
  vhosts: [{ name: '/' }],
  users: [{ name: 'ordeal', password: 'ordeal', tags: 'administrator' }],
  permissions: [{ user: 'ordeal', vhost: '/', configure: '.*', write: '.*', read: '.*' }],
  policies: [
    {
      ...{ vhost: '/', name: 'mirrored', pattern: '.*', 'apply-to': 'queues', priority: 0 },
      definition: { 'ha-mode': 'all', 'ha-sync-mode': 'automatic' },
    },
  ],
};

const findings: readonly Finding[] = [
  {
    name: 'lost-messages',
    shows:
      'mirrored queues accept messages on both sides of a partition, and lose those of one side',
    violation: 'delivery/lost-element',
    workload: 'total-queue',
    nemesis: ['partition'],
    // Nodes give each other up after five seconds or more.
    plan: [
      { id: 'f1', kind: 'partition', at: 2_000, until: 16_000, params: { shape: 'one-node' } },
    ],
    settings: { timeLimitMs: 25_000, options: { queues: 'mirrored' } },
    source: 'https://www.rabbitmq.com/docs/3.13/partitions',
    versions: ['3.10'],
  },
  {
    name: 'quorum-queues',
    shows: 'quorum queues lose no confirmed message, despite faults',
    violation: null,
    workload: 'total-queue',
    nemesis: ['partition', 'pause'],
    settings: { timeLimitMs: 30_000 },
    source: 'https://www.rabbitmq.com/docs/3.13/quorum-queues',
    versions: ['3.10'],
  },
];

/** With automatic acknowledgements, no message is delivered twice. */
function withSettings<L extends Links>(links: L): L {
  const queueType = links.options['queues'] === 'mirrored' ? 'classic' : 'quorum';
  return { ...links, options: { user: 'ordeal', password: 'ordeal', acks: 'auto', queueType } };
}

const rabbitmq = defineSystem({
  name: 'rabbitmq',
  summary: 'a message broker; queues are mirrored, or replicated by Raft',
  packages: ['amqplib'],
  roles: ['running'],
  node({ nodes, id, host, data }) {
    const configuration = [
      ...['listeners.tcp.default = 5672', 'loopback_users = none', 'net_ticktime = 5'],
      ...[
        'cluster_partition_handling = autoheal',
        `load_definitions = ${data('rabbitmq')}/definitions.json`,
      ],
      'cluster_formation.peer_discovery_backend = classic_config',
      ...nodes.map((node, place) => {
        return `cluster_formation.classic_config.nodes.${place + 1} = rabbit@${host(node)}`;
      }),
    ].join('\n');
    return {
      run: [debian('rabbitmq-server', '/bin/sh'), command('sh')],
      args: ['-c', START, 'sh', configuration, JSON.stringify(DEFINITIONS)],
      env: {
        HOME: data('rabbitmq'),
        RABBITMQ_USE_LONGNAME: 'true',
        RABBITMQ_NODENAME: `rabbit@${host(id)}`,
        RABBITMQ_CONFIG_FILE: `${data('rabbitmq')}/rabbitmq.conf`,
        RABBITMQ_MNESIA_BASE: `${data('rabbitmq')}/mnesia`,
        RABBITMQ_LOG_BASE: data('rabbitmq'),
        RABBITMQ_LOGS: '-',
        RABBITMQ_ENABLED_PLUGINS_FILE: `${data('rabbitmq')}/plugins`,
        RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '+sbwt none',
        PATH: '/usr/local/bin:/usr/bin:/bin',
      },
      ports: { amqp: 5672, peers: [4369, 25_672] },
    };
  },
  // Each of the suite's queues has another leader, so a node has no single role.
  status: (node, signal) =>
    withChannel(withSettings(node), signal, async (_, version) => ({
      role: 'running',
      details: { version },
    })),
  progress: 'A majority of nodes are up and connected.',
  progressCore: 'majority',
  options: [
    {
      name: 'queues',
      summary: 'how queues are replicated',
      default: 'quorum',
      choices: ['quorum', 'mirrored'],
    },
  ],
  maintenance: [
    // Moves the messages of quorum queues from the write-ahead log to segment files.
    {
      name: 'roll-wal',
      run: `${PROGRAMS}/rabbitmqctl eval 'ra_log_wal:force_roll_over(ra_log_wal).'`,
    },
    { name: 'dump-metadata', run: `${PROGRAMS}/rabbitmqctl eval 'mnesia:dump_log().'` },
  ],
  findings,
  disks: { fsyncOnly: true },
  workloads: ['total-queue'],
  client: (links) => driver.client(withSettings(links)),
});

export default defineConfig({ systems: [rabbitmq] });
