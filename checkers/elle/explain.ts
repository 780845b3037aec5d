// Cycles in words. Counterpart: elle.explanation.
//
//   #0 (process 0): r x [], append y 1
//   #1 (process 1): r y [], append x 1
//   #0 comes before #1, because #0 did not see #1's append of 1 to key x: it read [].
//   But #1 comes before #0, because #1 did not see #0's append of 1 to key y: it read [].

import type { Json } from '../../src/base/json.ts';
import { count } from '../../src/base/text.ts';
import type { Cycle, Ring } from './cycles.ts';
import { PROCESS, REALTIME, RW, WR, WW } from './edge-list.ts';
import { type Finding, showMops } from './findings.ts';
import { opIndex, recordedMops, type TransactionTable } from './transactions.ts';
import type { VersionSpan } from './try-cycle.ts';

/** Why one transaction precedes another, in words that follow "because". */
export interface EdgeReason {
  readonly text: string;
  readonly key?: Json;
  /** What the earlier transaction wrote or saw. */
  readonly value?: Json;
  /** What the later transaction wrote or saw. */
  readonly nextValue?: Json;
  /** The transaction whose read shows it, where it is neither of the two. */
  readonly witness?: number;
}

/** Explains a ww, wr or rw edge; `first` and `second` are what to call the two transactions. */
export type ExplainEdge = (
  edge: {
    readonly from: number;
    readonly to: number;
    readonly relation: number;
    readonly span: VersionSpan | undefined;
  },
  first: string,
  second: string,
) => EdgeReason;

const RELATION_NAMES: ReadonlyMap<number, string> = new Map([
  [WW, 'ww'],
  [WR, 'wr'],
  [RW, 'rw'],
  [PROCESS, 'process'],
  [REALTIME, 'realtime'],
]);

/**
 * A cycle longer than this is explained edge by edge only in `details`, not in the explanation's
 * lines.
 */
const LINES_MAX = 2_000;

/** The whole finding for a cycle: a sentence, the operations, and the explanation edge by edge. */
export function explainCycle(table: TransactionTable, cycle: Cycle, explain: ExplainEdge): Finding {
  const { witnesses, ...own } = explainRing(table, cycle, explain);
  const { componentSize } = cycle;
  const summary = `${inWords(own.cycle)}.`;
  if (cycle.neighbours === undefined) {
    return { summary, ops: [...own.cycle, ...witnesses], details: { ...own, componentSize } };
  }
  const { witnesses: _also, ...neighbours } = explainRing(table, cycle.neighbours, explain);
  return {
    summary:
      `${summary} Using only edges between transactions adjacent in time, the shortest cycle has ` +
      `${neighbours.cycle.length} transactions: ${arrows(neighbours.cycle)}.`,
    ops: [...own.cycle, ...witnesses],
    details: { ...own, componentSize, neighbours },
  };
}

/** What the transactions of a cycle have in common. */
function inWords(cycle: readonly number[]): string {
  if (cycle.length === 2) {
    return `#${cycle[0]} and #${cycle[1]} would each have to come before the other`;
  }
  return `${cycle.length} transactions form a dependency cycle: ${arrows(cycle)}`;
}

function explainRing(table: TransactionTable, ring: Ring, explain: ExplainEdge) {
  const { txns, relations } = ring;
  const cycle = txns.map((txn) => opIndex(table, txn));
  const witnesses: number[] = [];
  const steps = txns.map((from, i) => {
    const next = (i + 1) % txns.length;
    const to = txns[next]!;
    const relation = relations[i]!;
    const names = [`#${cycle[i]}`, `#${cycle[next]}`] as const;
    const { witness, ...reason } =
      relation === PROCESS || relation === REALTIME
        ? explainTime(table, from, relation, ...names)
        : explain({ from, to, relation, span: ring.spans[i] }, ...names);
    if (witness !== undefined) witnesses.push(opIndex(table, witness));
    return {
      from: cycle[i]!,
      to: cycle[next]!,
      relation: RELATION_NAMES.get(relation)!,
      ...reason,
    };
  });
  return { cycle, steps, explanation: lines(table, ring, steps), witnesses };
}

/** `#3 → #5 → #3`; of a long cycle the beginning and the end. */
function arrows(ops: readonly number[]): string {
  const names = ops.map((op) => `#${op}`);
  const shown = names.length > 24 ? [...names.slice(0, 7), '…', names.at(-1)] : names;
  return `${shown.join(' → ')} → ${names[0]}`;
}

function explainTime(
  table: TransactionTable,
  from: number,
  relation: number,
  first: string,
  second: string,
): EdgeReason {
  if (relation === PROCESS) {
    return { text: `process ${table.process[from]} did ${first} before ${second}` };
  }
  return { text: `${first} had returned when ${second} began` };
}

/** First a line for each transaction, then one for each edge. */
function lines(
  table: TransactionTable,
  { txns }: Ring,
  steps: readonly { readonly from: number; readonly to: number; readonly text: string }[],
): string[] {
  const result = txns.slice(0, LINES_MAX).map((txn) => {
    const who = `#${opIndex(table, txn)} (process ${table.process[txn]})`;
    return `${who}: ${showMops(recordedMops(table, txn))}`;
  });
  steps.slice(0, LINES_MAX).forEach(({ from, to, text }, i) => {
    const but = i > 0 && i === txns.length - 1 ? 'But ' : '';
    result.push(`${but}#${from} comes before #${to}, because ${text}.`);
  });
  if (txns.length > LINES_MAX) result.push(`… and ${count(txns.length - LINES_MAX, 'more step')}.`);
  return result;
}
