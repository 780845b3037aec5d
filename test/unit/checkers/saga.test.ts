// The checker of sagas: a history for each anomaly, and small ends of random runs against the
// definition: some choice of how orders ended, as far as clients were told, explains every place.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sagaChecker } from '../../../checkers/saga.ts';
import type { Json } from '../../../src/base/json.ts';
import type { History, Op } from '../../../src/history/types.ts';
import { budget } from './small-histories.ts';

const OPENING = 5;
const checker = sagaChecker({ opening: OPENING });

type Amounts = { readonly [name: string]: number };

/** Operations one after the other, 10 ms apart. */
class Told {
  readonly #ops: Op[] = [];

  done(f: string, asked: Json, type: 'ok' | 'fail' | 'info', value: Json = asked): this {
    for (const [kind, given] of [['invoke', asked] as const, [type, value] as const]) {
      const index = this.#ops.length;
      this.#ops.push({ index, time: index * 5e6, process: 0, type: kind, f, value: given });
    }
    return this;
  }

  order(id: string, takes: Amounts, type: 'ok' | 'fail' | 'info' = 'ok'): this {
    return this.done('order', { id, takes }, type);
  }

  look(place: string, taken: Amounts, left = OPENING - sumOf(taken)): this {
    return this.done('look', { place }, 'ok', { place, left, taken });
  }

  outcomes(byId: { readonly [id: string]: string }): this {
    return this.done('outcomes', null, 'ok', byId);
  }

  get history(): History {
    return this.#ops;
  }
}

const sumOf = (amounts: Amounts): number =>
  Object.values(amounts).reduce((sum, amount) => sum + amount, 0);

async function kindsIn({ history }: Told): Promise<readonly string[]> {
  const result = await checker.check(history, budget);
  return result.verdict === 'invalid' ? result.anomalies.map(({ kind }) => kind) : [];
}

const both = { a: 1, b: 2 };
const asked = (): Told => new Told().order('o', both);

describe('the end of an order', () => {
  it('is right where all places have it, or none', async () => {
    const done = asked().outcomes({ o: 'completed' }).look('a', { o: 1 }).look('b', { o: 2 });
    expect(await checker.check(done.history, budget)).toMatchObject({ verdict: 'valid' });
    expect(await kindsIn(asked().outcomes({ o: 'cancelled' }).look('a', {}).look('b', {}))).toEqual(
      [],
    );
  });

  it.each([
    ['half-done', asked().outcomes({ o: 'completed' }).look('a', { o: 1 }).look('b', {})],
    ['half-done', asked().outcomes({ o: 'cancelled' }).look('a', { o: 1 }).look('b', {})],
    ['taken-twice', asked().outcomes({ o: 'completed' }).look('a', { o: 2 }).look('b', { o: 2 })],
    ['unfinished', asked().outcomes({ o: 'open' }).look('a', { o: 1 }).look('b', {})],
    ['lost-order', asked().outcomes({}).look('a', {}).look('b', {})],
    ['revived-order', new Told().order('o', both, 'fail').outcomes({ o: 'completed' })],
    ['wrong-rest', asked().look('a', { o: 1 }, OPENING)],
    ['overdrawn', asked().look('a', { o: OPENING + 1 })],
    ['changed-outcome', new Told().outcomes({ o: 'completed' }).outcomes({ o: 'cancelled' })],
  ])('can be wrong: %s', async (kind, told) => {
    expect(await kindsIn(told)).toEqual([kind]);
  });

  it('is unknown where nobody looked', async () => {
    const { history } = asked().outcomes({ o: 'completed' });
    expect(await checker.check(history, budget)).toMatchObject({
      verdict: 'unknown',
      reason: 'the final state of a was never read',
    });
  });

  it('may take a while, which is measured', async () => {
    const told = asked().look('a', { o: 1 }).look('b', {}).outcomes({ o: 'completed' });
    const { statistics } = await checker.check(
      told.look('a', { o: 1 }).look('b', { o: 2 }).history,
      budget,
    );
    expect(statistics).toMatchObject({ 'half-done-ms': 5 });
  });

  it('is what the definition says', async () => {
    const amount = fc.integer({ min: 1, max: 2 });
    const end = fc.record({
      type: fc.constantFrom('ok' as const, 'ok' as const, 'fail' as const, 'info' as const),
      outcome: fc.constantFrom('completed', 'completed', 'cancelled', null),
      takes: fc.record({ a: amount, b: amount }),
      // Mostly what is right, to come across valid histories often enough.
      at: fc.constantFrom('as told', 'as told', 'as told', 'a', 'none', 'both'),
    });
    const verdicts = new Set<string>();
    await fc.assert(
      fc.property(fc.array(end, { minLength: 1, maxLength: 2 }), async (ends) => {
        const told = new Told();
        const outcomes: Record<string, string> = {};
        const places: Record<'a' | 'b', Record<string, number>> = { a: {}, b: {} };
        for (const [n, { type, outcome, takes, at }] of ends.entries()) {
          const id = `o${n}`;
          told.order(id, takes, type);
          if (outcome !== null) outcomes[id] = outcome;
          const has = at === 'as told' ? (outcome === 'completed' ? 'both' : 'none') : at;
          if (has === 'both' || has === 'a') places.a[id] = takes.a;
          if (has === 'both') places.b[id] = takes.b;
        }
        told.outcomes(outcomes).look('a', places.a).look('b', places.b);
        const isRight = ends.every(({ type, outcome, takes }, n) => {
          const id = `o${n}`;
          const choices = ['completed', 'cancelled'].filter(
            (choice) =>
              (outcome === null ? type !== 'ok' : choice === outcome) &&
              !(type === 'fail' && choice === 'completed'),
          );
          const has = (['a', 'b'] as const).map((place) => places[place][id] ?? 0);
          // On its way, and so at any of them.
          if (type === 'info' && outcome === null) return true;
          return choices.some((choice) =>
            has.every(
              (taken, at) => taken === (choice === 'completed' ? [takes.a, takes.b][at] : 0),
            ),
          );
        });
        const { verdict } = await checker.check(told.history, budget);
        verdicts.add(verdict);
        expect(verdict).toBe(isRight ? 'valid' : 'invalid');
      }),
    );
    expect(verdicts).toEqual(new Set(['valid', 'invalid']));
  });
});

it('an overdraft does not hide a wrong remainder', async () => {
  expect(await kindsIn(new Told().look('a', {}, -1))).toEqual(['overdrawn', 'wrong-rest']);
});
