// A set whose operations each concern one element (so every element is a partition of its own), and
// a counter. Counterparts: knossos.model/set for one element; jepsen.checker/counter, but exact.

import type { Json } from '../../../src/base/json.ts';
import type { Model, Operation } from '../model.ts';
import { unknownFunction } from './same-json.ts';

/**
 * A set with `add`, `remove` and `contains` (which returns a boolean), each on one element. State:
 * whether that element is present. An update that returns `false` found nothing to change. `true`
 * is only an acknowledgement, unless `strict` is set: then the update changed the set.
 */
export function elementSet(options: { readonly strict?: boolean } = {}): Model<boolean> {
  const strict = options.strict === true;
  return {
    name: 'set',
    recipe: { name: 'set', options: strict ? { strict } : {} },
    initial: () => false,
    partition: ({ key, input }) => [key ?? null, input ?? null],
    step(state, operation) {
      const { f, output } = operation;
      if (f === 'contains') return output === state ? state : undefined;
      const next = f === 'add';
      const result = resultOf(operation);
      const isWrong = next === state ? strict && result === true : result === false;
      return isWrong ? undefined : next;
    },
    observes: (operation) => operation.f === 'contains' || resultOf(operation) === false,
    complaint({ f, input, output, outcome }) {
      const unknown = unknownFunction('set', f, ['add', 'remove', 'contains']);
      if (unknown !== undefined) return unknown;
      if (input === undefined) return `${f} needs an element`;
      const answered = f !== 'contains' || outcome !== 'ok' || typeof output === 'boolean';
      return answered ? undefined : 'contains must return true or false';
    },
    describeState: (state) => (state ? 'in the set' : 'not in the set'),
  };
}

/** In Jepsen's histories, an update repeats its element, which may be a boolean. */
function resultOf({ input, output }: Operation): Json | undefined {
  return output === input ? undefined : output;
}

/** A counter with `add` (an integer, default 1) and `read`. State: the count. */
export function counter(options: { readonly initial?: number } = {}): Model<number> {
  return {
    name: 'counter',
    recipe: { name: 'counter', options: { initial: options.initial ?? 0 } },
    shape: { kind: 'counter', initial: options.initial ?? 0 },
    initial: () => options.initial ?? 0,
    step(state, { f, input, output }) {
      if (f === 'add') return state + amountOf(input);
      return output === state ? state : undefined;
    },
    identify: String,
    observes: ({ f }) => f === 'read',
    effect: ({ f, input, output, outcome }) =>
      f === 'add' ? `add ${amountOf(input)}` : `read ${JSON.stringify(output)} ${outcome}`,
    complaint({ f, input, output, outcome }) {
      const unknown = unknownFunction('counter', f, ['add', 'read']);
      if (unknown !== undefined) return unknown;
      if (f === 'add')
        return Number.isInteger(amountOf(input)) ? undefined : 'add needs an integer';
      const read = outcome !== 'ok' || typeof output === 'number';
      return read ? undefined : 'a read of a counter must return a number';
    },
  };
}

function amountOf(input: Json | undefined): number {
  return input === undefined || input === null ? 1 : typeof input === 'number' ? input : Number.NaN;
}
