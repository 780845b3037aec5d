// Satisfies clauses over choices of two: conflict-driven clause learning with two watched literals
// (Marques-Silva and Sakallah 1996; Moskewicz et al. 2001). Clauses may be added between searches.
// Each learned clause remembers what it was derived from, so that a contradiction can be traced to
// the clauses that were given.
//
// A literal is twice the number of its variable, plus one where the variable must be false.

import type { Pulse } from '../limit.ts';

const OPEN = -1;

interface Clause {
  readonly literals: number[];
  /** The clauses that a learned one follows from; undefined for a given one. */
  readonly parents: readonly Clause[] | undefined;
  /** What the clause was given for. */
  readonly origin: number;
}

/** Conflicts between two searches from the start. */
const RESTART = 128;

export class Clauses {
  /** Per variable: 1, 0 or OPEN. */
  readonly #value: number[] = [];
  readonly #phase: number[] = [];
  readonly #level: number[] = [];
  readonly #reason: (Clause | undefined)[] = [];
  readonly #activity: number[] = [];
  readonly #watches: Clause[][] = [];
  readonly #trail: number[] = [];
  readonly #levelStart: number[] = [];
  #order: number[] = [];
  #propagated = 0;
  #bump = 1;
  #contradiction: Clause | undefined;

  get variableCount(): number {
    return this.#value.length;
  }

  /** A new choice; it is taken for `phase` as long as nothing speaks against that. */
  variable(phase: boolean): number {
    this.#phase.push(phase ? 1 : 0);
    this.#level.push(0);
    this.#reason.push(undefined);
    this.#activity.push(0);
    this.#watches.push([], []);
    return this.#value.push(OPEN) - 1;
  }

  isTrue(variable: number): boolean {
    return this.#phase[variable] === 1;
  }

  /** One of the literals must hold. `origin` is given back by `contradiction`. */
  add(literals: readonly number[], origin: number): void {
    this.#backTo(0);
    this.#install({ literals: [...new Set(literals)], parents: undefined, origin });
  }

  /** The origins of given clauses that cannot all hold; after `solve` has said so. */
  contradiction(): readonly number[] {
    const origins = new Set<number>();
    const seen = new Set<Clause>();
    const open: Clause[] = this.#contradiction === undefined ? [] : [this.#contradiction];
    for (let clause = open.pop(); clause !== undefined; clause = open.pop()) {
      if (seen.has(clause)) continue;
      seen.add(clause);
      if (clause.parents === undefined) origins.add(clause.origin);
      else open.push(...clause.parents);
      for (const literal of clause.literals) {
        const reason = this.#reason[literal >> 1];
        if (this.#level[literal >> 1] === 0 && reason !== undefined) open.push(reason);
      }
    }
    return [...origins].sort((a, b) => a - b);
  }

  /** Whether all clauses can hold; `isTrue` then says how. `pulse` may throw to stop. */
  solve(pulse: Pulse): boolean {
    let conflicts = 0;
    this.#backTo(0);
    this.#sortVariables();
    let next = 0;
    while (this.#contradiction === undefined) {
      const conflict = this.#propagate();
      if (conflict !== undefined) {
        if (this.#levelStart.length === 0) {
          this.#contradiction = conflict;
          break;
        }
        this.#learn(conflict);
        next = 0;
        conflicts += 1;
        pulse(this.#trail.length);
        if (conflicts % RESTART === 0) {
          pulse();
          this.#backTo(0);
          this.#sortVariables();
        }
        continue;
      }
      while (next < this.#order.length && this.#value[this.#order[next]!] !== OPEN) next += 1;
      const variable = this.#order[next];
      if (variable === undefined) return true;
      this.#levelStart.push(this.#trail.length);
      this.#assign(2 * variable + 1 - this.#phase[variable]!, undefined);
    }
    return false;
  }

  #sortVariables(): void {
    this.#order = [...this.#value.keys()].sort(
      (a, b) => this.#activity[b]! - this.#activity[a]! || a - b,
    );
  }

  /** 1 if the literal holds, 0 if it does not, OPEN if that is open. */
  #valueOf(literal: number): number {
    const value = this.#value[literal >> 1]!;
    return value === OPEN ? OPEN : value ^ (literal & 1);
  }

  #assign(literal: number, reason: Clause | undefined): void {
    const variable = literal >> 1;
    this.#value[variable] = 1 - (literal & 1);
    this.#phase[variable] = 1 - (literal & 1);
    this.#level[variable] = this.#levelStart.length;
    this.#reason[variable] = reason;
    this.#trail.push(literal);
  }

  #backTo(level: number): void {
    if (this.#levelStart.length <= level) return;
    const length = this.#levelStart[level]!;
    for (let i = length; i < this.#trail.length; i += 1) this.#value[this.#trail[i]! >> 1] = OPEN;
    this.#trail.length = length;
    this.#levelStart.length = level;
    this.#propagated = Math.min(this.#propagated, length);
  }

  /** Watches a clause, and draws the conclusion where only one of its literals is left. */
  #install(clause: Clause): void {
    const { literals } = clause;
    const rank = (literal: number) =>
      this.#valueOf(literal) === 0 ? this.#level[literal >> 1]! : 0x7fffffff;
    literals.sort((a, b) => rank(b) - rank(a));
    if (literals.length === 0 || this.#valueOf(literals[0]!) === 0) {
      this.#contradiction ??= clause;
      return;
    }
    if (literals.length > 1) {
      this.#watches[literals[0]!]!.push(clause);
      this.#watches[literals[1]!]!.push(clause);
      if (this.#valueOf(literals[1]!) !== 0) return;
    }
    if (this.#valueOf(literals[0]!) === OPEN) this.#assign(literals[0]!, clause);
  }

  /** Draws all conclusions; returns a clause that cannot hold any more, if there is one. */
  #propagate(): Clause | undefined {
    for (; this.#propagated < this.#trail.length; this.#propagated += 1) {
      const wrong = this.#trail[this.#propagated]! ^ 1;
      const watching = this.#watches[wrong]!;
      let kept = 0;
      for (let i = 0; i < watching.length; i += 1) {
        const clause = watching[i]!;
        const { literals } = clause;
        if (literals[0] === wrong) [literals[0], literals[1]] = [literals[1]!, wrong];
        const first = literals[0]!;
        const other = this.#valueOf(first) === 1 ? -1 : this.#placeToWatch(literals);
        if (other > 0) {
          [literals[1], literals[other]] = [literals[other]!, wrong];
          this.#watches[literals[1]!]!.push(clause);
          continue;
        }
        watching[kept] = clause;
        kept += 1;
        if (other < 0) continue;
        if (this.#valueOf(first) === 0) {
          watching.splice(kept, i + 1 - kept);
          return clause;
        }
        this.#assign(first, clause);
      }
      watching.length = kept;
    }
    return undefined;
  }

  /** The place of a literal beyond the watched ones that may still hold, or 0. */
  #placeToWatch(literals: readonly number[]): number {
    for (let i = 2; i < literals.length; i += 1) if (this.#valueOf(literals[i]!) !== 0) return i;
    return 0;
  }

  /** Learns why a conflict came about (its first unique implication point) and steps back. */
  #learn(conflict: Clause): void {
    const level = this.#levelStart.length;
    const seen = new Set<number>();
    const parents: Clause[] = [];
    const rest: number[] = [];
    let open = 0;
    let place = this.#trail.length;
    let clause: Clause = conflict;
    let uip = 0;
    do {
      parents.push(clause);
      for (const literal of clause.literals) {
        const variable = literal >> 1;
        if (seen.has(variable) || this.#valueOf(literal) !== 0) continue;
        seen.add(variable);
        this.#activity[variable]! += this.#bump;
        if (this.#level[variable] === level) open += 1;
        else if (this.#level[variable]! > 0) rest.push(literal);
        else parents.push(this.#reason[variable]!);
      }
      do {
        place -= 1;
      } while (!seen.has(this.#trail[place]! >> 1));
      uip = this.#trail[place]!;
      open -= 1;
      if (open > 0) clause = this.#reason[uip >> 1]!;
    } while (open > 0);
    this.#bump *= 1.05;
    if (this.#bump > 1e100) this.#rescale();
    this.#backTo(rest.reduce((most, literal) => Math.max(most, this.#level[literal >> 1]!), 0));
    this.#install({ literals: [uip ^ 1, ...rest], parents, origin: -1 });
  }

  #rescale(): void {
    for (let i = 0; i < this.#activity.length; i += 1) this.#activity[i]! *= 1e-100;
    this.#bump *= 1e-100;
  }
}
