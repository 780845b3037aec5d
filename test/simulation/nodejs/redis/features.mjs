// Exercises a Redis server on the host `db`, and prints one JSON object with the results.

import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';

const open = () => new Redis({ host: 'db', password: 'a secret' }).on('error', () => undefined);

/** Sends inline commands on a new connection, and returns all replies. */
async function raw(...commands) {
  const socket = connect(6379, 'db').setEncoding('utf8');
  socket.end(`${commands.join('\r\n')}\r\n`);
  return (await socket.toArray()).join('');
}

const [redis, other] = [open(), open()];
await Promise.all([redis.ping(), other.ping()]);
const results = { anonymous: await raw('GET x') };

const popped = other.blpop('list', 0);
await sleep(50);
await redis.rpush('list', 'item');
results.popped = await popped;
const start = Date.now();
await other.blpop('list', 1);
results.blockedMs = Date.now() - start;

// Only the server's own timer can expire a key that nobody reads.
await redis.config('SET', 'notify-keyspace-events', 'Ex');
await other.subscribe('__keyevent@0__:expired');
await redis.set('brief', 1, 'PX', 300);
[, results.expired] = await once(other, 'message');

const large = 'abcdefg'.repeat(50_000);
await redis.set('large', large);
results.isIntact = (await redis.get('large')) === large;
results.flushed = await redis.flushall();
await redis.sadd('set', ...'abcdefghijklmnopqrstuvwxyz');
results.random = await redis.eval("return redis.call('spop', KEYS[1], 8)", 1, 'set');
await redis.bgrewriteaof();
await sleep(200);
results.info = await redis.info();
results.resp3 = await raw('HELLO 3 AUTH default "a secret"', 'INFO memory', 'GET absent');
results.replica = await raw('AUTH "a secret"', 'REPLICAOF app 3000').catch(() => '');
console.log(JSON.stringify(results));
process.exit(0);
