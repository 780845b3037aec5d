// Orders that take something at several places, each of which decides by itself: in the end an
// order has everything or nothing. Goods and money run short, so that many orders have to be undone
// halfway. No counterpart in Jepsen.

import { sagaChecker } from '../checkers/saga.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { JsonObject } from '../src/base/json.ts';
import type { Random } from '../src/base/random.ts';
import { type Drawn, evolve } from '../src/generator/evolve.ts';
import { phases } from '../src/generator/phases.ts';
import type { Op } from '../src/history/types.ts';
import type { OperationsOf } from './client-types.ts';
import { type Errand, finalErrands, finalOperations, IN_PEACE_MAX } from './final-reads.ts';
import type { Workload } from './workload.ts';

/** Places of each kind in use at one time. */
const PLACES = 5;
/** What each begins with. */
const OPENING = 50;
/** More than there is for, on average. */
const ORDERS_PER_PLACE = 25;
const AMOUNT_MAX = 5;
/** Of 100 operations so many are looks at a place. */
const LOOKS = 60;

interface Slot {
  readonly place: string;
  readonly given: number;
}

interface State {
  /** Goods first, then accounts. */
  readonly slots: readonly Slot[];
  readonly named: number;
  readonly orders: number;
}

export const saga: Workload = {
  name: 'saga',
  summary: 'orders across independent services; each is eventually completed or undone',
  promise: 'an order across services is eventually completed by all or undone by all',
  operations: {
    order: {
      summary: 'submits an asynchronous order for stock from several places',
      key: false,
      takes: '`{id, takes}`: the amount per place; each place starts with 50',
      gives: null,
      refused: 'it was not accepted',
    },
    look: {
      summary: 'reads a place’s remaining stock and reservations',
      key: false,
      takes: '`{place}`',
      gives: '`{place, left, taken}`: `taken` is the amount per order',
      repeats: 'value',
      idempotent: true,
    },
    outcomes: {
      summary: 'reads the state of all orders',
      key: false,
      takes: null,
      gives: '`open`, `completed` or `cancelled` for each order',
      idempotent: true,
    },
  } satisfies OperationsOf<'saga'>,
  create: ({ random }) => {
    const touched = new Set<string>();
    return {
      generator: evolve<State>({
        random,
        start: startingState(),
        draw: drawOperation,
        onInvoke: (op) => notePlaces(op, touched),
      }),
      final: () => {
        const looks = [...touched].map((place) => ({ f: 'look', value: { place } }));
        return phases(finalErrands([untilAllHaveEnded]), finalOperations(looks));
      },
      checkers: [sagaChecker({ opening: OPENING }), statsChecker],
      required: ['order', 'look', 'outcomes'],
    };
  },
};

const untilAllHaveEnded: Errand = {
  op: { f: 'outcomes' },
  attemptsMax: IN_PEACE_MAX,
  after: ({ type, value }) =>
    type === 'ok' && !Object.values((value ?? {}) as JsonObject).includes('open')
      ? null
      : untilAllHaveEnded,
};

function startingState(): State {
  const slots = Array.from({ length: 2 * PLACES }, (_, at) => freshSlot(at, at));
  return { slots, named: slots.length, orders: 0 };
}

function freshSlot(at: number, number: number): Slot {
  return { place: `${at < PLACES ? 'goods' : 'account'}-${number + 1}`, given: 0 };
}

function drawOperation(random: Random, state: State): Drawn<State> {
  let { slots, named } = state;
  if (random.int(100) < LOOKS) {
    const { place } = random.pick(slots);
    return { op: { f: 'look', value: { place } }, state };
  }
  const goods = random.shuffle([...slots.keys()].slice(0, PLACES)).slice(0, 1 + random.int(2));
  const takes: { [place: string]: number } = {};
  for (const at of [...goods, PLACES + random.int(PLACES)]) {
    const { place, given } = slots[at] as Slot;
    takes[place] = 1 + random.int(AMOUNT_MAX);
    const isOver = given + 1 >= ORDERS_PER_PLACE;
    slots = slots.with(at, isOver ? freshSlot(at, named) : { place, given: given + 1 });
    if (isOver) named++;
  }
  const orders = state.orders + 1;
  return {
    op: { f: 'order', value: { id: `o${orders}`, takes } },
    state: { slots, named, orders },
  };
}

function notePlaces({ f, value }: Op, touched: Set<string>): void {
  if (f !== 'order') return;
  for (const place of Object.keys((value as JsonObject)['takes'] as JsonObject)) touched.add(place);
}
