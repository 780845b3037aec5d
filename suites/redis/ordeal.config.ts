// Redis with Sentinel: a primary, its replicas, and beside each of them a sentinel that has another
// one promoted when the primary seems to be gone.

import type { Redis } from 'ioredis';
import { defineConfig, defineSystem, fail, info, type NodeId, ok } from 'ordeal';
import { siblingKey } from './cluster.ts';
import { Connections, connect } from './connections.ts';
import { findings } from './findings.ts';
import { maintenance } from './maintenance.ts';
import { Redirects } from './redirects.ts';
import { Redlock } from './redlock.ts';
import { FIRST_PORT, PROGRAM, server } from './server.ts';
import { status } from './status.ts';
import { programOf, upgrade } from './upgrade.ts';

/** Sentinels say where the primary is by its address: each node has a port of its own. */
const portOf = (node: NodeId): number => FIRST_PORT + Number(node.slice(1)) - 1;

/** A sentinel keeps what it learns in the file that it is started with. */
const SENTINEL = `[ -f "$1/sentinel.conf" ] || {
  printf "$2" > "$1/initial.conf" && sync "$1/initial.conf" &&
  mv "$1/initial.conf" "$1/sentinel.conf" || exit 1
}
exec "$3" "$1/sentinel.conf" --sentinel`;

const COMPARE_AND_SET = `local held = redis.call('GET', KEYS[1])
if (held or '') ~= ARGV[1] then return 0 end
redis.call('SET', KEYS[1], ARGV[2])
return 1`;

const redis = defineSystem({
  name: 'redis',
  summary: 'a data structure store; a primary with replicas, watched by Sentinel',
  packages: ['ioredis'],
  roles: ['primary', 'replica'],
  automaticFailover: true,
  node({ id, nodes, host, data, options, version }) {
    const program = programOf(version);
    const [first = id] = nodes;
    const port = portOf(id);
    const isAlone = id === first || options['replication'] === 'off';
    const follow = isAlone ? [] : ['--replicaof', host(first), String(portOf(first))];
    const sync = ['--appendfsync', String(options['appendfsync'])];
    const configuration = [
      ...['port 26379', 'protected-mode no', `sentinel announce-ip ${host(id)}`],
      `sentinel monitor main ${host(first)} ${portOf(first)} ${Math.floor(nodes.length / 2) + 1}`,
      ...['sentinel down-after-milliseconds main 1500', 'sentinel failover-timeout main 4000', ''],
    ].join('\\n');
    return {
      ...server(
        data('redis'),
        port,
        ['--replica-announce-ip', host(id), ...follow, ...sync],
        program,
      ),
      ports: { redis: port, sentinel: 26_379, peers: nodes.map(portOf) },
      sidecars: {
        sentinel: {
          run: PROGRAM,
          args: ['-c', SENTINEL, 'sh', data('sentinel'), configuration, program ?? 'redis-server'],
        },
      },
    };
  },
  status,
  async clock(node) {
    const client = await connect(node, 'redis');
    try {
      // Sentinels know no TIME.
      return Number(/^server_time_usec:(\d+)/m.exec(await client.info('server'))?.[1]) / 1_000;
    } finally {
      client.disconnect();
    }
  },
  ready: (statuses) =>
    statuses.some((status) => status?.role === 'primary') &&
    statuses.every((status) => status !== null && status.details?.['link'] !== 'down'),
  progress: 'A primary is running and can reach a majority of the sentinels.',
  options: [
    {
      name: 'reads',
      summary: 'which nodes serve register reads',
      default: 'primary',
      choices: ['primary', 'replica'],
    },
    {
      name: 'primary',
      summary: 'how clients find the primary: from the sentinels, or by querying every node',
      default: 'told',
      choices: ['told', 'asked'],
    },
    {
      name: 'wait',
      summary: 'replicas that must confirm a write, or the result of a set read, before it counts',
      default: 0,
    },
    {
      name: 'replication',
      summary: 'off: nodes are independent, as Redlock requires',
      default: 'on',
      choices: ['on', 'off'],
    },
    {
      name: 'locks',
      summary: 'trusted: a holder relies on its lock until it releases it',
      default: 'timed',
      choices: ['timed', 'trusted'],
    },
    {
      name: 'appendfsync',
      summary: 'when a node syncs its append-only file',
      default: 'always',
      choices: ['always', 'everysec', 'no'],
    },
  ],
  ...upgrade,
  maintenance,
  findings,
  workloads: ['set', 'register', 'lock'],
  client(links) {
    const connections = new Connections(links);
    const { reads, wait, locks } = links.options;
    /** What too few replicas have may be lost, or not. */
    const isConfirmed = async (primary: Redis, timeoutMs: number) =>
      Number(wait) === 0 || (await primary.wait(Number(wait), timeoutMs / 2)) >= Number(wait);
    const confirmed = async (primary: Redis, timeoutMs: number) =>
      (await isConfirmed(primary, timeoutMs)) ? ok() : info('unconfirmed');
    const redirects = new Redirects(connections);
    const primary = () => connections.primary();
    const home = () => connections.to('redis');
    const readable = reads === 'replica' ? home : primary;
    return {
      set: {
        add: (set, element, { timeoutMs }) =>
          redirects.run(set, primary, async (server, name) => {
            await server.sadd(name, element);
            return confirmed(server, timeoutMs);
          }),
        read: (set, { timeoutMs, onHome }) =>
          redirects.run(set, onHome ? home : primary, async (server, name) => {
            const elements = (await server.smembers(name)).map(Number);
            if (onHome) return elements;
            // A replica that has this write has everything that was read.
            if (Number(wait) > 0) await server.incr(siblingKey(name, 'reads'));
            return (await isConfirmed(server, timeoutMs)) ? elements : fail('unconfirmed');
          }),
      },
      register: {
        read: (key, call) =>
          redirects.run(key, call?.onHome ? home : readable, async (server, name) => {
            const value = await server.get(name);
            return value === null ? null : Number(value);
          }),
        write: (key, value, { timeoutMs }) =>
          redirects.run(key, primary, async (server, name) => {
            await server.set(name, value);
            return confirmed(server, timeoutMs);
          }),
        cas: (key, [from, to], { timeoutMs }) =>
          redirects.run(key, primary, async (server, name) => {
            const done = await server.eval(COMPARE_AND_SET, 1, name, from ?? '', to);
            return done === 1 ? confirmed(server, timeoutMs) : fail('precondition');
          }),
      },
      lock: new Redlock(connections, locks === 'trusted'),
      close: () => connections.close(),
    };
  },
});

export default defineConfig({ systems: [redis] });
