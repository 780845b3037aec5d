// Random histories of a few operations, for checkers to be held against their definitions.

import * as fc from 'fast-check';
import { expect } from 'vitest';
import type { Checker } from '../../../checkers/checker.ts';
import type { Json } from '../../../src/base/json.ts';
import type { History, Op, OpType } from '../../../src/history/types.ts';
import { scaled } from '../../support/tiers.ts';

/** An operation put together: where it begins and ends in the history. */
export interface Done {
  readonly f: string;
  readonly type: Exclude<OpType, 'invoke'>;
  readonly begin: number;
  readonly end: number;
  readonly argument: Json;
  readonly value: Json;
}

export interface Planned {
  readonly f: string;
  readonly type: Exclude<OpType, 'invoke'>;
  readonly length: number;
  readonly argument: Json;
  readonly value: Json;
}

/** Operations of up to three clients, overlapping at random. */
function recorded(planned: readonly Planned[]): { history: History; done: Done[] } {
  const moments: { at: number; first: boolean; planned: Planned; process: number }[] = [];
  const free = [0, 0, 0];
  for (const [turn, one] of planned.entries()) {
    const process = turn % free.length;
    const at = free[process] as number;
    moments.push({ at: at + 1, first: true, planned: one, process });
    moments.push({ at: at + 1 + one.length, first: false, planned: one, process });
    free[process] = at + 2 + one.length;
  }
  moments.sort((a, b) => a.at - b.at || a.process - b.process);
  const begins = new Map<Planned, number>();
  const done: Done[] = [];
  const history = moments.map(({ first, planned: one, process }, index): Op => {
    const { f, type, argument, value } = one;
    if (first) begins.set(one, index);
    else done.push({ f, type, begin: begins.get(one) ?? 0, end: index, argument, value });
    const isOk = !first && type === 'ok';
    return {
      index,
      time: index * 1_000_000,
      type: first ? 'invoke' : type,
      process,
      f,
      value: isOk ? value : argument,
    };
  });
  return { history, done };
}

const outcome = fc.constantFrom<Planned['type']>('ok', 'ok', 'ok', 'fail', 'info');
export const small = fc.integer({ min: 0, max: 3 });
export const subset = fc.uniqueArray(small, { maxLength: 4 });

export function operations(...kinds: fc.Arbitrary<Pick<Planned, 'f' | 'argument' | 'value'>>[]) {
  const one = fc
    .tuple(fc.oneof(...kinds), outcome, fc.integer({ min: 0, max: 4 }))
    .map(([kind, type, length]): Planned => ({ ...kind, type, length }));
  return fc.array(one, { minLength: 1, maxLength: 7 }).map(recorded);
}

/** Writes, adds and the like: what was asked for is what comes back. */
export function giving(f: string, values: fc.Arbitrary<Json> = small) {
  return values.map((value) => ({ f, argument: value, value }));
}

export function taking(f: string, values: fc.Arbitrary<Json>) {
  return values.map((value) => ({ f, argument: null, value }));
}

export const budget = { timeMsMax: 1000, memoryBytesMax: 1e9, now: () => 0 };

/** Checker and definition agree, and both verdicts occur. */
export async function agree(
  checker: Checker,
  histories: fc.Arbitrary<{ history: History; done: Done[] }>,
  isBroken: (done: readonly Done[]) => boolean | 'unknown',
): Promise<void> {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(histories, async ({ history, done }) => {
      const { verdict } = await checker.check(history, budget);
      const broken = isBroken(done);
      const expected = broken === 'unknown' ? 'unknown' : broken ? 'invalid' : 'valid';
      seen.add(verdict);
      expect(verdict).toBe(expected);
    }),
    { numRuns: scaled(1500, 500) },
  );
  expect(seen).toContain('valid');
  expect(seen).toContain('invalid');
}

export const ok = (f: string) => (one: Done) => one.f === f && one.type === 'ok';
export const values = (one: Done) => one.value as readonly Json[];
