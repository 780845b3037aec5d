// The work for an invalid history, and the size of its result, stay small as the history grows.

import { expect, it } from 'vitest';
import { withAnomalies } from '../../../bench/check/anomalies.ts';
import { invalidRows } from '../../../bench/check/invalid-rows.ts';
import { causalReverseChecker } from '../../../checkers/causal-reverse.ts';
import { kafkaChecker } from '../../../checkers/kafka.ts';
import { checkSync } from '../../../checkers/linearizable/check.ts';
import { wasOverwritten } from '../../../checkers/linearizable/decide/overwritten.ts';
import { explain } from '../../../checkers/linearizable/explain/explain.ts';
import { mutex } from '../../../checkers/linearizable/models/locks.ts';
import { casRegister } from '../../../checkers/linearizable/models/register.ts';
import { longForkChecker } from '../../../checkers/long-fork.ts';
import { mutexChecker } from '../../../checkers/mutex.ts';
import { setFullChecker } from '../../../checkers/set-full.ts';
import { uniqueIdsChecker } from '../../../checkers/unique-ids.ts';
import { createRandom } from '../../../src/base/random.ts';
import { isLinearizable } from './linearizable/brute-force.ts';
import {
  columnsOfDrafts,
  drawsFrom,
  histories,
  printed,
  registerDrafts,
} from './linearizable/random-histories.ts';

const budget = { timeMsMax: 1, memoryBytesMax: Infinity, now: () => 0 };

function generated(name: string, operations: number) {
  const row = invalidRows.find((each) => each.name === name)!;
  const valid = row.valid(operations, createRandom(1));
  return { valid, invalid: withAnomalies(valid, row.sites, 'late') };
}

/** One client performs `count` operations, each a function and its value. */
function sequential(count: number, operation: (at: number) => [string, unknown]) {
  return Array.from({ length: 2 * count }, (_, index) => {
    const [f, value] = operation(index >> 1);
    return { index, time: index, process: 0, type: index % 2 ? 'ok' : 'invoke', f, value };
  });
}

it('refutes a stale read of repeated values without searching all earlier orders', () => {
  const { valid, invalid } = generated('cas-register', 5_000);
  const [before, after] = [valid, invalid].map((history) => checkSync(history, casRegister()));
  expect([before.verdict, after.verdict]).toEqual(['valid', 'invalid']);
  expect(after.statistics.configurations).toBeLessThan(2 * before.statistics.configurations);
});

it('finds an overwritten value only where brute force finds no order', () => {
  const draw = drawsFrom(63);
  let found = 0;
  for (let left = histories(40_000); left > 0; left--) {
    const columns = columnsOfDrafts(
      draw,
      registerDrafts(draw, { operations: 7, domain: 3, infoPercent: 15 }),
    );
    const rows = Array.from({ length: columns.size }, (_, row) => row);
    if (!rows.some((row) => wasOverwritten(columns, 0, columns.size, row))) continue;
    found++;
    expect(isLinearizable(columns, casRegister()), printed(columns)).toBe(false);
  }
  expect(found).toBeGreaterThan(10);
});

it('names two operations for a lock that is granted twice', async () => {
  const { anomalies } = await mutexChecker.check(generated('lock', 5_000).invalid, budget);
  expect(anomalies[0].details.core.operations).toHaveLength(2);
  const history = sequential(1_002, (at) => [at % 2 && at < 1_000 ? 'release' : 'acquire', null]);
  const { core } = explain(history, mutex(), checkSync(history, mutex()));
  expect(core.operations.map(({ row }) => row)).toEqual([1_000, 1_001]);
});

it('still names the conflict after the deadline', () => {
  const { invalid } = generated('register', 1_000);
  const result = checkSync(invalid, casRegister());
  const { core, linearization } = explain(invalid, casRegister(), result, {
    now: () => 1,
    deadline: 0,
  });
  expect(core.operations.map(({ row }) => row)).toEqual(result.conflict);
  expect(linearization).toBeUndefined();
});

it('reports a wrong element once, however often it is read', () => {
  const kinds = (checker, history) => checker.check(history).anomalies.map(({ kind }) => kind);
  const reads = sequential(50, () => ['read', [1, 1]]);
  expect(kinds(setFullChecker({ linearizable: false }), reads)).toEqual([
    'duplicate-elements',
    'unexpected-element',
  ]);
  const polls = sequential(50, (at) => ['poll', { k: [[at % 2, 'message']] }]);
  expect(kinds(kafkaChecker, polls).filter((kind) => kind === 'duplicate')).toHaveLength(1);
});

it('limits the lists of forks, missing writes and repeated ids', () => {
  const forks = sequential(256, (at) => [
    'read',
    Array.from({ length: 8 }, (_, key) => ['r', key, (at >> key) & 1 || null]),
  ]);
  expect(longForkChecker({}).check(forks).anomalies).toHaveLength(1_000);
  const writes = sequential(201, (at) => (at < 200 ? ['write', at] : ['read', [199]]));
  expect(causalReverseChecker.check(writes).anomalies[0].details.missing).toHaveLength(100);
  const ids = sequential(50, () => ['generate', 1]);
  expect(uniqueIdsChecker.check(ids).anomalies[0].ops).toHaveLength(8);
});
