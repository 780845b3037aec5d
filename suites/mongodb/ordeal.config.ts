// MongoDB: a replica set, in which each set or register is one document.

import type { Collection, Db, Document, ReadConcernLevel } from 'mongodb';
import {
  type Call,
  command,
  defineConfig,
  defineSystem,
  fail,
  image,
  type Links,
  type MaintenanceHook,
  ok,
} from 'ordeal';
import { withAdmin } from './admin.ts';
import { connect, DATABASE, Primary } from './connection.ts';
import { findings } from './findings.ts';
import { COLLECTION, initiate, REPLICA_SET } from './replica-set.ts';

const PORT = 27_017;
const UPSERT = { upsert: true };

interface Stored {
  readonly _id: string;
  readonly value?: number;
  readonly elements?: number[];
}

function collectionOf(database: Db, options: Links['options']): Collection<Stored> {
  const { 'write-concern': w, 'read-concern': level, journal } = options;
  return database.collection<Stored>(COLLECTION, {
    writeConcern: { w: w === 'majority' ? w : Number(w), journal: journal === 'true' },
    readConcern: { level: level as ReadConcernLevel },
  });
}

function running(database: string, request: Document): MaintenanceHook {
  return async (node, signal) => {
    const client = await connect(node);
    try {
      await client.db(database).command(request, { signal });
    } finally {
      await client.close();
    }
  };
}

const mongodb = defineSystem({
  name: 'mongodb',
  summary: 'a document database; a replica set that elects its primary',
  packages: ['mongodb'],
  roles: ['primary', 'secondary', 'recovering'],
  node: ({ nodes, host, data }) => ({
    // Debian has no MongoDB package. With the command first, it replaces a missing image.
    run: [command('mongod'), image('mongo:8.0', 'mongod')],
    args: [
      `--replSet=${REPLICA_SET}`,
      `--dbpath=${data('mongodb')}`,
      `--port=${PORT}`,
      '--bind_ip_all',
      '--nounixsocket',
      '--quiet',
      '--wiredTigerCacheSizeGB=0.25',
      '--oplogSize=64',
      '--setParameter=diagnosticDataCollectionEnabled=false',
      '--setParameter=shutdownTimeoutMillisForSignaledShutdown=0',
    ],
    // For `setup`, which knows only the addresses that clients use.
    env: { MEMBERS: nodes.map((node) => `${host(node)}:${PORT}`).join() },
    ports: { mongo: PORT, peers: PORT },
  }),
  status: (node, signal) =>
    withAdmin(node, async (admin) => {
      const { isWritablePrimary, secondary } = await admin.command({ hello: 1 }, { signal });
      const { version } = await admin.command({ buildInfo: 1 }, { signal });
      if (isWritablePrimary) return { role: 'primary', leader: node.home, details: { version } };
      return { role: secondary ? 'secondary' : 'recovering', details: { version } };
    }),
  statusTimeoutMs: 1_000,
  clock: (node, signal) =>
    withAdmin(node, async (admin) => {
      const { localTime } = await admin.command({ hello: 1 }, { signal });
      return localTime.getTime();
    }),
  setup: initiate,
  ready: (statuses) =>
    statuses.filter((status) => status?.role === 'primary').length === 1 &&
    statuses.every((status) => status !== null && status.role !== 'recovering'),
  progress: 'A majority of nodes are up and connected.',
  progressCore: 'majority',
  options: [
    {
      name: 'write-concern',
      summary: 'members that must acknowledge a write: w',
      default: 'majority',
      choices: ['majority', '1'],
    },
    {
      name: 'journal',
      summary: 'whether a write waits until the journal is synced: j',
      default: 'true',
      choices: ['true', 'false'],
    },
    {
      name: 'read-concern',
      summary: 'majority reads may be stale; local reads may also be rolled back',
      default: 'linearizable',
      choices: ['linearizable', 'majority', 'local'],
    },
    {
      name: 'election-timeout',
      summary: 'time without a primary before an election, in milliseconds',
      default: 10_000,
      minimum: 500,
    },
  ],
  maintenance: [
    { name: 'checkpoint', run: running('admin', { fsync: 1 }) },
    { name: 'compact', run: running(DATABASE, { compact: COLLECTION, force: true }) },
  ],
  findings,
  workloads: ['set', 'register'],
  client(links) {
    const primary = new Primary(links);
    const values = (database: Db) => collectionOf(database, links.options);
    const read = <T>(_id: string, { signal, timeoutMs }: Call, field: (found?: Stored) => T) =>
      primary.read(signal, async (database) => {
        const found = await values(database).findOne({ _id }, { signal, maxTimeMS: timeoutMs });
        return field(found ?? undefined);
      });
    return {
      set: {
        add: (_id, element, { signal }) =>
          primary.write(signal, async (database) => {
            await values(database).updateOne({ _id }, { $push: { elements: element } }, UPSERT);
          }),
        read: (set, call) => read(set, call, (found) => found?.elements ?? []),
      },
      register: {
        read: (key, call) => read(key, call, (found) => found?.value ?? null),
        write: (_id, value, { signal }) =>
          primary.write(signal, async (database) => {
            await values(database).updateOne({ _id }, { $set: { value } }, UPSERT);
          }),
        cas: (_id, [from, value], { signal }) =>
          primary.write(signal, async (database) => {
            const { upsertedCount, matchedCount } = await (from === null
              ? values(database).updateOne({ _id }, { $setOnInsert: { value } }, UPSERT)
              : values(database).updateOne({ _id, value: from }, { $set: { value } }));
            const changed = from === null ? upsertedCount : matchedCount;
            return changed === 1 ? ok() : fail('precondition');
          }),
      },
      close: () => primary.close(),
    };
  },
});

export default defineConfig({ systems: [mongodb] });
