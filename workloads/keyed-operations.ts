// Operations on keys, each of which is retired after a number of them: then what a checker must
// look at stays small, and so does what a read returns.

import type { Random } from '../src/base/random.ts';
import { evolve } from '../src/generator/evolve.ts';
import type { Generator } from '../src/generator/generator.ts';
import type { OpTemplate } from '../src/generator/template.ts';
import { drawPlace } from './load-shape.ts';
import type { KeySink } from './touched-keys.ts';
import type { WorkloadOptions } from './workload.ts';

interface Slot {
  readonly key: string;
  /** Operations given so far. */
  readonly given: number;
}

interface State {
  readonly slots: readonly Slot[];
  /** Keys named so far. */
  readonly named: number;
}

/** Draws an operation on a key; `fresh` is a number that no operation on it was given before. */
export type DrawOnKey = (random: Random, key: string, fresh: number) => OpTemplate;

/** Operations without end. `touched` gets the name of every key on which one is invoked. */
export function keyedOperations(
  { random, keys, operationsPerKeyMax, shape }: WorkloadOptions,
  touched: KeySink,
  draw: DrawOnKey,
): Generator {
  const slots = Array.from({ length: keys }, (_, index) => ({ key: `k${index + 1}`, given: 0 }));
  return evolve<State>({
    random,
    start: { slots, named: keys },
    draw: (draws, { slots, named }) => {
      const index = drawPlace(draws, slots.length, shape?.keySkew ?? 1);
      const { key, given } = slots[index] as Slot;
      const isOver = given + 1 >= operationsPerKeyMax;
      const slot = isOver ? { key: `k${named + 1}`, given: 0 } : { key, given: given + 1 };
      return {
        op: draw(draws, key, given + 1),
        state: { slots: slots.with(index, slot), named: isOver ? named + 1 : named },
      };
    },
    onInvoke: ({ key }) => key !== undefined && touched.add(key),
  });
}
