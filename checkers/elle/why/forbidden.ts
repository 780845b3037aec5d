// The cycle that a model forbids, if the steps make one. docs/histories/transactions.md has the definitions.
// Every one of them forbids cycles in which nobody misses anything.

import type { Condition } from '../model-table.ts';
import { type Facts, INITIAL } from './facts.ts';
import type { Situation, Step } from './steps.ts';

/**
 * Which cycles there must not be: where they begin, what may follow what, and how long they are.
 */
interface Rule {
  readonly begins: (step: Step) => boolean;
  readonly follows: (step: Step, next: Step) => boolean;
  readonly lengthMax?: number;
}

const misses = ({ relation }: Step) => relation === 'rw';
const isSeen = ({ relation }: Step) => relation === 'wr' || relation === 'time';
const always = () => true;

const UNMISSED: Rule = { begins: (step) => !misses(step), follows: (_, next) => !misses(next) };

/** Where only one step of a cycle misses something, it is the first. */
const once = (follows: Rule['follows'], lengthMax = Number.POSITIVE_INFINITY): Rule => ({
  begins: misses,
  follows: (step, next) => !misses(next) && follows(step, next),
  lengthMax,
});

const RULES: { readonly [condition in Condition]?: Rule } = {
  serializable: { begins: always, follows: always },
  'snapshot-isolation': {
    begins: always,
    follows: (step, next) => !(misses(step) && misses(next)),
  },
  prefix: { begins: always, follows: (step, next) => !misses(next) || isSeen(step) },
  'parallel-snapshot-isolation': once(always),
  'consistent-view': once(always),
  causal: once((_, next) => isSeen(next)),
  'update-atomic': once(always, 2),
  'read-atomic': once((_, next) => isSeen(next), 2),
  'monotonic-atomic-view': once((_, next) => next.relation === 'wr', 2),
  'monotonic-view': once(always),
  'cursor-stability': once((step, next) => isSameKey(step, next), 2),
  'monotonic-snapshot-read': {
    begins: always,
    follows: (step, next) => next.relation !== 'rw' || arrival(step) <= next.read.at,
  },
};

/** Models that look at where in its transaction a read is. */
const ORDERED: ReadonlySet<Condition> = new Set(['monotonic-atomic-view', 'monotonic-view']);

/** How many steps may still be looked at; what is found is the same on every machine. */
export interface Effort {
  left: number;
}

/** The shortest cycle that the condition forbids; where the effort ends, of those found. */
export function forbiddenCycle(
  { steps, facts }: Situation,
  condition: Condition,
  effort: Effort,
): readonly Step[] | undefined {
  const plain = shortest(steps, UNMISSED, always, effort);
  const rule = RULES[condition];
  if (plain !== undefined || condition === 'update-serializable') {
    return plain ?? amongUpdates(steps, facts, effort);
  }
  if (rule === undefined) return undefined;
  const counting =
    condition === 'cursor-stability' ? steps.filter((step) => isUpdate(step, facts)) : steps;
  const closes = (last: Step, first: Step) => {
    if (ORDERED.has(condition)) {
      return first.relation === 'rw' && arrival(last, facts) < first.read.at;
    }
    // Whatever comes before the only miss is allowed to.
    return rule.begins === misses || rule.follows(last, first);
  };
  return shortest(counting, rule, closes, effort);
}

/** After which of its micro-operations a transaction knows of the one before; else at its end. */
function arrival(step: Step, facts?: Facts): number {
  if (step.relation === 'wr') return step.read.at;
  if (step.relation !== 'ww' || facts === undefined) return Number.POSITIVE_INFINITY;
  return facts.accounts[step.to]!.writes.get(step.key)!.at;
}

function isSameKey(miss: Step, next: Step): boolean {
  return miss.relation === 'rw' && next.relation === 'ww' && next.key === miss.read.key;
}

/** Of reads only the last one counts before its transaction overwrites the key. */
function isUpdate(step: Step, { accounts, reads }: Facts): boolean {
  if (step.relation !== 'rw') return true;
  const { txn, key, at } = step.read;
  const write = accounts[txn]!.writes.get(key)?.at ?? INITIAL;
  return (
    at < write &&
    !reads.some((read) => read.txn === txn && read.key === key && read.at > at && read.at < write)
  );
}

/** Updates are serializable among themselves and with any one transaction that only reads. */
function amongUpdates(
  steps: readonly Step[],
  { accounts }: Facts,
  effort: Effort,
): readonly Step[] | undefined {
  const readers = [...accounts.keys()].filter((txn) => accounts[txn]!.writes.size === 0);
  for (const reader of [INITIAL, ...readers]) {
    const isIn = (txn: number) => txn === reader || accounts[txn]!.writes.size > 0;
    const among = steps.filter(({ from, to }) => isIn(from) && isIn(to));
    const cycle = shortest(among, { begins: always, follows: always }, always, effort);
    if (cycle !== undefined) return cycle;
  }
  return undefined;
}

/** Breadth first over steps, from each that may be the first. */
function shortest(
  steps: readonly Step[],
  { begins, follows, lengthMax = steps.length }: Rule,
  closes: (last: Step, first: Step) => boolean,
  effort: Effort,
): readonly Step[] | undefined {
  const leaving = new Map<number, Step[]>();
  for (const step of steps) {
    const others = leaving.get(step.from);
    if (others === undefined) leaving.set(step.from, [step]);
    else others.push(step);
  }
  let best: readonly Step[] | undefined;
  for (const first of steps) {
    if (!begins(first)) continue;
    if (effort.left <= 0) return best;
    const reached = new Set<Step>([first]);
    let ways: (readonly Step[])[] = [[first]];
    const limit = Math.min(lengthMax, (best?.length ?? Number.POSITIVE_INFINITY) - 1);
    for (let length = 1; length <= limit && ways.length > 0; length += 1) {
      const found = ways.find((way) => way.at(-1)!.to === first.from && closes(way.at(-1)!, first));
      if (found !== undefined) {
        best = found;
        break;
      }
      ways = ways.flatMap((way) => {
        const last = way.at(-1)!;
        const onwards = leaving.get(last.to) ?? [];
        effort.left -= onwards.length;
        return onwards.flatMap((next) => {
          if (reached.has(next) || !follows(last, next)) return [];
          reached.add(next);
          return [[...way, next]];
        });
      });
    }
  }
  return best;
}
