// The checker of logs: each anomaly by hand, and small histories against every log that there could
// be.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { kafkaChecker } from '../../../checkers/kafka.ts';
import type { Json } from '../../../src/base/json.ts';
import type { History, Op } from '../../../src/history/types.ts';
import { scaled } from '../../support/tiers.ts';
import { budget } from './small-histories.ts';

/** `[process, f, argument, result]`; a result of `fail` or `info` is a type. */
type Step = readonly [process: number, f: string, argument: Json, result: Json | 'fail' | 'info'];

function historyOf(steps: readonly Step[]): History {
  return steps.flatMap(([process, f, argument, result], turn) => {
    const common = { process, f, ...(f === 'send' ? { key: 'k' } : {}) };
    const isLost = result === 'fail' || result === 'info';
    const value = argument === null ? {} : { value: argument };
    const invoked: Op = { ...common, ...value, type: 'invoke', index: 2 * turn, time: 2 * turn };
    const completed = { ...common, index: 2 * turn + 1, time: 2 * turn + 1 };
    const end: Op = isLost
      ? { ...completed, ...value, type: result as 'fail' | 'info' }
      : { ...completed, type: 'ok', value: result };
    return [invoked, end];
  });
}

async function kindsIn(steps: readonly Step[]): Promise<readonly string[]> {
  const result = await kafkaChecker.check(historyOf(steps), budget);
  return result.verdict === 'invalid' ? result.anomalies.map(({ kind }) => kind) : [result.verdict];
}

const send = (message: number, offset: Json | 'fail' | 'info', process = 0): Step => [
  ...([process, 'send', message] as const),
  offset,
];
const poll = (...messages: readonly (readonly [number, number])[]): Step => [
  ...([1, 'poll', null] as const),
  { k: messages as unknown as Json },
];
const subscribe: Step = [1, 'subscribe', ['k'], null];
const assign = (committed: number | null): Step => [
  ...([1, 'assign', { keys: ['k'], from: 'committed' }] as const),
  { k: committed },
];

const FAR = 2 ** 52;

describe('each anomaly', () => {
  it.each<readonly [string, readonly Step[]]>([
    ['valid', [send(7, 0), send(8, 1), poll([0, 7]), poll([1, 8])]],
    // Whoever is assigned anew may begin anywhere, and offsets may have gaps of any size.
    ['valid', [send(7, 0), send(8, FAR), poll([0, 7], [FAR, 8]), assign(FAR), poll([0, 7])]],
    ['unknown', [send(7, 'info')]],
    ['lost-write', [send(7, 0), send(8, 1), poll([1, 8])]],
    ['unseen', [send(7, 0), send(8, 1), poll([0, 7])]],
    ['duplicate', [send(7, 0), poll([0, 7], [1, 7])]],
    ['inconsistent-offsets', [send(7, 0), send(8, 'info'), poll([0, 7]), assign(0), poll([0, 8])]],
    ['aborted-read', [send(7, 'fail'), poll([0, 7])]],
    ['unwritten-read', [poll([0, 7])]],
    [
      'int-poll-skip',
      [send(7, 0), send(8, 1), send(9, 2), poll([1, 8]), assign(1), poll([0, 7], [2, 9])],
    ],
    [
      'poll-skip',
      [send(7, 0), send(8, 1), send(9, 2), poll([1, 8]), assign(1), poll([0, 7]), poll([2, 9])],
    ],
    ['int-nonmonotonic-poll', [send(7, 0), send(8, 1), poll([1, 8], [0, 7])]],
    ['nonmonotonic-poll', [send(7, 0), send(8, 1), poll([1, 8]), poll([0, 7])]],
    ['nonmonotonic-send', [send(7, 1), send(8, 0), poll([0, 8], [1, 7])]],
    ['commit-beyond', [send(7, 0), poll([0, 7]), assign(3)]],
    // A key without messages may be reported as committed at 0, but no further.
    ['valid', [send(7, 0), poll([0, 7]), [0, 'assign', { keys: ['u'] }, { u: 0 }] as Step]],
    ['commit-beyond', [send(7, 0), poll([0, 7]), [0, 'assign', { keys: ['u'] }, { u: 1 }] as Step]],
    // Others who share the log may have had what is between.
    [
      'valid',
      [
        ...[send(7, 0), send(8, 1), send(9, 2), subscribe, poll([0, 7]), poll([2, 9])],
        ...([[0, 'subscribe', ['k'], null] as Step, [0, 'poll', null, { k: [[1, 8]] }]] as Step[]),
      ],
    ],
    [
      'skipped-by-all',
      [
        ...[send(7, 0), send(8, 1), send(9, 2), subscribe, poll([0, 7]), poll([2, 9])],
        ...[assign(0), poll([1, 8])],
      ],
    ],
  ])('%s', async (kind, steps) => {
    expect(await kindsIn(steps)).toEqual([kind]);
  });

  it('a poll that gives something else is no history of logs', async () => {
    expect(await kindsIn([[1, 'poll', null, [1, 2]]])).toEqual(['unknown']);
  });
});

const OFFSETS = 3;
const MESSAGES = [7, 8, 9];

describe('small histories', () => {
  const sends = fc
    .record({
      process: fc.integer({ min: 0, max: 1 }),
      message: fc.constantFrom(...MESSAGES),
      result: fc.oneof(fc.integer({ min: 0, max: OFFSETS - 1 }), fc.constantFrom('fail', 'info')),
    })
    .map(({ process, message, result }) => send(message, result, process));
  const polls = fc
    .array(fc.tuple(fc.integer({ min: 0, max: OFFSETS - 1 }), fc.constantFrom(...MESSAGES)), {
      maxLength: 3,
    })
    .map((messages) => poll(...messages));
  const histories = fc
    .array(fc.oneof(sends, polls), { minLength: 1, maxLength: 6 })
    .filter((steps) => {
      const sent = steps.flatMap(([, f, message]) => (f === 'send' ? [message] : []));
      return new Set(sent).size === sent.length;
    });

  /** Every log of so many offsets, some of them empty, in which no message is twice. */
  function logs(length: number): readonly (readonly (number | null)[])[] {
    if (length === 0) return [[]];
    return logs(length - 1).flatMap((log) =>
      [null, ...MESSAGES.filter((message) => !log.includes(message))].map((next) => [...log, next]),
    );
  }
  const all = logs(OFFSETS);

  function explains(log: readonly (number | null)[], steps: readonly Step[]): boolean {
    const sendsOf = steps.filter(([, f]) => f === 'send');
    const polled = steps.flatMap(([, f, , result]) =>
      f === 'poll' ? ((result as { k: [number, number][] }).k ?? []) : [],
    );
    const isTaken = log.every((message) => {
      const step = sendsOf.find(([, , sent]) => sent === message);
      return message === null || (step !== undefined && step[3] !== 'fail');
    });
    const isKept = sendsOf.every(
      ([, , message, result]) =>
        typeof result !== 'number' ||
        (log[result] === message && polled.some(([, seen]) => seen === message)),
    );
    const isInOrder = [0, 1].every((process) => {
      const offsets = sendsOf.flatMap(([by, , , result]) =>
        by === process && typeof result === 'number' ? [result] : [],
      );
      return offsets.every((offset, turn) => turn === 0 || offset > (offsets[turn - 1] as number));
    });
    const isFollowed = polled.every(([offset, message], turn) => {
      if (log[offset] !== message) return false;
      if (turn === 0) return true;
      const [before] = polled[turn - 1] as [number, number];
      return offset > before && log.slice(before + 1, offset).every((skipped) => skipped === null);
    });
    return isTaken && isKept && isInOrder && isFollowed;
  }

  it('are invalid where no log explains them, and only there', async () => {
    await fc.assert(
      fc.property(histories, async (steps) => {
        const result = await kafkaChecker.check(historyOf(steps), budget);
        const isExplained = all.some((log) => explains(log, steps));
        expect([steps, result.verdict !== 'invalid']).toEqual([steps, isExplained]);
      }),
      { numRuns: scaled(3_000) },
    );
  });
});
