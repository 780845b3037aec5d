// The diagnosis of histories that are not linearizable.

import { describe, expect, it } from 'vitest';
import { takeClassifier } from '../../../../checkers/diagnosis/classifier.ts';
import { diagnoseResults, diagnosisBudget } from '../../../../checkers/diagnosis/diagnose.ts';
import { type Hypothesis, hypothesesOf } from '../../../../checkers/diagnosis/hypotheses.ts';
import { linearizable } from '../../../../checkers/linearizable/checker.ts';
import { modelNamed } from '../../../../checkers/linearizable/models/registry.ts';
import type { Op } from '../../../../src/history/types.ts';
import { firstOrAll, scaled } from '../../../support/tiers.ts';
import { type Planting, plantedHistory } from './planted-registers.ts';

const LIMITS = { now: () => 0, timeMsMax: 1_000, memoryBytesMax: 2 ** 30 };
const [STALE, LOST, TWICE, REFUSED, DIVERGED] = [
  'stale-read',
  'lost-write',
  'write-applied-twice',
  'refused-write-applied',
  'diverged-nodes',
] as const;
const EITHER = 'lost-write-or-stale-read';
const REST = 'nonlinearizable';

/** Sequential operations, each `f [value] [info|fail|refused] [n1] [k1]`. `w` writes, `r` reads. */
function historyOf(script: string): Op[] {
  return script.split('; ').flatMap((text, process) => {
    const [name = '', ...words] = text.split(' ');
    const word = (pattern: RegExp) => words.find((each) => pattern.test(each));
    const f = { w: 'write', r: 'read' }[name] ?? name;
    const value = JSON.parse(word(/^([\d["]|true|false)/) ?? 'null');
    const op = { time: 0, process, f, key: word(/^k\d/) ?? 'k', node: word(/^n\d/) };
    const end = word(/^refused$/)
      ? { type: 'fail', error: { code: 'precondition-failed', text: '' } }
      : { type: word(/^(info|fail)$/) ?? 'ok' };
    return [
      { ...op, index: 2 * process, type: 'invoke', value: f === 'contains' ? 1 : value },
      { ...op, index: 2 * process + 1, ...end, value },
    ] as Op[];
  });
}

async function check(history: readonly Op[], name = 'cas-register') {
  const model = modelNamed(name, { strict: name === 'cas-register' })!;
  return linearizable({ model, jobs: 0 }).check(history, LIMITS);
}

/** Empty for a valid history. With `isLikeliest`, a loss needs no proof, as in earlier releases. */
async function idsOf(
  history: readonly Op[],
  model?: string,
  isLikeliest = false,
): Promise<string[]> {
  const { result } = await diagnoseResults({ result: await check(history, model) }, LIMITS);
  if (result?.verdict !== 'invalid') return [];
  const { diagnoses = [], unclassified = result.anomalies } = result;
  return [
    ...diagnoses.flatMap(({ id, formerIds }) => (isLikeliest && formerIds) || id),
    ...unclassified.map(({ kind }) => kind),
  ];
}

it.each([
  ['w 1; w 2; r 1; r 2', [STALE]],
  ['w 1 n1; w 2 n3; r 1 n1; r 1 n2; w 3 n3; r 1 n2; r 3 n3', [STALE]],
  ['w 1; w 2; r 1', [EITHER]],
  ['w 1 n1; w 2 n1; r 1 n1; r 1 n1; w 3 n1; r 2 n1; w 4 n1; r 3 n1; r 4 n1', [STALE]],
  ['w 1; w 2; r 1; r 1', [EITHER]],
  ['w 1; w 2; r 1; r 1; r 1; r 1; r 1', [EITHER]],
  [`w 1; w 2; ${'r 1; '.repeat(19)}r 1`, [LOST]],
  ['w 1 n1; r null n1; r null n2; r null n3', [LOST]],
  ['w 1 n3; r null n1; r null n2', [EITHER]],
  ['w 1 n1; r null n1; r null n2; r null n3 k2', [EITHER]],
  [`w 1 n1; ${'r null n2; '.repeat(30)}r null n2`, [EITHER]],
  [`w 1 n1; ${'r null n1; '.repeat(30)}r null n1`, [LOST]],
  [`w 1 n1; ${'r null n1; '.repeat(30)}cas [1,0] n1`, [STALE]],
  [`w 1 n1; ${'r null n1; '.repeat(30)}cas [1,0] refused n1`, [LOST]],
  ['w 1 n1 k2; r null n1 k2; r 1 n1 k2; w 1 n1; r null n1; r null n2', [EITHER, STALE]],
  [`w 1 k2; w 2 k2; r 1 k2; w 3 k2; r 2 k2; w 1; ${'r null; '.repeat(30)}r null`, [EITHER, STALE]],
  [`w 1 k2; r null k2; r 1 k2; w 1; ${'r null; '.repeat(30)}r null`, [LOST, STALE]],
  ['w 1; w 2; r 2; cas [1,3]; r 3', [LOST]],
  ['w 1 n1; w 2 n2; r 2 n3; r null n1; r null n2; r null n3; w 4 n1', [EITHER]],
  ['w 1 n1; w 2 n2; r 1 n3; r 1 n3; r 1 n3', [EITHER]],
  ['w 1; w 2; r 2; r 1; r 1; r 1; r 1; r 1; w 3; r 3', [EITHER]],
  [`w 1; w 2; ${'r 1; '.repeat(50)}r 2`, [STALE]],
  ['w 1 info; w 2; r 2; r 1; r 2; r 2; r 2', [EITHER]],
  ['w 1; w 2; cas [2,3] refused; r 2', [STALE]],
  ['w 1; w 2 info; cas [1,3] refused; r 1; r 1', [EITHER]],
  ['w 1 info; r 1; w 2; r 1', [TWICE]],
  ['w 1 info; r 1; w 2; r 1; r 2', [STALE]],
  [`w 1 info; r 1; ${'w 2; r 2; '.repeat(50)}r 1`, [TWICE]],
  ['w 1; w 2 fail; r 2; r 2', [REFUSED]],
  ['w 1; cas [1,2] refused; r 2', [REFUSED]],
  ['w 1; w 2 fail; cas [1,3] refused; r 2', [REFUSED]],
  ['w 1 fail; r 1; w 2; r 1; r 2', [REFUSED, STALE]],
  ['w 1; w 2; r 1; r 2; w 3; w 4; r 3; r 3', [EITHER, STALE]],
  ['w 1 k1; r null k1; r 1 k1; w 1 fail k2; r 1 k2', [REFUSED, STALE]],
  ['w 1 n1; w 2 n2; r 1 n1; r 2 n2; r 1 n1; r 2 n2', [DIVERGED]],
  ['w 1 n2; w 2 n2; r 1 n1; r 2 n2; r 1 n1; r 2 n2', [STALE]],
  ['w 1; r 9; w 2; r 1; r 2', [STALE, REST]],
  ['w 1 n1; w 2 n2; r 1 n1; r 1 n2; r 1 n3; w 3 n1; r 1 n3; r 3 n1', [EITHER, STALE]],
  ['w 1 n1; w 2 n1; r 1 n3; r 2 n1; w 3 n2; r 2 n1; r 1 n3; r 2 n2', [EITHER, STALE]],
  ['w 1; r 2; w 2', [REST]],
  ['w 1; cas [7,2] info; r 2', [REST]],
])('a register: %s', async (script, ids) => {
  expect(await idsOf(historyOf(script))).toEqual(ids);
});

it('proves no loss of a write that a later read returns', async () => {
  const writes = 'w 1 info n1; r 1 n2; w 3 info n2; w 4 info n2; r 3 n1';
  const reads = 'r 1 n3; r 1 n2; r 1 n1; r 1 n2; r null n1; r 3 n1';
  expect(await idsOf(historyOf(`${writes}; ${reads}`))).not.toContain(LOST);
});

it.each([
  ['kv', 'put "a"; delete; get "a"; get null', [STALE]],
  ['kv', 'append "a"; append "b"; get "a"; get "ab"', [STALE]],
  ['kv', 'append "a"; append "b"; append "c"; get "ac"', [LOST]],
  ['kv', 'append "a"; get "a"; append "b"; get "ab"; append "c"; get "ac"', [LOST]],
  ['kv', 'append "a"; append "b"; get "aba"', [TWICE]],
  ['kv', 'append "a"; append "b" fail; get "ab"', [REFUSED]],
  ['kv', 'append "a"; append "b"; get "ba"', [REST]],
  ['kv', 'append "a"; get "a"; append "b"; append "c"; get "a"; get "ab"; get "abc"', [STALE]],
  ['append-log', 'append 1; append 2; r [2]', [LOST]],
  ['set', 'add 1; contains false; contains true', [STALE]],
  ['set', 'add 1; contains true; contains false; contains false', [EITHER]],
  ['append-log', 'append 1 n1; r [1] n1; r [] n1; r [] n2; r [] n3', [REST]],
  ['set', 'add 1 fail; contains true', [REFUSED]],
  ['counter', 'add 1; add 2; r 1; r 3', [STALE]],
  ['counter', 'add 1; add 2; r 3; add 4; r 5', [LOST]],
  ['counter', 'add 1; add 2 info; r 5', [TWICE]],
  ['counter', 'add 1; add 2 fail; r 3', [REFUSED]],
  ['counter', `add 1; r 0; ${'add 1; '.repeat(20)}r 21`, [STALE]],
  ['counter', 'add 1; r 2; r 1', [REST]],
  ['mutex', 'acquire; acquire', [LOST]],
  ['mutex', 'acquire fail; release', [REFUSED]],
  ['queue', 'enqueue 1; enqueue 2; dequeue 2', [REST]],
])('the model %s: %s', async (model, script, ids) => {
  expect(await idsOf(historyOf(script), model)).toEqual(ids);
});

describe('generated histories', () => {
  /** The ids of each history in which clients can see the anomaly. */
  async function outcomes(planting: Omit<Planting, 'seed'>): Promise<string[][]> {
    const all: string[][] = [];
    for (let seed = 1; seed <= Math.max(10, scaled(100)); seed++)
      all.push(await idsOf(plantedHistory({ seed, ...planting }), undefined, true));
    return all.filter((ids) => ids.length > 0);
  }
  // A loss back to the value of a timed-out write gives the same history as a retry of that write.
  const wrongAmong = (all: string[][], planted: Hypothesis): string[] =>
    all
      .flat()
      .filter((id) => !hypothesesOf(id).includes(planted) && !(planted === LOST && id === TWICE));

  it.each(firstOrAll([STALE, LOST, TWICE, REFUSED]))('%s is right in nine of ten', async (id) => {
    const all = await outcomes({ anomalies: [id], isObserved: true });
    expect(wrongAmong(all, id)).toEqual([]);
    expect(all.filter((ids) => ids.join() === id).length / all.length).toBeGreaterThanOrEqual(0.9);
  });

  it.each(firstOrAll([STALE, LOST, TWICE, REFUSED]))(
    '%s is never wrong with little evidence',
    async (id) => {
      expect(wrongAmong(await outcomes({ anomalies: [id], isObserved: false }), id)).toEqual([]);
      const repeating = await outcomes({ anomalies: [id], isObserved: true, values: 5 });
      expect(wrongAmong(repeating, id)).toEqual([]);
    },
  );

  it.each([1, 2])('a long split is one finding (seed %i)', async (seed) => {
    const history = plantedHistory({ seed, anomalies: [DIVERGED], isObserved: true });
    expect(await idsOf(history)).toEqual([DIVERGED]);
  });

  it.each([LOST, TWICE, REFUSED])('a stale read does not hide %s on its key', async (id) => {
    const history = plantedHistory({ seed: 1, anomalies: [STALE, id], isObserved: true });
    expect(await idsOf(history, undefined, true)).toEqual([id, STALE]);
  });
});

describe('many anomalies', () => {
  async function classify(anomalies: number, eventsMax?: number) {
    const rounds = Array.from(
      { length: anomalies },
      (_, at) => `w ${at + 1}; r ${at}; r ${at + 1}`,
    );
    const result = await check(historyOf(`w 0; ${rounds.join('; ')}`));
    return takeClassifier(result)!(diagnosisBudget(LIMITS, eventsMax));
  }

  it('cost a constant amount of work each', async () => {
    const count = scaled(2_000);
    const { occurrences, rest } = await classify(count, 1_000 * count);
    expect([occurrences.length, rest]).toEqual([count, []]);
  });

  it('remain unclassified when the budget ends', async () => {
    const { occurrences, rest } = await classify(100, 2_000);
    expect(occurrences.length).toBeGreaterThan(0);
    expect(rest).toMatchObject([{ kind: REST }]);
  });
});
