// The checker of jobs: a history for each anomaly, and random small ones against the definition: a
// job is absent, then running, then done, and everybody sees it as it was at some moment of asking.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { jobsChecker } from '../../../checkers/jobs.ts';
import type { Json } from '../../../src/base/json.ts';
import type { History, Op } from '../../../src/history/types.ts';
import { agree, budget, type Done, operations } from './small-histories.ts';

const words = { id: 'j', kind: 'word-count', input: [['b', 'a'], ['b']] };
const numbers = { id: 'j', kind: 'sort', input: [[3, 1], [], [2, 1]] };
const bad = { id: 'j', kind: 'sort', input: [[3, 'a']] };
const counted = [
  ['a', 1],
  ['b', 2],
];

/** What is told of one job, one after the other, a second apart. */
function told(job: Json, type: 'ok' | 'fail' | 'info', ...results: readonly Json[]): History {
  const operations = [
    { f: 'submit', type, asked: job, value: job },
    ...results.map((result) => {
      const value = { id: 'j', ...(result as object) } as Json;
      return { f: 'result', type: 'ok' as const, asked: { id: 'j' }, value };
    }),
  ];
  return operations.flatMap(({ f, type, asked, value }, turn): Op[] => [
    { process: 0, f, type: 'invoke', value: asked, index: 2 * turn, time: turn * 1e9 },
    { process: 0, f, type, value, index: 2 * turn + 1, time: turn * 1e9 + 1e6 },
  ]);
}

const done = (output: Json): Json => ({ state: 'done', output });
const running = { state: 'running' };
const absent = { state: 'absent' };
const failed = { state: 'failed', reason: 'map-0 failed' };

async function kindsIn(history: History): Promise<readonly string[]> {
  const result = await jobsChecker.check(history, budget);
  return result.verdict === 'invalid' ? result.anomalies.map(({ kind }) => kind) : [result.verdict];
}

describe('a job', () => {
  it.each([
    ['lost-records', told(words, 'ok', done([['b', 2]])), told(words, 'ok', done(counted))],
    [
      'extra-records',
      told(numbers, 'ok', done([1, 1, 2, 3, 3])),
      told(numbers, 'ok', done([1, 1, 2, 3])),
    ],
    ['unsorted', told(numbers, 'ok', done([1, 2, 1, 3])), told(numbers, 'ok', done([1, 1, 2, 3]))],
    [
      'ungrouped',
      told(words, 'ok', done([...counted.slice(0, 1), ['b', 1], ['b', 1]])),
      told(words, 'ok', done([...counted].reverse())),
    ],
    ['wrongly-failed', told(words, 'ok', failed), told(words, 'ok', done(counted))],
    [
      'changed-result',
      told(words, 'ok', done(counted), running),
      told(words, 'ok', running, done(counted)),
    ],
    [
      'changed-result',
      told(words, 'ok', done(counted), done([...counted].reverse())),
      told(words, 'ok', done(counted), done(counted)),
    ],
    ['lost-job', told(words, 'ok', absent), told(words, 'info', absent, running, done(counted))],
    ['lost-job', told(words, 'info', running, absent), told(words, 'info', absent, done(counted))],
    ['unaccepted-job', told(words, 'fail', running), told(words, 'info', done(counted))],
    [
      'unfinished',
      told(words, 'ok', ...new Array<Json>(10).fill(running)),
      told(words, 'ok', ...new Array<Json>(10).fill(running), done(counted)),
    ],
  ])('can be wrong: %s', async (kind, wrong, right) => {
    expect(await kindsIn(wrong)).toEqual([kind]);
    expect(await kindsIn(right)).toEqual(['valid']);
  });

  it('has to fail where its code can do nothing with a record', async () => {
    expect(await kindsIn(told(bad, 'ok', done([3])))).toEqual(['hidden-failure']);
    const other = told(words, 'ok', done(counted)).map((op): Op => {
      const value = { ...(op.value as object), id: 'other' };
      return { ...op, value, process: 1, index: op.index + 4, time: op.time + 4e9 };
    });
    expect(await kindsIn([...told(bad, 'ok', failed), ...other])).toEqual(['valid']);
  });

  it.each([
    ['the outcome of job j was never observed', told(words, 'ok')],
    ['the outcome of job j was never observed', told(words, 'ok', running)],
    ['no job completed', told(words, 'info', absent)],
    ['no job completed', told(bad, 'ok', failed)],
    ['operation 3: the value of result is malformed', told(words, 'ok', { state: 'well' })],
  ])('may be unknown: %s', async (reason, history) => {
    expect(await jobsChecker.check(history, budget)).toMatchObject({ verdict: 'unknown', reason });
  });

  it('takes a while, which is measured', async () => {
    const { statistics } = await jobsChecker.check(
      told(words, 'ok', running, done(counted)),
      budget,
    );
    expect(statistics).toEqual({
      ...{ done: 1, failed: 0, 'job-ms-p50': 2001, 'job-ms-p99': 2001, 'job-ms-max': 2001 },
    });
  });

  it('is what the definition says', async () => {
    const result = (value: Json) => ({
      ...{ f: 'result', argument: { id: 'j' }, value: { id: 'j', ...(value as object) } as Json },
    });
    const histories = operations(
      fc.constant({ f: 'submit', argument: numbers, value: numbers }),
      fc.constantFrom(result(absent), result(running)),
      // Mostly what is right, to come across valid histories often enough.
      fc.constantFrom(...[1, 1, 1, 2].map((first) => result(done([first, 1, 2, 3])))),
    ).filter(({ done: all }) => all.filter(({ f }) => f === 'submit').length === 1);
    await agree(jobsChecker, histories, isBroken);
  });
});

/** Tries every moment at which it can have been accepted, and every later one for its end. */
function isBroken(all: readonly Done[]): boolean | 'unknown' {
  const submit = all.find(({ f }) => f === 'submit') as Done;
  const seen = all.filter(({ f, type }) => f === 'result' && type === 'ok');
  const moments = Array.from({ length: 2 * all.length }, (_, at) => at);
  const stateAt = (moment: number, from: number, to: number): string =>
    moment < from ? 'absent' : moment < to ? 'running' : 'done';
  const explains = (from: number, to: number): boolean =>
    seen.every(({ begin, end, value }) => {
      const { state, output } = value as { state: string; output?: readonly number[] };
      // Between two events there is time for everything: before, between and after both changes.
      const asked = moments.filter((at) => at >= begin && at < end);
      const states = asked.flatMap((at) =>
        [0, 0.4, 0.8].map((part) => stateAt(at + part, from, to)),
      );
      return states.includes(state) && (output === undefined || output[0] === 1);
    });
  const accepted = [...moments.map((at) => at + 0.2), Infinity].filter((from) => {
    if (from === Infinity) return submit.type !== 'ok';
    if (submit.type === 'fail' || from < submit.begin) return false;
    return submit.type === 'info' || from < submit.end;
  });
  const isRight = accepted.some((from) =>
    [...moments.map((at) => at + 0.6), Infinity].some((to) => to >= from && explains(from, to)),
  );
  if (!isRight) return true;
  const isDone = seen.some(({ value }) => (value as { state: string }).state === 'done');
  return isDone ? false : 'unknown';
}
