// The durations and the order of crypto and zlib jobs in simulation.

import { expect, it } from 'vitest';
import { programNode, simulateServers } from '../../support/simulated-servers.ts';
import { slowTest } from '../../support/tiers.ts';
import { program } from './kernel/programs.ts';

const SOURCE = `import crypto from 'node:crypto'; import zlib from 'node:zlib';
  const time = (job, ...args) => new Promise((resolve) => {
    const start = performance.now();
    job(...args, () => resolve(performance.now() - start));
  });
  const data = Buffer.alloc(1e6);
  const [scrypt, pbkdf2, gzip, fastGzip] = await Promise.all([
    time(crypto.scrypt, 'a', 'b', 16, { N: 4096 }),
    time(crypto.pbkdf2, 'a', 'b', 10_000, 32, 'sha256'),
    time(zlib.gzip, data),
    time(zlib.gzip, data, { level: 1 }),
  ]);
  const order = [];
  await Promise.all(Array.from({ length: 30 }, (_, n) => time(crypto.randomBytes, 8).then(() => order.push(n))));
  console.log(JSON.stringify({ scrypt, pbkdf2, gzip, fastGzip, isOrdered: order.every((n, at) => n === at) }));`;

async function measure(env: Record<string, string>) {
  const { lines } = await simulateServers({ n1: programNode(program(SOURCE, 'mjs'), env) });
  return JSON.parse(lines('n1').join(''));
}

it('gives jobs times that follow their parameters, and lets them overtake each other', async () => {
  const between = (low: number, high: number) => expect.toSatisfy((ms) => low < ms && ms < high);
  expect(await measure({})).toEqual({
    scrypt: between(8, 16),
    pbkdf2: between(2, 5),
    gzip: between(16, 31),
    fastGzip: between(6, 13),
    isOrdered: false,
  });
});

slowTest('runs one job at a time with UV_THREADPOOL_SIZE=1', async () => {
  const { scrypt, pbkdf2, isOrdered } = await measure({ UV_THREADPOOL_SIZE: '1' });
  expect(pbkdf2).toBeGreaterThan(scrypt);
  expect(isOrdered).toBe(true);
});
