// etcd, which clients reach over its HTTP gateway, without a client library.

import { command, debian, defineConfig, defineSystem, maintenanceCommands } from 'ordeal';
import { compactionFlags, compactionOptions } from './compaction.ts';
import { driver } from './driver.ts';
import { electionFlags, electionOptions } from './elections.ts';
import { equalHashes } from './equal-hashes.ts';
import { copies, facts, usedBy } from './facts.ts';
import { findings } from './findings.ts';
import { membership } from './membership.ts';
import { revisions } from './revisions/workload.ts';
import { status } from './status.ts';

const peerUrl = (host: string): string => `http://${host}:2380`;

const etcd = defineSystem({
  name: 'etcd',
  summary: 'the key-value store of Kubernetes, replicated by Raft',
  roles: ['leader', 'follower'],
  node: ({ id, nodes, joining, host, data, options }) => ({
    run: [debian('etcd-server', '/usr/bin/etcd'), command('etcd')],
    args: [
      `--name=${id}`,
      `--data-dir=${data('etcd')}`,
      `--snapshot-count=${options['snapshot-count']}`,
      ...(options['fsync'] === 'off' ? ['--unsafe-no-fsync'] : []),
      `--strict-reconfig-check=${options['reconfig-check'] === 'on'}`,
      ...compactionFlags(options),
      ...electionFlags(options, nodes.length),
      '--listen-client-urls=http://0.0.0.0:2379',
      `--advertise-client-urls=http://${host(id)}:2379`,
      '--listen-peer-urls=http://0.0.0.0:2380',
      `--initial-advertise-peer-urls=${peerUrl(host(id))}`,
      `--initial-cluster=${(joining ? [...joining, id] : nodes).map((node) => `${node}=${peerUrl(host(node))}`)}`,
      ...(joining ? ['--initial-cluster-state=existing'] : []),
    ],
    ports: { client: 2379, peers: 2380 },
  }),
  status,
  ready: (statuses) => statuses.some((status) => status?.role === 'leader'),
  progress: 'A majority of nodes are up and connected.',
  progressCore: 'majority',
  options: [
    {
      name: 'reads',
      summary: 'serializable reads may be stale',
      default: 'linearizable',
      choices: ['linearizable', 'serializable'],
      workloads: usedBy.reads,
    },
    {
      name: 'hashes',
      summary: 'whether status polls compare the members’ key-value hashes',
      default: 'on',
      choices: ['on', 'off'],
    },
    {
      name: 'locks',
      summary: 'trusted: a holder relies on its lock until it releases it',
      default: 'fenced',
      choices: ['fenced', 'trusted'],
      workloads: usedBy.locks,
    },
    {
      name: 'snapshot-count',
      summary: 'log entries between snapshots',
      default: 100_000,
      // A lagging member misses about 60 writes.
      scenarioDefault: 30,
    },
    {
      name: 'watches',
      summary: 'cached: clients watch through a cache in front of each node',
      default: 'direct',
      choices: ['direct', 'cached'],
      workloads: usedBy.watches,
    },
    {
      name: 'fsync',
      summary: 'off: nodes run with --unsafe-no-fsync',
      default: 'on',
      choices: ['on', 'off'],
    },
    {
      name: 'reconfig-check',
      summary: 'on: etcd refuses membership changes until 5 s after a fault',
      default: 'off',
      choices: ['off', 'on'],
    },
    ...electionOptions,
    {
      name: 'compaction',
      summary: 'whether the revisions workload compacts the history of all keys',
      default: 'on',
      choices: ['on', 'off'],
      workloads: usedBy.compaction,
    },
    ...compactionOptions,
    {
      name: 'txn-reads',
      summary: 'any: transactions of the revisions workload also read compacted revisions',
      default: 'retained',
      choices: ['retained', 'any'],
      workloads: usedBy['txn-reads'],
    },
  ],
  metrics: { port: 'client', only: ['etcd_server_', 'etcd_disk_wal_', 'etcd_network_peer_'] },
  // After etcd's own (contrib/mixin), which wait for minutes.
  alerts: [
    { name: 'no-leader', rule: 'min(etcd_server_has_leader) < 1 for 1s' },
    { name: 'member-down', rule: 'up < 1 for 1s' },
    // Who misses messages has a leader all the same; whoever waits for it sees the difference.
    { name: 'stuck-proposals', rule: 'etcd_server_proposals_pending > 0 for 2s' },
    { name: 'slow-fsync', rule: 'average(etcd_disk_wal_fsync_duration_seconds) > 0.05' },
  ],
  // A known bug: a member that is shutting down serves a read from its closed database (etcd#14256).
  panics: { allow: ['nil pointer dereference \\(tx\\.go:'] },
  invariants: [equalHashes],
  // etcd documents this as the way to replace a member whose disk has failed.
  membership: { ...membership, rejoin: true },
  maintenance: maintenanceCommands({ facts, driver }).map(({ workloads, ...command }) => ({
    ...command,
    ...(workloads && { workloads: workloads.filter((name) => name !== 'append') }),
  })),
  // With fsync=off, a member would otherwise lose its identity, and could not serve at all.
  disks: { syncFirstStart: true, fsyncOnly: true },
  findings,
  workloads: [
    'register',
    'list-append',
    'lock',
    'lease',
    'fenced-register',
    'watch',
    'set',
    'revisions',
  ],
  copies,
  client: driver.client,
});

export default defineConfig({ systems: [etcd], workloads: [revisions] });
