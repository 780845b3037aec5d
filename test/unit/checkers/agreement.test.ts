// The checker of registers that come to agree: each anomaly by hand, and small histories against
// the definition, word for word.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { agreementChecker } from '../../../checkers/agreement.ts';
import type { Op } from '../../../src/history/types.ts';
import { scaled } from '../../support/tiers.ts';
import { budget } from './small-histories.ts';

/** One after the other: a write of a value, or a read that returned it. */
type Step = readonly [process: number, f: 'read' | 'write', value: number | null, lost?: 'info'];

const historyOf = (steps: readonly Step[]): readonly Op[] =>
  steps.flatMap(([process, f, value, lost], turn): Op[] => {
    const common = { process, f, key: 'k' };
    const asked = f === 'write' ? { value } : {};
    return [
      { ...common, ...asked, type: 'invoke', index: 2 * turn, time: 2 * turn },
      { ...common, type: lost ?? 'ok', value, index: 2 * turn + 1, time: 2 * turn + 1 },
    ];
  });

async function judged(steps: readonly Step[]): Promise<string> {
  const result = await agreementChecker.check(historyOf(steps), budget);
  return result.verdict === 'invalid' ? (result.anomalies[0]?.kind ?? '') : result.verdict;
}

describe('agreement', () => {
  it.each<readonly [string, readonly Step[]]>([
    [
      'valid',
      [
        [0, 'write', 1],
        [0, 'read', null],
        [0, 'read', 1],
        [1, 'read', 1],
      ],
    ],
    [
      'valid',
      [
        [0, 'write', 1, 'info'],
        [0, 'read', null],
        [1, 'read', null],
      ],
    ],
    [
      'unknown',
      [
        [0, 'write', 1],
        [0, 'read', 1],
      ],
    ],
    [
      'disagreement',
      [
        [0, 'write', 1],
        [0, 'write', 2],
        [1, 'read', 2],
        [0, 'read', 1],
        [1, 'read', 2],
      ],
    ],
    [
      'forgotten-key',
      [
        [0, 'write', 1],
        [0, 'read', null],
        [1, 'read', null],
      ],
    ],
    [
      'unwritten-read',
      [
        [0, 'write', 1],
        [0, 'read', 7],
        [1, 'read', 7],
      ],
    ],
  ])('%s', async (kind, steps) => {
    expect(await judged(steps)).toBe(kind);
  });

  it('is what the definition says, in every small history', async () => {
    const process = fc.integer({ min: 0, max: 2 });
    const writes = fc.tuple(process, fc.constant('write' as const), fc.integer({ min: 1, max: 3 }));
    const reads = fc.tuple(process, fc.constant('read' as const), fc.constantFrom(null, 1, 2, 3));
    await fc.assert(
      fc.property(fc.array(fc.oneof(writes, reads), { maxLength: 9 }), async (steps) => {
        const written = steps.filter(([, f]) => f === 'write').map(([, , value]) => value);
        const after = steps.slice(steps.findLastIndex(([, f]) => f === 'write') + 1);
        const [end] = after.slice(-1);
        const isLast = ([who]: Step, at: number) => !after.slice(at + 1).some(([x]) => x === who);
        const firstSeen = after.findIndex(([, , value]) => value === end?.[2]);
        const lasts = after.filter(isLast);
        const late = after.filter((step, at) => isLast(step, at) && at > firstSeen);
        const isWrong =
          late.some(([, , value]) => value !== end?.[2]) ||
          (end !== undefined && (end[2] === null ? written.length > 0 : !written.includes(end[2])));
        const agreed = lasts.filter(([, , value]) => value === end?.[2]).length > 1;
        const expected = isWrong ? 'invalid' : agreed ? 'valid' : 'unknown';
        const { verdict } = await agreementChecker.check(historyOf(steps), budget);
        expect(verdict).toBe(expected);
      }),
      { numRuns: scaled(3_000) },
    );
  });
});
