// The combinations of values with which a sweep looks for the branches of an action.

import type { Json, JsonObject } from '../../src/base/json.ts';
import type { Random } from '../../src/base/random.ts';
import type { ActionLoad, ValueChoice } from './actions.ts';

const COMBINATIONS_MAX = 200;
const RANGE_SAMPLES = 100;

/** All combinations if they are few. Otherwise each value occurs at least once. */
export function variantsOf(random: Random, { values }: ActionLoad): readonly JsonObject[] {
  const fields = Object.entries(values).map(([name, choice]) => ({
    name,
    options: random.shuffle(optionsOf(random, choice)),
  }));
  const sizes = fields.map(({ options }) => options.length);
  if (sizes.reduce((product, size) => product * size, 1) <= COMBINATIONS_MAX) {
    const all = fields.reduce<JsonObject[]>(
      (partial, { name, options }) =>
        partial.flatMap((each) => options.map((value) => ({ ...each, [name]: value }))),
      [{}],
    );
    return random.shuffle(all);
  }
  return Array.from({ length: Math.max(COMBINATIONS_MAX, ...sizes) }, (_, index) =>
    Object.fromEntries(
      fields.map(({ name, options }) => [
        name,
        index < options.length ? (options[index] as Json) : random.pick(options),
      ]),
    ),
  );
}

function optionsOf(random: Random, choice: ValueChoice): readonly Json[] {
  if (!('min' in choice)) return choice;
  const { min, max } = choice;
  const size = max - min + 1;
  if (size <= RANGE_SAMPLES) return Array.from({ length: size }, (_, index) => min + index);
  return [min, max, ...Array.from({ length: RANGE_SAMPLES - 2 }, () => min + random.int(size))];
}
