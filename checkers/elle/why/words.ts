// A proof in words, a line for each step of the thought.

import type { Json } from '../../../src/base/json.ts';
import { show, showKey } from '../findings.ts';
import type { Case, Proof } from './cases.ts';
import { type Facts, INITIAL, type Read } from './facts.ts';
import type { Reasons, Step } from './steps.ts';

export function proofInWords(proof: Proof, facts: Facts): readonly string[] {
  return new Words(facts).proof(proof);
}

class Words {
  readonly #facts: Facts;

  constructor(facts: Facts) {
    this.#facts = facts;
  }

  proof(proof: Proof): readonly string[] {
    if ('cycle' in proof) return this.#cycle(proof.cycle);
    return proof.cases.flatMap(({ assumed, proof: one }) => {
      const condition = this.#case(assumed);
      if ('cycle' in one) {
        const [first, ...rest] = this.#cycle(one.cycle);
        return rest.length === 0
          ? [`If ${condition}, ${first}`]
          : [`If ${condition}:`, ...[first!, ...rest].map((line) => `  ${line}`)];
      }
      return [`If ${condition}:`, ...this.proof(one).map((line) => `  ${line}`)];
    });
  }

  #case(assumed: Case): string {
    if (!('read' in assumed)) {
      return `${this.#name(assumed.first)} wrote before ${this.#name(assumed.second)}`;
    }
    const { read, source } = assumed;
    const from = source === INITIAL ? 'the initial state' : `the write of ${this.#name(source)}`;
    return `${this.#name(read.txn)} read ${show(read.value)} in ${keyed(read.key)} from ${from}`;
  }

  /** Where only one transaction missed something, what it should have seen. */
  #cycle(cycle: readonly Step[]): readonly string[] {
    const missed = cycle.findIndex(({ relation }) => relation === 'rw');
    const isOnly = cycle.filter(({ relation }) => relation === 'rw').length === 1;
    if (isOnly) return [this.#missed([...cycle.slice(missed), ...cycle.slice(0, missed)])];
    return cycle.map((step, i) => {
      const but = i > 0 && i === cycle.length - 1 ? 'But ' : '';
      const [from, to] = [this.#name(step.from), this.#name(step.to)];
      return `${but}${from} comes before ${to}, because ${this.#reason(step)}.`;
    });
  }

  #missed([miss, ...way]: readonly Step[]): string {
    if (miss?.relation !== 'rw') throw new Error('the first step of a cycle misses nothing');
    const { read, to, reasons } = miss;
    const reader = this.#name(read.txn);
    const { value } = this.#facts.accounts[to]!.writes.get(read.key)!;
    const others = this.#facts.accounts.filter(
      ({ writes }, txn) => ![to, read.txn, ...read.sources].includes(txn) && writes.has(read.key),
    );
    const should = this.#facts.isList
      ? `${reader} should have seen the ${show(value)} that ${this.#name(to)} appended to ` +
        `${keyed(read.key)}, but read ${show(read.value)}`
      : `${reader} should have read ${show(value)}${others.length > 0 ? ' or a later value' : ''} ` +
        `in ${keyed(read.key)}, not ${show(read.value)}`;
    const older = this.#aside(reasons);
    // What was just assumed is not said again.
    const because = way.filter((step) => !isAssumed(step)).map((step) => this.#reason(step));
    return (
      `${should}${older === '' ? '' : `, which is older${older}`}` +
      `${because.length === 0 ? '' : `: ${because.join(', and ')}`}.`
    );
  }

  /** Why the earlier transaction of a step comes first, as a sentence that can follow "because". */
  #reason(step: Step): string {
    const [from, to] = [this.#name(step.from), this.#name(step.to)];
    switch (step.relation) {
      case 'time': {
        const process = this.#facts.accounts[step.from]!.process;
        return process === this.#facts.accounts[step.to]!.process
          ? `process ${process} did ${from} before ${to}`
          : `${from} had returned when ${to} began`;
      }
      case 'wr':
        return this.#facts.isList
          ? `${to} saw the ${this.#lastOf(step.read)} that ${from} appended to ${keyed(step.read.key)}`
          : `${to} read ${show(step.read.value)} in ${keyed(step.read.key)}, which ${from} wrote`;
      case 'ww':
        return `${from} wrote ${keyed(step.key)} before ${to}${this.#aside(step.reasons)}`;
      case 'rw': {
        const { value } = this.#facts.accounts[step.to]!.writes.get(step.read.key)!;
        const read = `${from} read ${show(step.read.value)} in ${keyed(step.read.key)}`;
        const missed = this.#facts.isList
          ? `without the ${show(value)} that ${to} appended`
          : `which ${to} overwrote with ${show(value)}`;
        return `${read}, ${missed}${this.#aside(step.reasons)}`;
      }
    }
  }

  /** How it is known that one wrote before another, in brackets. */
  #aside(reasons: Reasons): string {
    if (reasons.length === 0) return '';
    const told = reasons.flatMap((reason) => {
      if (reason.relation === 'seen') return [`${this.#name(reason.reader)} shows the order`];
      return isAssumed(reason) ? [] : [this.#reason(reason)];
    });
    return told.length === 0 ? '' : ` (${told.join(', and ')})`;
  }

  #lastOf({ value }: Read): string {
    return show((value as readonly Json[]).at(-1));
  }

  #name(txn: number): string {
    return `#${this.#facts.accounts[txn]!.op}`;
  }
}

/** That somebody wrote first, without any reason but the case that is looked at. */
function isAssumed(step: Step): boolean {
  return step.relation === 'ww' && step.reasons.length === 0;
}

function keyed(key: string): string {
  return `key ${showKey(JSON.parse(key) as Json)}`;
}
