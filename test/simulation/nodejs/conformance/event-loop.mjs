// Only orders that Node.js guarantees are printed, so that CPU load cannot change the real output.

import { AsyncLocalStorage } from 'node:async_hooks';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { stat } from 'node:fs';
import { createRequire } from 'node:module';
import { Readable, Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { MessageChannel, receiveMessageOnPort } from 'node:worker_threads';
import { gzip } from 'node:zlib';

/** Resolves with the first `count` values that are logged. */
function collect(count, start) {
  const values = [];
  return new Promise((resolve) =>
    start((value) => values.push(value) === count && resolve(values)),
  );
}

function logWithTicks(log, name) {
  log(name);
  queueMicrotask(() => log(`${name} microtask`));
  process.nextTick(log, `${name} tick`);
}

async function whileAlive(promise) {
  const timer = setInterval(() => undefined, 1000);
  return await promise.finally(() => clearInterval(timer));
}

export const checks = {
  'phases after I/O': () =>
    collect(15, (log) =>
      stat(process.argv[2], () => {
        for (const id of [1, 2]) setTimeout(logWithTicks, 0, log, `timer ${id}`);
        for (const id of [1, 2]) setImmediate(logWithTicks, log, `immediate ${id}`);
        logWithTicks(log, 'I/O');
      }),
    ),
  'cleared timers': () =>
    collect(3, (log) => {
      clearImmediate(setImmediate(log, 'cleared immediate'));
      clearTimeout(setTimeout(log, 1, 'cleared timer'));
      let count = 0;
      const interval = setInterval(() => {
        log(++count);
        if (count === 3) clearInterval(interval);
      }, 1);
    }),
  'refreshed timer': () =>
    collect(2, (log) => {
      const first = setTimeout(log, 2, 'first');
      setTimeout(log, 2, 'second');
      first.refresh();
    }),
  async 'immediates do not starve timers'() {
    let hasFired = false;
    setTimeout(() => {
      hasFired = true;
    }, 2);
    while (!hasFired) await new Promise(setImmediate);
    return hasFired;
  },
  async 'clocks advance'() {
    const read = () => [
      Date.now(),
      performance.now(),
      Number(process.hrtime.bigint()) / 1e6,
      process.uptime() * 1000,
    ];
    const before = read();
    await sleep(20);
    return read().map((now, index) => now - before[index] >= 15);
  },
  'busy wait'() {
    const end = Date.now() + 3;
    while (Date.now() < end);
    return Date.now() >= end;
  },
  'abort signals'() {
    const signal = AbortSignal.any([AbortSignal.timeout(1), AbortSignal.abort('reason')]);
    const abort = (options) => sleep(60_000, 'slept', options).catch(({ cause }) => `${cause}`);
    return Promise.all([abort({ signal }), abort({ signal: AbortSignal.timeout(2) })]);
  },
  AsyncLocalStorage() {
    const storage = new AsyncLocalStorage();
    const starts = [
      setTimeout,
      setImmediate,
      process.nextTick,
      queueMicrotask,
      (done) => stat(process.argv[2], done),
      (done) => randomBytes(4, done),
      (done) => gzip('a', done),
    ];
    return Promise.all(
      starts.map(
        (start, id) =>
          new Promise((resolve) => storage.run(id, start, () => resolve(storage.getStore()))),
      ),
    );
  },
  'uncaught exception': () =>
    collect(2, (log) => {
      process.once('uncaughtException', (error, origin) => log([error.message, origin]));
      setTimeout(() => {
        throw new Error('thrown');
      });
      setTimeout(log, 1, 'next timer');
    }),
  async 'unhandled rejection'() {
    void Promise.reject('rejected');
    return (await once(process, 'unhandledRejection'))[0];
  },
  async 'stream backpressure'() {
    const log = [];
    function* produce() {
      for (const id of [1, 2, 3, 4]) yield log.push(`read ${id}`);
    }
    const write = (chunk, _encoding, done) => setImmediate(done, null, log.push(`write ${chunk}`));
    await pipeline(
      Readable.from(produce()),
      new Writable({ objectMode: true, highWaterMark: 1, write }),
    );
    return log;
  },
  MessageChannel: () =>
    collect(5, (log) => {
      const { port1, port2 } = new MessageChannel();
      const buffer = new ArrayBuffer(4);
      port1.postMessage('polled');
      log(receiveMessageOnPort(port2));
      port1.postMessage(buffer, [buffer]);
      port2.on('message', (value) => log(value.byteLength));
      port2.onmessage = (event) => {
        log([event.type, event.data.byteLength]);
        port1.close();
      };
      port2.on('close', () => log('closed'));
      log([buffer.byteLength, port1.hasRef(), port2.hasRef()]);
    }),
  async BroadcastChannel() {
    const channels = ['a', 'a', 'b'].map((name) => new BroadcastChannel(name));
    channels[2].postMessage('other channel');
    channels[1].postMessage('own message');
    channels[0].postMessage('hello');
    const [event] = await once(channels[1], 'message');
    for (const channel of channels) channel.close();
    return event.data;
  },
  'Atomics.waitAsync'() {
    const cells = new Int32Array(new SharedArrayBuffer(8));
    const waits = [
      [0, 0],
      [1, 0, 2],
      [0, 1],
    ].map((args) => Atomics.waitAsync(cells, ...args).value);
    return whileAlive(Promise.all([...waits, Atomics.notify(cells, 0)]));
  },
  async modules() {
    const required = createRequire(import.meta.url)('./common.cjs');
    const imported = await import('./common.cjs');
    const missing = await import('./missing.mjs').catch(({ code }) => code);
    return [imported.default === required, imported.file, await required.importAwaiting(), missing];
  },
};
