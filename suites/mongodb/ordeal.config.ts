// MongoDB: a replica set, in which each set or register is one document.

import { command, defineConfig, defineSystem, type HookLinks, image, type Links } from 'ordeal';
import { driver } from './driver.ts';
import { findings } from './findings.ts';
import { initiate, REPLICA_SET } from './replica-set.ts';

const PORT = 27_017;

/** Translates the names of the suite's port and options into the driver's. */
function forDriver<L extends Links>(links: L): L {
  const { 'write-concern': writeConcern, 'read-concern': readConcern } = links.options;
  return {
    ...links,
    address: (_port: string, node?: string) => links.address('mongo', node),
    options: { ...links.options, writeConcern, readConcern, readPreference: 'primary' },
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
  status: (node, signal) => driver.status(forDriver(node), signal),
  statusTimeoutMs: 1_000,
  clock: (node, signal) => driver.clock(forDriver(node), signal),
  setup: (cluster, signal) => initiate(forDriver(cluster), signal),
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
  maintenance: Object.entries(driver.maintenance).map(([name, run]) => ({
    name,
    run: (node: HookLinks, signal: AbortSignal) => run(forDriver(node), signal),
  })),
  findings,
  disks: { fsyncOnly: true },
  workloads: ['set', 'register'],
  // Without `routedTo`, final reads use the primary. A clock fault can stall a member for minutes.
  client: ({ routedTo: _, ...links }) => driver.client(forDriver(links)),
});

export default defineConfig({ systems: [mongodb] });
