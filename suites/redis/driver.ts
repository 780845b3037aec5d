// The driver of Redis, for the suite and for users' clusters.

import type { Redis } from 'ioredis';
import { fail, info, ok, type ServerDriver } from 'ordeal';
import { siblingKey } from './cluster.ts';
import { Connections, connect } from './connections.ts';
import { Redirects } from './redirects.ts';
import { Redlock } from './redlock.ts';
import { status } from './status.ts';

const COMPARE_AND_SET = `local held = redis.call('GET', KEYS[1])
if (held or '') ~= ARGV[1] then return 0 end
redis.call('SET', KEYS[1], ARGV[2])
return 1`;

export const driver = {
  status,
  // An ACL forbids INFO, or the server is not Redis.
  withholdsRole: (error) =>
    error instanceof Error && ['ReplyError', 'ParserError'].includes(error.name),
  async clock(node) {
    const client = await connect(node, 'redis');
    try {
      // Sentinels know no TIME.
      return Number(/^server_time_usec:(\d+)/m.exec(await client.info('server'))?.[1]) / 1_000;
    } finally {
      client.disconnect();
    }
  },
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
} satisfies ServerDriver<'set' | 'register' | 'lock'>;
