// The checker of who keeps what: each anomaly by hand, and small histories against the definition,
// pair by pair.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ownershipChecker } from '../../../checkers/ownership.ts';
import type { Op } from '../../../src/history/types.ts';
import { scaled } from '../../support/tiers.ts';
import { budget } from './small-histories.ts';

interface Told {
  readonly process: number;
  readonly version: number;
  readonly isMoving: boolean;
  /** By range the nodes that keep it. */
  readonly owners: readonly string[];
}

const MOST = 3;

/** One after the other. */
const historyOf = (answers: readonly Told[]): readonly Op[] =>
  answers.flatMap(({ process, version, isMoving, owners }, turn): Op[] => {
    const common = { process, f: 'owners' };
    const value = { version, isMoving, owners: owners.map((nodes) => [...nodes]), most: MOST };
    return [
      { ...common, type: 'invoke', value: null, index: 2 * turn, time: 2 * turn },
      { ...common, type: 'ok', value, index: 2 * turn + 1, time: 2 * turn + 1 },
    ];
  });

async function judged(answers: readonly Told[]): Promise<string> {
  const result = await ownershipChecker.check(historyOf(answers), budget);
  return result.verdict === 'invalid' ? (result.anomalies[0]?.kind ?? '') : result.verdict;
}

const told = (process: number, version: number, owners: string, isMoving = false): Told => {
  return { process, version, owners: owners.split(' '), isMoving };
};

const nodesOf = (owners: readonly string[]): readonly string[] => [
  ...new Set(owners.flatMap((nodes) => [...nodes])),
];

/** By the words of the promise. */
function isWrong(answers: readonly Told[]): boolean {
  const pairs = answers.flatMap((one, at) => answers.slice(at + 1).map((other) => [one, other]));
  const end = answers.at(-1);
  const isSame = (one: Told, other: Told) => `${one.owners}` === `${other.owners}`;
  const isLast = (one: Told) =>
    answers.findLastIndex(({ process }) => process === one.process) === answers.indexOf(one);
  const versions = [...new Set(answers.map(({ version }) => version))].sort((a, b) => a - b);
  const firsts = versions.map((version) => answers.find((one) => one.version === version) as Told);
  const hasNewest = (one: Told) => one.version === versions.at(-1);
  return (
    pairs.some(([one, other]) => one?.version === other?.version && !isSame(one!, other!)) ||
    firsts.some(({ owners }) =>
      nodesOf(owners).some((node) => owners.filter((one) => one.includes(node)).length > MOST),
    ) ||
    firsts.slice(1).some((to, at) => movedTooMuch((firsts[at] as Told).owners, to.owners)) ||
    end?.isMoving === true ||
    answers.some(
      (one, at) => isLast(one) && !hasNewest(one) && answers.slice(0, at).some(hasNewest),
    )
  );
}

/** Of all that is kept, more than twice the part that nodes have who came or went. */
function movedTooMuch(from: readonly string[], to: readonly string[]): boolean {
  const [before, after] = [nodesOf(from), nodesOf(to)];
  const changed =
    before.filter((node) => !after.includes(node)).length +
    after.filter((node) => !before.includes(node)).length;
  if (changed === 0) return false;
  const kept = to.flatMap((nodes, range) => [...nodes].map((node) => [node, range] as const));
  const moved = kept.filter(([node, range]) => !from[range]?.includes(node));
  return moved.length / kept.length > (2 * changed) / Math.max(before.length, after.length);
}

describe('ownership', () => {
  it.each<readonly [string, readonly Told[]]>([
    ['valid', [told(0, 0, 'a b a b'), told(0, 1, 'a b c b'), told(1, 1, 'a b c b')]],
    ['valid', [told(0, 0, 'a b a b', true), told(1, 1, 'a b a b'), told(0, 1, 'a b a b')]],
    ['unknown', []],
    ['disagreement', [told(0, 1, 'a b a b'), told(1, 1, 'b a a b')]],
    ['disagreement', [told(0, 1, 'a b a b'), told(1, 0, 'a b a b')]],
    ['unsettled', [told(0, 1, 'a b a b', true)]],
    ['moved-too-much', [told(0, 0, 'a b c a b c'), told(0, 1, 'b c d c d a')]],
    ['overloaded', [told(0, 0, 'a a a a b b')]],
  ])('%s', async (kind, answers) => {
    expect(await judged(answers)).toBe(kind);
  });

  it('is what the definition says, in every small history', async () => {
    const owners = fc.constantFrom('a b a b', 'a b c b', 'b c d a', 'a a a b', 'a a a a');
    const answer = fc
      .tuple(fc.integer({ min: 0, max: 2 }), fc.integer({ min: 0, max: 2 }), fc.boolean(), owners)
      .map(([process, version, isMoving, all]) => told(process, version, all, isMoving));
    const seen = new Set<string>();
    await fc.assert(
      fc.property(fc.array(answer, { minLength: 1, maxLength: 5 }), async (answers) => {
        const { verdict } = await ownershipChecker.check(historyOf(answers), budget);
        seen.add(verdict);
        expect(verdict).toBe(isWrong(answers) ? 'invalid' : 'valid');
      }),
      { numRuns: scaled(3_000) },
    );
    expect([...seen].sort()).toEqual(['invalid', 'valid']);
  });

  it('says how often nodes came and went, and what each kept over time', async () => {
    const answers = historyOf([told(0, 0, 'a b a b'), told(0, 1, 'a b c b')]);
    expect(await ownershipChecker.check(answers, budget)).toMatchObject({
      statistics: {
        'moved-by-fair-part': 0.75,
        'load-by-fair-part': 1.5,
        'over-time': [{ times: [1, 3], lines: { a: [50, 25], b: [50, 50], c: [0, 25] } }],
      },
    });
  });
});
