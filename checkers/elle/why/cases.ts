// Why a few transactions contradict each other: by distinguishing cases, each of which ends in a
// cycle that the model forbids. What is distinguished is who of two wrote first, or whom a read saw
// where several wrote that value.
//
//   If #0 wrote before #2, … So #2 wrote before #0, and …

import { isOver, type Pulse } from '../limit.ts';
import type { Condition } from '../model-table.ts';
import type { OrderNeeded } from '../models.ts';
import type { Facts, Read } from './facts.ts';
import { type Effort, forbiddenCycle } from './forbidden.ts';
import { type Assumptions, NOTHING_ASSUMED, Situation, type Step } from './steps.ts';

export type Case =
  | { readonly first: number; readonly second: number }
  | { readonly read: Read; readonly source: number };

export type Proof =
  | { readonly cycle: readonly Step[]; readonly situation: Situation }
  /** In every case there is a contradiction. */
  | { readonly cases: readonly { readonly assumed: Case; readonly proof: Proof }[] };

export interface Definition {
  readonly condition: Condition;
  readonly order: OrderNeeded;
}

/** More cases than this nobody follows. */
const CASES_MAX = 8;
const DEPTH_MAX = 4;
/** How many situations are looked at, and how many steps in all of them: a moment's work. */
const SITUATIONS_MAX = 1_500;
const STEPS_MAX = 5_000_000;
/** Of more transactions nobody follows who comes before whom. */
const TRANSACTIONS_MAX = 100;

/** The proof with the fewest cases; undefined where none is short enough. */
export function proofOf(
  facts: Facts,
  definition: Definition,
  pulse: Pulse = () => undefined,
): Proof | undefined {
  // Every write counts there, also those that their own transaction overwrites.
  if (definition.condition === 'read-uncommitted') return undefined;
  if (facts.accounts.length > TRANSACTIONS_MAX) return undefined;
  const search = new Search(facts, definition, pulse);
  for (let depth = 0; depth <= DEPTH_MAX; depth += 1) {
    const proof = search.prove(NOTHING_ASSUMED, depth, CASES_MAX);
    if (proof !== undefined) return proof;
  }
  return undefined;
}

/** How many contradictions it takes. */
function sizeOf(proof: Proof): number {
  return 'cycle' in proof ? 1 : proof.cases.reduce((sum, { proof: one }) => sum + sizeOf(one), 0);
}

class Search {
  readonly #facts: Facts;
  readonly #definition: Definition;
  readonly #effort: Effort = { left: STEPS_MAX };
  readonly #pulse: Pulse;
  #situations = 0;

  constructor(facts: Facts, definition: Definition, pulse: Pulse) {
    this.#pulse = pulse;
    this.#facts = facts;
    this.#definition = definition;
  }

  prove(assumptions: Assumptions, depth: number, sizeMax: number): Proof | undefined {
    this.#situations += 1;
    if (sizeMax < 1 || this.#situations > SITUATIONS_MAX || this.#effort.left <= 0)
      return undefined;
    const { condition, order } = this.#definition;
    const situation = new Situation(this.#facts, order, assumptions);
    const before = this.#effort.left;
    const cycle = forbiddenCycle(situation, condition, this.#effort);
    if (cycle !== undefined) return { cycle, situation };
    if (isOver(this.#pulse, situation.steps.length + before - this.#effort.left))
      this.#effort.left = 0;
    if (depth === 0) return undefined;
    let best: Proof | undefined;
    for (const choice of choicesOf(situation)) {
      const proof = this.#refuteAll(assumptions, choice, depth - 1, sizeMax);
      if (proof === undefined) continue;
      best = proof;
      sizeMax = sizeOf(proof) - 1;
    }
    return best;
  }

  #refuteAll(
    assumptions: Assumptions,
    choice: readonly Case[],
    depth: number,
    sizeMax: number,
  ): Proof | undefined {
    const cases: { assumed: Case; proof: Proof }[] = [];
    let left = sizeMax;
    for (const assumed of choice) {
      const proof = this.prove(assuming(assumptions, assumed), depth, left);
      if (proof === undefined) return undefined;
      cases.push({ assumed, proof });
      left -= sizeOf(proof);
    }
    // The plain cases first: what is left then is the last one.
    return { cases: cases.sort((a, b) => sizeOf(a.proof) - sizeOf(b.proof)) };
  }
}

function assuming({ orders, sources }: Assumptions, assumed: Case): Assumptions {
  return 'read' in assumed
    ? { orders, sources: new Map([...sources, [assumed.read, assumed.source]]) }
    : { orders: [...orders, [assumed.first, assumed.second]], sources };
}

/** What is open: each as all the cases that there are. */
function choicesOf(situation: Situation): readonly (readonly Case[])[] {
  const { facts, happened } = situation;
  const txns = [...happened.keys()].filter((txn) => happened[txn]);
  const orders = txns.flatMap((first) =>
    txns
      .filter(
        (second) =>
          first < second &&
          situation.sharesKey(first, second) &&
          situation.orderOf(first, second) === undefined &&
          situation.orderOf(second, first) === undefined,
      )
      .map((second) => [
        { first, second },
        { first: second, second: first },
      ]),
  );
  const sources = facts.reads
    .filter((read) => happened[read.txn] && read.sources.length > 1)
    .filter((read) => situation.sourceOf(read) === undefined)
    .map((read) => read.sources.map((source) => ({ read, source })));
  return [...orders, ...sources];
}
