// RabbitMQ: queues that are mirrored in the classic way, or replicated by Raft.

import type { ChannelModel, ConfirmChannel } from 'amqplib';
import {
  command,
  debian,
  defineConfig,
  defineSystem,
  type Finding,
  fail,
  type Links,
} from 'ordeal';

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

async function connect({ address }: Pick<Links, 'address'>): Promise<ChannelModel> {
  const amqp = await import('amqplib');
  const { host: hostname, port } = address('amqp');
  const login = { username: 'ordeal', password: 'ordeal' };
  const connection = await amqp.connect({ hostname, port, ...login }, { timeout: 1_000 });
  connection.on('error', () => undefined);
  return connection;
}

/** A channel that is made anew once it has broken, and the queues that were declared over it. */
class Queues {
  readonly #links: Links;
  #connection: ChannelModel | null = null;
  #channel: ConfirmChannel | null = null;
  readonly #declared = new Set<string>();

  constructor(links: Links) {
    this.#links = links;
  }

  /** The channel, once it has the queue. */
  async with(queue: string): Promise<ConfirmChannel> {
    const channel = this.#channel ?? (await this.#open());
    if (!this.#declared.has(queue)) {
      const isMirrored = this.#links.options['queues'] === 'mirrored';
      const type = isMirrored ? 'classic' : 'quorum';
      await channel.assertQueue(queue, { arguments: { 'x-queue-type': type } });
      this.#declared.add(queue);
    }
    return channel;
  }

  async #open(): Promise<ConfirmChannel> {
    this.#connection = await connect(this.#links);
    const channel = await this.#connection.createConfirmChannel();
    channel.on('error', () => undefined);
    channel.on('close', () => this.close());
    this.#channel = channel;
    return channel;
  }

  close(): void {
    void this.#connection?.close().catch(() => undefined);
    this.#connection = null;
    this.#channel = null;
    this.#declared.clear();
  }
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
  async status(node) {
    const connection = await connect(node);
    const { version } = connection.connection.serverProperties;
    await connection.close();
    return { role: 'running', details: { version } };
  },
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
  workloads: ['total-queue'],
  client(links) {
    const queues = new Queues(links);
    return {
      'total-queue': {
        async enqueue(key, element) {
          let channel: ConfirmChannel;
          try {
            channel = await queues.with(key);
          } catch (error) {
            queues.close();
            return fail('not-sent', String(error));
          }
          channel.sendToQueue(key, Buffer.from(String(element)), { persistent: true });
          await channel.waitForConfirms();
        },
        async dequeue(key) {
          const channel = await queues.with(key);
          const message = await channel.get(key, { noAck: true });
          return message === false ? null : Number(message.content.toString());
        },
      },
      close: () => queues.close(),
    };
  },
});

export default defineConfig({ systems: [rabbitmq] });
