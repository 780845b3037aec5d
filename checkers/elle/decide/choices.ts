// What is open in a problem, as choices of two: which of two writers of a key came first, and which
// write a read saw where several wrote that value. A choice gets a variable when something first
// depends on it; until then the guess of the moment stands. What cannot be all at once becomes a
// clause.

import type { Pulse } from '../limit.ts';
import { Clauses } from './clauses.ts';
import { INITIAL, type Problem } from './problem.ts';

/** Something that cannot be: the choices it rests on, and the transactions it speaks of. */
export interface Violation {
  readonly literals: readonly number[];
  readonly txns: readonly number[];
}

export class Choices {
  readonly #problem: Problem;
  readonly #clauses = new Clauses();
  readonly #violations: Violation[] = [];
  /** Variable by pair of transactions; true if the one with the smaller number comes first. */
  readonly #orders = new Map<number, number>();
  /** The pairs behind the variables of `#orders`. */
  readonly #pairs: { readonly variable: number; readonly low: number; readonly high: number }[] =
    [];
  /** By read: the first of its variables, one for each write that it may have seen. */
  readonly #reads = new Map<number, number>();
  /** Per read: the place in `seen` of the write that it is taken to have seen. */
  readonly chosen: Int32Array;

  constructor(problem: Problem) {
    this.#problem = problem;
    this.chosen = guessWriters(problem);
  }

  /** How many choices were looked at. */
  get openCount(): number {
    return this.#pairs.length + this.#reads.size;
  }

  /** The write that a read is taken to have seen, or INITIAL. */
  writeOf(read: number): number {
    return this.#problem.seen[this.chosen[read]!]!;
  }

  /** The orders that the clauses ask for: calls `add` with the first and the second transaction. */
  forOrders(add: (first: number, second: number) => void): void {
    for (const { variable, low, high } of this.#pairs) {
      if (this.#clauses.isTrue(variable)) add(low, high);
      else add(high, low);
    }
  }

  /** The literal that says that one transaction comes before another, as it does now. */
  before(first: number, second: number): number {
    const [low, high] = first < second ? [first, second] : [second, first];
    const pair = low * this.#problem.count + high;
    let variable = this.#orders.get(pair);
    if (variable === undefined) {
      variable = this.#clauses.variable(first < second);
      this.#orders.set(pair, variable);
      this.#pairs.push({ variable, low, high });
    }
    return 2 * variable + (first < second ? 0 : 1);
  }

  /** The literal that says that a read saw what it now sees; undefined if nothing else can be. */
  saw(read: number): number | undefined {
    const start = this.#problem.seenStart[read]!;
    const count = this.#problem.seenStart[read + 1]! - start;
    if (count === 1) return undefined;
    let first = this.#reads.get(read);
    if (first === undefined) {
      const now = this.chosen[read]! - start;
      const variables = Array.from({ length: count }, (_, i) => this.#clauses.variable(i === now));
      first = variables[0]!;
      this.#reads.set(read, first);
      const txns = [this.#problem.readTxn[read]!];
      this.#add({ literals: variables.map((variable) => 2 * variable), txns });
    }
    return 2 * (first + this.chosen[read]! - start);
  }

  /** The literals of a violation do not all hold. */
  forbid({ literals, txns }: Violation): void {
    this.#add({ literals: literals.map((literal) => literal ^ 1), txns });
  }

  /** Whether there are choices that nothing known forbids; if so, they are taken. */
  choose(pulse: Pulse): boolean {
    if (!this.#clauses.solve(pulse)) return false;
    const { seenStart } = this.#problem;
    for (const [read, first] of this.#reads) {
      const start = seenStart[read]!;
      const isTrue = (place: number) => this.#clauses.isTrue(first + place - start);
      if (isTrue(this.chosen[read]!)) continue;
      let place = start;
      while (!isTrue(place)) place += 1;
      this.chosen[read] = place;
    }
    return true;
  }

  /** After `choose` has failed: the transactions that contradict each other. */
  contradicting(): readonly number[] {
    const txns = this.#clauses.contradiction().flatMap((origin) => this.#violations[origin]!.txns);
    return [...new Set(txns)].sort((a, b) => a - b);
  }

  #add(violation: Violation): void {
    this.#clauses.add(violation.literals, this.#violations.length);
    this.#violations.push(violation);
  }
}

/** Of several writes of a value, the last one that was complete before the reader was. */
function guessWriters(problem: Problem): Int32Array {
  const { seenStart, seen, readTxn, writeTxn } = problem;
  const chosen = seenStart.slice(0, -1);
  for (let read = 0; read < chosen.length; read += 1) {
    const txnAt = (place: number) => (seen[place] === INITIAL ? -1 : writeTxn[seen[place]!]!);
    for (let place = seenStart[read]! + 1; place < seenStart[read + 1]!; place += 1) {
      const [now, best] = [txnAt(place), txnAt(chosen[read]!)];
      const isBefore = now < readTxn[read]!;
      if (isBefore === best < readTxn[read]! ? isBefore === now > best : isBefore) {
        chosen[read] = place;
      }
    }
  }
  return chosen;
}
