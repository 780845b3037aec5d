// What a check has found, kept small: every anomaly is counted, the first few of each kind are
// described.

import type { Json } from '../../src/base/json.ts';
import type { Anomaly } from '../checker.ts';

/** How many anomalies of one kind are described unless told otherwise. */
export const EXAMPLES_MAX = 16;

/** A witness with more transactions is worth the search for a smaller one. */
export const WITNESS_SIZE_MAX = 8;

/** An anomaly before it is known whether there is room to describe it. */
export interface Finding {
  readonly summary: string;
  readonly key?: Json;
  /** Operation indices in any order, possibly repeated. */
  readonly ops: readonly number[];
  readonly details?: Json;
}

export class Findings {
  readonly #anomalies: Anomaly[] = [];
  readonly #counts = new Map<string, number>();

  /** Counts an anomaly; `describe` is only called while there is room for another of its kind. */
  add(kind: string, describe: () => Finding): void {
    const count = (this.#counts.get(kind) ?? 0) + 1;
    this.#counts.set(kind, count);
    if (count > EXAMPLES_MAX) return;
    const { summary, key, ops, details } = describe();
    this.#anomalies.push({
      kind,
      summary,
      ops: [...new Set(ops)].sort((a, b) => a - b),
      ...(key === undefined ? {} : { key: typeof key === 'string' ? key : JSON.stringify(key) }),
      ...(details === undefined ? {} : { details }),
    });
  }

  /** Whether an anomaly of one of these kinds was found. */
  hasAny(kinds: ReadonlySet<string>): boolean {
    return this.kinds().some((kind) => kinds.has(kind));
  }

  copy(): Findings {
    const copy = new Findings();
    copy.#anomalies.push(...this.#anomalies);
    for (const [kind, count] of this.#counts) copy.#counts.set(kind, count);
    return copy;
  }

  /** Kinds found, in the order of their names. */
  kinds(): readonly string[] {
    return [...this.#counts.keys()].sort();
  }

  /** How many of each kind, by name. */
  counts(): { readonly [kind: string]: number } {
    return Object.fromEntries([...this.#counts].sort(([a], [b]) => (a < b ? -1 : 1)));
  }

  /** The described anomalies, in the order in which they were found. */
  anomalies(): readonly Anomaly[] {
    return this.#anomalies;
  }
}

/** JSON for a sentence: long values are cut in the middle. */
export function show(value: Json | undefined): string {
  const text = value === undefined ? 'nothing' : JSON.stringify(value);
  return text.length > 80 ? `${text.slice(0, 48)}…${text.slice(-24)}` : text;
}

/** Of a long list its end, which is where lists that only grow differ. */
export function showEnd(value: Json): string {
  if (!Array.isArray(value) || JSON.stringify(value).length <= 80) return show(value);
  const end = value.slice(-3).map((each) => JSON.stringify(each));
  return `[…,${end.join(',')}], ${value.length} elements`;
}

/** Two lists; of long ones the place where they first differ. */
export function showApart(a: readonly Json[], b: readonly Json[]): readonly [string, string] {
  if (Math.max(JSON.stringify(a).length, JSON.stringify(b).length) <= 80) return [show(a), show(b)];
  const same = a.findIndex((value, i) => JSON.stringify(value) !== JSON.stringify(b[i]));
  const from = Math.max(0, same < 0 ? a.length - 2 : same - 2);
  const part = (list: readonly Json[]) => {
    const shown = list.slice(from, from + 4).map((each) => JSON.stringify(each));
    return `[${[...(from > 0 ? ['…'] : []), ...shown, ...(list.length > from + 4 ? ['…'] : [])]}]`;
  };
  return [part(a), part(b)];
}

/** `r x [1,2], append x 3`: what a transaction did. */
export function showMops(mops: readonly Json[]): string {
  return mops
    .map((mop) => {
      const [name, key, value] = mop as readonly Json[];
      return `${typeof name === 'string' ? name : show(name)} ${showKey(key)} ${show(value)}`;
    })
    .join(', ');
}

/** A key for a sentence: strings without quotes where that cannot be misread. */
export function showKey(key: Json | undefined): string {
  return typeof key === 'string' && /^[\w-]+$/.test(key) ? key : show(key);
}

/** `#0, #2 and #6`; of many the first. */
export function listed(ops: readonly number[]): string {
  const names = ops.map((op) => `#${op}`);
  if (names.length > 12) return `${names.slice(0, 11).join(', ')} and ${names.length - 11} more`;
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}
