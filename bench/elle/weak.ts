// How fast the weak models with sessions are decided, from memory, on one core: 50 sessions, 1,000
// keys, 8 operations a transaction. Figures are processor time of the check alone.
//
//   npx tsx bench/elle/weak.ts [--sizes 10000,100000,1000000] [--repeats 5] [--only causal]
//     [--json FILE]
//
// `--adversarial 50000,100000,200000,400000` takes instead, for each number of operations, what no
// algorithm is known to decide in less than n^1.5: as many triples of a writer, a reader of it and
// a key of both as there can be. Once with writers and readers of about the same size, once with
// readers that are much longer than the writers.
//
// The first line of the result is a loop by which machines can be compared.

import { parseArgs } from 'node:util';
import { checkSessionIsolation } from '../../checkers/sessions/session-isolation.ts';
import type { Json } from '../../src/base/json.ts';
import { createRandom } from '../../src/base/random.ts';
import type { History, Op } from '../../src/history/types.ts';
import { type Figure, measureLoop, quantile, report } from '../support/measure.ts';
import { simulate } from './simulate.ts';

const { values: flags } = parseArgs({
  options: {
    sizes: { type: 'string', default: '10000,100000,1000000' },
    adversarial: { type: 'string', default: '' },
    repeats: { type: 'string', default: '5' },
    only: { type: 'string', default: '' },
    seed: { type: 'string', default: '1' },
    json: { type: 'string' },
  },
});

const models = (['read-committed', 'read-atomic', 'causal'] as const).filter((model) =>
  model.includes(flags.only),
);
const figures: Figure[] = [{ name: 'a loop of 3e8 steps', unit: 's', values: [measureLoop()] }];
if (flags.adversarial === '') {
  for (const transactions of flags.sizes.split(',').map(Number)) {
    const history = simulate(
      {
        kind: 'rw-register',
        transactions,
        concurrency: 50,
        activeKeys: 1000,
        writesPerKeyMax: Number.POSITIVE_INFINITY,
        mopsMin: 8,
        mopsMax: 8,
      },
      createRandom(Number(flags.seed)),
    );
    for (const model of models) {
      figures.push(measure(`${model}, ${transactions} transactions`, model, history));
    }
  }
} else {
  const sizes = flags.adversarial.split(',').map(Number);
  for (const model of models) {
    for (const share of [1, 100]) {
      const shape = share === 1 ? 'equal' : 'long readers';
      const medians = sizes.map((operations) => {
        const name = `${model}, ${shape}, ${operations} operations`;
        const figure = measure(name, model, adversarial(operations, share));
        figures.push(figure);
        return quantile(figure.values, 0.5);
      });
      const growth = Math.log(medians.at(-1)! / medians[0]!) / Math.log(sizes.at(-1)! / sizes[0]!);
      figures.push({ name: `${model}, ${shape}, exponent`, unit: '', values: [growth] });
    }
  }
}
const heapMiB = Math.round(process.resourceUsage().maxRSS / 1024);
figures.push({ name: 'largest resident set', unit: 'MiB', values: [heapMiB] });
report('weak models', figures, flags.json ?? null);

function measure(name: string, model: (typeof models)[number], history: History): Figure {
  const values = Array.from({ length: Number(flags.repeats) }, () => {
    const begin = process.cpuUsage();
    const { verdict } = checkSessionIsolation(history, model);
    const { user, system } = process.cpuUsage(begin);
    if (verdict !== 'valid') throw new Error(`a correct history was judged ${verdict}`);
    return (user + system) / 1e6;
  });
  return { name, unit: 's', values };
}

/**
 * A valid history in which as many triples of writer, reader and key as possible must be seen.
 * There are `share` times as many writers as keys that all of them write.
 */
function adversarial(operations: number, share: number): History {
  // Writes: share · count², reads: (share + 1) · count².
  const count = Math.floor(Math.sqrt(operations / (2 * share + 1)));
  const keys = Array.from({ length: count }, (_, key) => key);
  const writers = Array.from({ length: count * share }, (_, writer) => writer);
  const history: Op[] = [];
  const record = (process: number, value: Json) => {
    const index = history.length;
    history.push({ index, time: index * 1000, type: 'ok', process, f: 'txn', value });
  };
  // Every writer leaves something in all keys, and in one of its own by which readers know of it.
  for (const writer of writers) {
    record(writer, [['w', count + writer, 1], ...keys.map((key): Json => ['w', key, writer + 1])]);
  }
  // Readers know of every writer, and are shown the last one in the keys that all of them wrote.
  for (const reader of keys) {
    const known = writers.map((writer): Json => ['r', count + writer, 1]);
    record(writers.length + reader, [
      ...known,
      ...keys.map((key): Json => ['r', key, writers.length]),
    ]);
  }
  return history;
}
