// The rate and timeout for the latencies of a rehearsal.

import { expect, it } from 'vitest';
import { derivedLoad } from '../../../src/run/clients/derived-load.ts';

/** Each burst lists the latencies of its requests, in milliseconds. */
function historyOf(bursts: readonly number[][]) {
  return bursts.flatMap((latencies, index) => {
    const event = (type, process, ms) => ({
      type,
      process,
      f: 'save',
      time: index * 60e9 + ms * 1e6,
    });
    return [
      ...latencies.map((_, process) => event('invoke', process, 0)),
      ...latencies.map((ms, process) => event('ok', process, ms)),
    ];
  });
}

const QUEUED = [250, 500, 750, 1_000];
const FAST = [5, 10, 15, 20];

it.each([
  ['a fast application', [FAST], {}, 100, 2_000],
  ['a queue', [QUEUED], {}, 3, 4_000],
  ['a queue and a later single request', [QUEUED, [250]], {}, 3, 4_000],
  ['a queue and many clients', [QUEUED], { concurrency: 30 }, 3, 12_000],
  ['a cold start', [Array(4).fill(3_000), FAST], {}, 100, 6_000],
  ['very slow requests', [Array(4).fill(6_000)], {}, 0.5, 15_000],
  ['a fast application in a sweep', [[50]], { sharesProcessors: true }, 100, 2_000],
  ['a slower one in a sweep', [[400]], { sharesProcessors: true }, 100, 4_000],
])('%s', (_name, bursts, changes, rate, operationTimeoutMs) => {
  const usual = { actions: ['save'], operations: {}, concurrency: 10, sharesProcessors: false };
  const derived = derivedLoad({ ...usual, history: historyOf(bursts), ...changes });
  expect(derived).toEqual({ rate, operationTimeoutMs });
});
