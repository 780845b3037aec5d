// Dates, locales, metrics, compression and WebAssembly. The real process runs in UTC and en-US.

import { once } from 'node:events';
import os from 'node:os';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { getHeapStatistics } from 'node:v8';
import vm from 'node:vm';
import zlib from 'node:zlib';

const DATES = [
  '2020',
  '2020-03',
  '2020-03-08',
  '2020-3-8',
  '2020-03-08T02:30',
  '2020-03-08T02:30:01.5',
  '2020-03-08 02:30',
  '2020-03-08T02:30Z',
  '2020-03-08T02:30:00+05:30',
  '2020-03-08 02:30:00.1-03',
  '3/8/2020',
  'August 8, 2020 2:30 PM',
  'Mar 8 2020 02:30 EST',
  'Mar 8 2020 02:30 (EST)',
  'Sun, 08 Mar 2020 02:30:00 GMT',
  'Sun, 08 Mar 2020 02:30:00 -0700',
  '',
  'nonsense',
  '1',
];

/** Exports `f`, which returns 42. */
const WASM = Buffer.from(
  '0061736d010000000105016000017f03020100070501016600000a06010400412a0b',
  'hex',
);

export const checks = {
  clocksAdvance: () =>
    [process.hrtime.bigint, () => performance.now()].map((read) => {
      const before = read();
      JSON.stringify(process.versions);
      return read() > before;
    }),
  'date parsing': () => DATES.map((date) => [new Date(date), Date.parse(date)]),
  'date fields'() {
    const date = new Date(2020, 2, 8, 23, 30);
    date.setDate(9);
    return [date, date.getHours(), date.getDay(), date.getTimezoneOffset(), new Date(date)];
  },
  'date strings': () =>
    [0, -1e14, Number.NaN]
      .map((time) => new Date(time))
      .map((date) => [`${date}`, date.toDateString(), date.toTimeString(), date.toLocaleString()]),
  'date classes'() {
    class Deadline extends Date {}
    const clone = structuredClone(new Date());
    return [
      new Deadline() instanceof Deadline,
      clone instanceof Date,
      clone.constructor === Date,
      Date.name,
    ];
  },
  Intl: () => [
    Intl.DateTimeFormat().resolvedOptions(),
    new Intl.DateTimeFormat('de', { timeZone: 'Asia/Tokyo', timeStyle: 'short' }).format(0),
    new Intl.NumberFormat().format(1234.5),
    [1234.5, 1234n].toLocaleString(),
    'ä'.localeCompare('z'),
  ],
  'vm contexts'() {
    const sandbox = { Math: { random: () => 4 } };
    const result = vm.runInNewContext('x = 1; [Math.random(), new Date(2020, 1)]', sandbox);
    return [result, Object.keys(sandbox), vm.runInNewContext('Date', { Date }) === Date];
  },
  'fields of metrics': () =>
    [
      process.memoryUsage(),
      process.cpuUsage(),
      process.resourceUsage(),
      getHeapStatistics(),
      performance.eventLoopUtilization(),
      os.cpus()[0].times,
    ].map(Object.keys),
  PerformanceObserver: () =>
    new Promise((resolve) => {
      new PerformanceObserver((list) => resolve(list.getEntries())).observe({ type: 'measure' });
      performance.measure('span', { start: 1, end: 3 });
    }),
  'weak references'() {
    const registry = new FinalizationRegistry(() => undefined);
    registry.register(DATES, 'held', WASM);
    return [
      new WeakRef(DATES).deref() === DATES,
      registry.unregister(WASM),
      registry.unregister(WASM),
    ];
  },
  async compression() {
    const input = Buffer.alloc(100_000, 'ordeal');
    const pairs = [
      [zlib.gzip, zlib.gunzip],
      [zlib.brotliCompress, zlib.brotliDecompress],
      [zlib.zstdCompress, zlib.zstdDecompress],
    ];
    const results = [];
    for (const [pack, unpack] of pairs
      .filter(([pack]) => pack)
      .map((pair) => pair.map(promisify))) {
      const packed = await pack(input);
      results.push(packed.length, input.equals(await unpack(packed)));
      results.push(await unpack(input).catch(({ code }) => code));
    }
    return results;
  },
  async 'compression that is destroyed during a write'() {
    const stream = zlib.createGzip();
    stream.write('data');
    await once(stream.destroy(), 'close');
    return stream.errored;
  },
  async 'Blob and web streams'() {
    const blob = new Blob(['one ', new Blob(['two'])]);
    const stream = blob
      .stream()
      .pipeThrough(new CompressionStream('gzip'))
      .pipeThrough(new DecompressionStream('gzip'));
    return [await blob.slice(2).text(), ...(await Promise.all(stream.tee().map(text)))];
  },
  readline: () =>
    Readable.from(createInterface({ input: Readable.from(['a\r\nb', 'c\n']) })).toArray(),
  async WebAssembly() {
    const { module, instance } = await WebAssembly.instantiate(WASM);
    const second = await WebAssembly.instantiate(module);
    const invalid = await WebAssembly.compile(WASM.subarray(1)).catch(({ name }) => name);
    return [instance.exports.f(), second.exports.f(), invalid];
  },
};
