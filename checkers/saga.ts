// Whether long-lived transactions came to an end: each of their steps done, or each undone
// (Garcia-Molina and Salem, "Sagas", 1987). Nobody promises that others see nothing in between; how
// long they could is measured. No counterpart in Jepsen.
//
// Operations, where each place begins with the same amount of something, goods or money:
//   order     {id, takes: {place: amount}}: ok says that it was accepted, not how it ends
//   look      {place}: ok {place, left, taken: {id: amount}}, of one moment
//   outcomes  ok {id: 'open' | 'completed' | 'cancelled'}
//
// The last `outcomes` counts as the end, and of the looks those that began after it.

import { type Json, type JsonObject, objectIn } from '../src/base/json.ts';
import type { History, Op, Process } from '../src/history/types.ts';
import { type Anomaly, type Checker, type CheckResult, MALFORMED_OPERATION } from './checker.ts';
import { type OpNames, opNames } from './op-names.ts';

type Amounts = { readonly [name: string]: number };

interface Order {
  readonly takes: Amounts;
  /** Null where nobody saw its end. */
  readonly accepted: boolean | null;
  readonly op: Op;
}

interface Look {
  readonly place: string;
  readonly left: number;
  readonly taken: Amounts;
  readonly began: Op;
  readonly op: Op;
}

interface Events {
  readonly orders: ReadonlyMap<string, Order>;
  readonly looks: readonly Look[];
  readonly outcomes: readonly { readonly op: Op; readonly byId: Readonly<Record<string, Json>> }[];
}

export interface SagaOptions {
  /** What each place begins with. */
  readonly opening: number;
}

/**
 * Operations: `order` of `{id, takes: {place: amount}}`; `look` that returns `{place, left, taken:
 * {id: amount}}`; `outcomes` that returns `{id: 'open' | 'completed' | 'cancelled'}`. Finds
 * half-done, taken-twice, unfinished, lost-order, revived-order, wrong-rest, overdrawn and
 * changed-outcome. Statistics: how many orders ended how, and for how long one could be seen half
 * done.
 */
export function sagaChecker({ opening }: SagaOptions): Checker {
  return {
    name: 'saga',
    promise: 'every order is eventually completed everywhere or undone everywhere',
    check(history): CheckResult {
      const events = readEvents(history);
      if ('index' in events) {
        const reason = `operation ${events.index}: the value of ${events.f} is malformed`;
        return { verdict: 'unknown', reason, statistics: { [MALFORMED_OPERATION]: events.index } };
      }
      const { orders, looks, outcomes } = events;
      const last = outcomes.at(-1);
      const final = new Map<string, Look>();
      for (const look of looks) {
        if (last !== undefined && look.began.index > last.op.index) final.set(look.place, look);
      }
      const nameOf = opNames(history);
      const anomalies = [
        ...looks.flatMap((look) => judgeLook(look, opening, nameOf)),
        ...changedOutcomes(outcomes, nameOf),
        ...[...orders].flatMap(([id, order]) =>
          last === undefined ? [] : judgeOrder(id, order, last.byId[id] ?? null, last.op, final),
        ),
      ];
      const count = (outcome: string): number =>
        Object.values(last?.byId ?? {}).filter((one) => one === outcome).length;
      const statistics = {
        completed: count('completed'),
        cancelled: count('cancelled'),
        'half-done-ms': halfDoneMs(events),
      };
      if (anomalies.length > 0) return { verdict: 'invalid', anomalies, statistics };
      const places = new Set([...orders.values()].flatMap(({ takes }) => Object.keys(takes)));
      const unseen = [...places].find((place) => !final.has(place));
      if (last === undefined || unseen !== undefined || places.size === 0) {
        const reason =
          last === undefined || unseen === undefined
            ? 'the outcome of the orders was never observed'
            : `the final state of ${unseen} was never read`;
        return { verdict: 'unknown', reason, statistics };
      }
      return { verdict: 'valid', statistics };
    },
  };
}

/** What a place has, and what was taken of it, is all that it began with: they change together. */
function judgeLook({ place, left, taken, op }: Look, opening: number, nameOf: OpNames): Anomaly[] {
  const sum = Object.values(taken).reduce((total, amount) => total + amount, 0);
  const found = (kind: string, what: string): Anomaly[] => [
    { kind, key: place, summary: `${nameOf(op.index)} found ${what}.`, ops: [op.index] },
  ];
  const overdrawn = left < 0 ? found('overdrawn', `${left} left at ${place}`) : [];
  if (left + sum === opening) return overdrawn;
  const rest = `${left} left at ${place}, expected ${opening - sum} (${opening} initially, ${sum} taken)`;
  return [...overdrawn, ...found('wrong-rest', rest)];
}

function changedOutcomes(outcomes: Events['outcomes'], nameOf: OpNames): Anomaly[] {
  const known = new Map<string, { readonly outcome: Json; readonly op: Op }>();
  const anomalies: Anomaly[] = [];
  for (const { op, byId } of outcomes) {
    for (const [id, outcome] of Object.entries(byId)) {
      const before = known.get(id);
      if (outcome === 'open') continue;
      if (before === undefined) known.set(id, { outcome, op });
      else if (before.outcome !== outcome) {
        const summary = `Order ${id} was ${before.outcome} according to ${nameOf(before.op.index)}, but ${outcome} according to ${nameOf(op.index)}.`;
        anomalies.push({ kind: 'changed-outcome', summary, ops: [before.op.index, op.index] });
      }
    }
  }
  return anomalies;
}

/** What became of one order in the end; `outcome` is null where nobody knows of it. */
function judgeOrder(
  id: string,
  { takes, accepted, op }: Order,
  outcome: Json,
  told: Op,
  final: ReadonlyMap<string, Look>,
): Anomaly[] {
  const found = (kind: string, what: string, by: Op): Anomaly[] => [
    { kind, summary: `Order ${id} ${what}.`, ops: [op.index, by.index] },
  ];
  if (outcome === 'open') return found('unfinished', 'never finished', told);
  if (outcome === null && accepted === true) {
    return found('lost-order', 'was accepted but is missing', told);
  }
  if (outcome === 'completed' && accepted === false) {
    return found('revived-order', 'was refused but completed anyway', told);
  }
  // A request of which nobody saw the end may still be on its way.
  if (outcome === null && accepted === null) return [];
  for (const [place, amount] of Object.entries(takes)) {
    const look = final.get(place);
    if (look === undefined) continue;
    const wanted = outcome === 'completed' ? amount : 0;
    const taken = look.taken[id] ?? 0;
    if (taken === wanted) continue;
    const what = `is ${outcome ?? 'refused'} and has taken ${taken} at ${place}, expected ${wanted}`;
    return found(taken > amount ? 'taken-twice' : 'half-done', what, look.op);
  }
  return [];
}

/** The longest time for which looks found an order at one of its places and not at another. */
function halfDoneMs({ orders, looks, outcomes }: Events): number {
  const ended = outcomes.at(-1)?.byId ?? {};
  let longest = 0;
  for (const [id, { takes }] of orders) {
    const seen = looks.filter(({ place }) => place in takes);
    const first = seen.find(({ taken }) => id in taken);
    // What is undone is missed for ever.
    const isUndone = ended[id] === 'cancelled';
    const missed = seen.findLast(({ taken }) => id in taken === isUndone);
    if (first === undefined || missed === undefined) continue;
    longest = Math.max(longest, missed.began.time - first.op.time);
  }
  return Math.round(longest / 1e6);
}

/** The operation whose value is malformed, where there is one. */
function readEvents(history: History): Events | Op {
  const orders = new Map<string, Order>();
  const looks: Look[] = [];
  const outcomes: { readonly op: Op; readonly byId: JsonObject }[] = [];
  const open = new Map<Process, Op>();
  for (const op of history) {
    const { process, type, f } = op;
    if (type === 'invoke') open.set(process, op);
    const began = open.get(process) ?? op;
    const value = objectIn(op.value);
    if (f === 'order') {
      const { id, takes } = objectIn(began.value);
      if (typeof id !== 'string' || !areAmounts(takes)) return began;
      const accepted = type === 'ok' ? true : type === 'fail' ? false : null;
      orders.set(id, { takes, accepted, op });
    } else if (type === 'ok' && f === 'look') {
      const { place, left, taken } = value;
      if (typeof place !== 'string' || typeof left !== 'number' || !areAmounts(taken)) return op;
      looks.push({ place, left, taken, began, op });
    } else if (type === 'ok' && f === 'outcomes') outcomes.push({ op, byId: value });
  }
  return { orders, looks, outcomes };
}

function areAmounts(value: Json | undefined): value is Amounts {
  return (
    typeof value === 'object' &&
    value !== null &&
    Object.values(value).every((amount) => typeof amount === 'number')
  );
}
