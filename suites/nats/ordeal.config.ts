// NATS with JetStream: sets are the messages of one subject in a stream, which stay there.

import { setTimeout as delay } from 'node:timers/promises';
import type { JetStreamManager, NatsConnection, NatsError } from 'nats';
import {
  attempt,
  command,
  debian,
  defineConfig,
  defineNemesis,
  defineSystem,
  info,
  type MaintenanceDefinition,
  ok,
} from 'ordeal';
import { readBatch } from './batch.ts';
import { connect, hasNoResponders } from './connect.ts';
import { findings } from './findings.ts';
import { ErrorCode } from './streams/api.ts';
import { streamsClient } from './streams/client.ts';
import { streamMaintenance } from './streams/maintenance.ts';
import { streams } from './streams/workload.ts';

/** How long an acknowledgement is waited for, and then the next try, where there is one. */
const PATIENCE_MS = 200;

const STREAM = 'sets';

/** What is used of a server's account of itself. */
interface Account {
  readonly meta_cluster?: { readonly leader?: string };
  readonly account_details?: readonly {
    readonly stream_detail?: readonly {
      readonly name: string;
      readonly cluster?: { readonly leader?: string };
      readonly state: { readonly messages: number; readonly last_seq: number };
    }[];
  }[];
}

/**
 * Reads all messages of a subject with a temporary consumer. Rejects if the consumer's replica is
 * behind the leader, or does not deliver all of its messages.
 */
async function readAll(manager: JetStreamManager, connection: NatsConnection, subject: string) {
  const { AckPolicy, JSONCodec } = await import('nats');
  const { name, num_pending: count } = await manager.consumers.add(STREAM, {
    ...{ ack_policy: AckPolicy.None, filter_subject: subject },
    ...{ mem_storage: true, num_replicas: 1, inactive_threshold: 5_000_000_000 },
  });
  const { state } = await manager.streams.info(STREAM, { subjects_filter: subject });
  if (count < (state.subjects?.[subject] ?? 0)) throw new Error('the replica is behind');
  const inbox = `reads.${connection.info?.client_id}.${name}`;
  const request = JSONCodec().encode({ batch: count, no_wait: true });
  let elements: number[] = [];
  if (count > 0) {
    const replies = connection.subscribe(inbox, { max: count });
    connection.publish(`$JS.API.CONSUMER.MSG.NEXT.${STREAM}.${name}`, request, { reply: inbox });
    elements = await readBatch(replies, count);
  }
  await manager.consumers.delete(STREAM, name);
  return elements;
}

/** Reads all messages of a subject one by one, with a request that only the leader answers. */
async function readFromLeader(
  manager: JetStreamManager,
  subject: string,
  signal: AbortSignal,
): Promise<number[]> {
  const elements: number[] = [];
  const request = { seq: 1, next_by_subj: subject };
  try {
    for (;;) {
      signal.throwIfAborted();
      const message = await manager.streams.getMessage(STREAM, request);
      elements.push(Number(message.string()));
      request.seq = message.seq + 1;
    }
  } catch (error) {
    if ((error as NatsError).api_error?.err_code === ErrorCode.noMessage) return elements;
    throw error;
  }
}

/** A leader that steps down chooses its successor, so this repeats until the target leads. */
const transferLeader = defineNemesis({
  name: 'transfer-leader',
  summary: 'makes a node the leader of the stream',
  async inject(node, { signal }) {
    const connection = await connect(node);
    try {
      const manager = await connection.jetstreamManager({ checkAPI: false, timeout: 1_000 });
      for (;;) {
        // The request times out during an election.
        const stream = await manager.streams.info(STREAM).catch(() => null);
        const leader = stream?.cluster?.leader;
        if (leader === node.home) return;
        if (leader) await connection.request(`$JS.API.STREAM.LEADER.STEPDOWN.${STREAM}`);
        await delay(PATIENCE_MS, undefined, { signal });
      }
    } finally {
      await connection.close();
    }
  },
});

/** Removes a message that belongs to no set from the files that hold the sets. */
const purge: MaintenanceDefinition = {
  name: 'purge',
  async run(node) {
    const connection = await connect(node);
    try {
      const filter = `${STREAM}.purged`;
      await connection.jetstream().publish(filter, 'unused');
      const manager = await connection.jetstreamManager({ checkAPI: false });
      await manager.streams.purge(STREAM, { filter });
    } finally {
      await connection.close();
    }
  },
};

const nats = defineSystem({
  name: 'nats',
  summary: 'a messaging system; JetStream stores its messages, replicated by Raft',
  packages: ['nats'],
  roles: ['leader', 'follower'],
  node: ({ id, nodes, host, data }) => ({
    run: [debian('nats-server', '/usr/sbin/nats-server'), command('nats-server')],
    args: [
      ...['--name', id, '--jetstream', '--store_dir', data('jetstream')],
      ...['--port', '4222', '--http_port', '8222'],
      // JetStream refuses to form a cluster of one node.
      ...(nodes.length === 1
        ? []
        : [
            ...['--cluster_name', 'ordeal', '--cluster', 'nats://0.0.0.0:6222'],
            ...['--cluster_advertise', `${host(id)}:6222`],
            ...['--routes', nodes.map((node) => `nats://${host(node)}:6222`).join()],
          ]),
    ],
    ports: { client: 4222, monitor: 8222, peers: 6222 },
  }),
  async status({ url, home, nodes, options }, signal) {
    const ask = async (path: string) =>
      (await fetch(`${url('monitor')}/${path}`, { signal })).json();
    const { version } = (await ask('varz')) as { readonly version: string };
    const account = (await ask('jsz?accounts=true&streams=true')) as Account;
    const stream = account.account_details?.[0]?.stream_detail?.find(({ name }) => name === STREAM);
    const isMetadata = stream === undefined || options['leader'] === 'metadata';
    const { leader } = (isMetadata ? account.meta_cluster : stream.cluster) ?? {};
    const { messages = 0, last_seq: last = 0 } = stream?.state ?? {};
    const role = leader === home || nodes.length === 1 ? 'leader' : 'follower';
    return { role, details: { version, messages, last } };
  },
  async setup(cluster, signal) {
    const { StorageType } = await import('nats');
    const { storage, window } = cluster.options;
    const replicas = Math.min(Number(cluster.options['replicas']), cluster.nodes.length);
    const add = async () => {
      const connection = await connect(cluster);
      try {
        const manager = await connection.jetstreamManager();
        await manager.streams.add({
          ...{ name: STREAM, subjects: [`${STREAM}.*`], num_replicas: replicas },
          storage: storage === 'memory' ? StorageType.Memory : StorageType.File,
          duplicate_window: Number(window) * 1_000_000,
        });
        return true;
      } finally {
        await connection.close();
      }
    };
    // Until the nodes have found each other, there is nobody to ask.
    while (!(await add().catch(() => false))) {
      signal.throwIfAborted();
      await delay(PATIENCE_MS);
    }
  },
  ready: (statuses) => statuses.some((status) => status?.role === 'leader'),
  progress: 'A majority of nodes are up and connected.',
  progressCore: 'majority',
  options: [
    {
      name: 'storage',
      summary: 'where nodes store messages',
      default: 'file',
      choices: ['file', 'memory'],
    },
    { name: 'replicas', summary: 'replicas per message, at most one per node', default: 3 },
    {
      name: 'window',
      summary: 'deduplication window, in milliseconds',
      default: 120_000,
    },
    {
      name: 'publish',
      summary: 'whether a publish is retried until it is acknowledged',
      default: 'once',
      choices: ['once', 'until-acknowledged'],
    },
    {
      name: 'reads',
      summary: 'which replicas of the stream serve reads',
      default: 'any',
      choices: ['any', 'leader'],
    },
    {
      name: 'leader',
      summary: 'the Raft group whose leader the faults target',
      default: 'stream',
      choices: ['stream', 'metadata'],
    },
  ],
  // Messages have checksums, and JetStream is documented to heal itself.
  // The findings concern the messages of a stream that has long been on disk.
  disks: { damaged: 'minority', files: ['*.blk'], syncFirstStart: true },
  nemeses: [transferLeader],
  maintenance: [purge, ...streamMaintenance],
  findings,
  workloads: ['set', 'streams'],
  client(links) {
    const { options } = links;
    let last: NatsConnection | null = null;
    const connected = async () => {
      if (last === null || last.isClosed()) last = await connect(links);
      return last;
    };
    return {
      set: {
        async add(set, element, { signal, timeoutMs }) {
          const publish = async (timeout: number) => {
            const stream = (await connected()).jetstream();
            const msgID = `${set}/${element}`;
            await stream.publish(`${STREAM}.${set}`, String(element), { msgID, timeout });
          };
          if (options.publish === 'once') {
            return attempt(() => publish(timeoutMs), { definite: hasNoResponders });
          }
          while (!signal.aborted) {
            const isDone = await publish(PATIENCE_MS).then(
              () => true,
              () => false,
            );
            if (isDone) return ok();
            await delay(PATIENCE_MS);
          }
          return info('unacknowledged');
        },
        async read(set, { signal }) {
          const connection = await connected();
          const manager = await connection.jetstreamManager({ checkAPI: false });
          const subject = `${STREAM}.${set}`;
          if (options['reads'] === 'leader') return readFromLeader(manager, subject, signal);
          const elements = await readAll(manager, connection, subject);
          signal.throwIfAborted();
          return elements;
        },
      },
      streams: streamsClient(links, connected),
      close: () => void last?.close(),
    };
  },
});

export default defineConfig({ systems: [nats], workloads: [streams] });
