// Compares the facts of requests, and puts them into words.

import { count, sentenceList } from '../../src/base/text.ts';
import { groupBy } from '../group-by.ts';
import type { Facts } from './reading.ts';

/** Such a column counts saves, so a harmless repetition moves it too. */
const VERSION = /[._](_v|version|revision|rev)$/i;

export interface Footprint {
  /** The facts that every sample had, with the same count. */
  readonly stable: Facts;
  /** The effects that some sample had. */
  readonly seen: ReadonlySet<string>;
}

export interface Difference {
  /** Without the details of a missing effect. */
  readonly missing: readonly string[];
  readonly extra: readonly string[];
  readonly isSame: boolean;
  /** There are stable effects, and none of them occurred. */
  readonly isNothing: boolean;
  /** A like row was inserted once more, or a number moved twice. */
  readonly isDoubled: boolean;
  readonly hasMovedTwice: boolean;
}

/** A number that changed by the same step in some rows. */
export interface Move {
  readonly effect: string;
  readonly step: number;
  readonly rows: number;
}

/** Rounding hides the errors of binary fractions. */
export function rounded(step: number): number {
  return Number(step.toFixed(6));
}

export function moveFact(effect: string, step: number): string {
  return `${effect} by ${rounded(step)}`;
}

/** Without version columns. */
export function movesIn(facts: Facts): readonly Move[] {
  return Object.entries(facts).flatMap(([fact, rows]) => {
    const [effect = '', word, step] = fact.split(' ');
    const isMove = effect.startsWith('~') && word === 'by' && !VERSION.test(effect);
    return isMove ? { effect, step: Number(step), rows } : [];
  });
}

export function rowsMoved(facts: Facts, { effect, step }: Move, times: number): number {
  return facts[moveFact(effect, times * step)] ?? 0;
}

export function effectOf(fact: string): string {
  return fact.split(' ', 1)[0] as string;
}

export function effectsIn(facts: Facts): readonly string[] {
  return Object.keys(facts).filter((fact) => fact === effectOf(fact));
}

/** `later` samples may follow damage, so they can rule out details that drift, but no effect. */
export function footprintOf(samples: readonly Facts[], later: readonly Facts[] = []): Footprint {
  const [first = {}] = samples;
  const agree = (fact: string, among: readonly Facts[]): boolean =>
    among.every((each) => each[fact] === first[fact]);
  const isStable = (fact: string): boolean => {
    const effect = effectOf(fact);
    const alike = later.filter((each) => each[effect] === first[effect]);
    return agree(effect, samples) && agree(fact, [...samples, ...alike]);
  };
  return {
    stable: Object.fromEntries(Object.entries(first).filter(([fact]) => isStable(fact))),
    seen: new Set([...samples, ...later].flatMap(effectsIn)),
  };
}

export function compare({ stable, seen }: Footprint, facts: Facts): Difference {
  const surplus = (fact: string): number => (facts[fact] ?? 0) - (stable[fact] ?? 0);
  const missing = Object.keys(stable).filter(
    (fact) => surplus(fact) < 0 && (fact === effectOf(fact) || surplus(effectOf(fact)) >= 0),
  );
  const extra = effectsIn(facts).filter((effect) =>
    effect in stable ? surplus(effect) > 0 : !seen.has(effect),
  );
  // A row that differs from the usual ones, such as a logged error, is not a duplicate.
  const isDuplicate = (effect: string): boolean =>
    effect.startsWith('+') &&
    effect in stable &&
    traitsOf(stable, effect).every((choices) => choices.some((fact) => surplus(fact) > 0));
  const hasMovedTwice = movesIn(stable).some(
    ({ effect, step }) =>
      missing.includes(moveFact(effect, step)) && surplus(moveFact(effect, 2 * step)) > 0,
  );
  const effects = effectsIn(stable);
  return {
    missing,
    extra,
    isSame: missing.length + extra.length === 0,
    isNothing: effects.length > 0 && effects.every((effect) => !(effect in facts)),
    isDoubled: extra.some(isDuplicate) || hasMovedTwice,
    hasMovedTwice,
  };
}

/** Each inserted row has one fact of each list, such as one of the usual values of a column. */
function traitsOf(stable: Facts, effect: string): readonly (readonly string[])[] {
  const details = Object.keys(stable).filter((fact) => fact.startsWith(`${effect} `));
  return [...groupBy(details, (fact) => fact.replace(/=#\d+$/, '')).values()].filter(
    (facts) => facts.reduce((sum, fact) => sum + (stable[fact] as number), 0) === stable[effect],
  );
}

/** Whether all rows of this insert are like the usual ones. */
export function areUsualRows(stable: Facts, facts: Facts, effect: string): boolean {
  return traitsOf(stable, effect).every(
    (choices) => choices.reduce((sum, fact) => sum + (facts[fact] ?? 0), 0) === facts[effect],
  );
}

export function tablesIn(facts: readonly string[]): readonly string[] {
  const tables = facts
    .map(effectOf)
    .map((effect) => effect.slice(1, effect.startsWith('~') ? effect.lastIndexOf('.') : undefined));
  return [...new Set(tables)].sort();
}

/** One phrase for each effect that is stable or new. */
export function describeFacts(footprint: Footprint, facts: Facts): readonly string[] {
  const { missing, extra } = compare(footprint, facts);
  const effects = effectsIn(facts).filter(
    (each) => each in footprint.stable || extra.includes(each),
  );
  return effects.toSorted().map((effect) => {
    const [name, rows] = [effect.slice(1), count(facts[effect] as number, 'row')];
    const lacking = missing.filter((fact) => fact.startsWith(`${effect} `));
    if (effect.startsWith('-')) return `${rows} deleted from ${name}`;
    if (effect.startsWith('+')) {
      const columns = [...new Set(lacking.map((fact) => fact.split(/[ =]/)[1]))].join(', ');
      return `${rows} inserted into ${name}${columns && `, without the usual ${columns}`}`;
    }
    const moves = movesIn(facts).filter((move) => move.effect === effect);
    const rest = moves.reduce((left, move) => left - move.rows, facts[effect] as number);
    const parts = moves
      .toSorted((a, b) => a.step - b.step)
      .map((move) => `by ${move.step > 0 ? '+' : ''}${move.step} in ${count(move.rows, 'row')}`);
    const how = lacking.length > 0 ? 'to an unusual value ' : '';
    if (rest > 0) parts.push(`${how}in ${count(rest, 'row')}`);
    return `${name} changed ${sentenceList(parts)}`;
  });
}
