// A transfer may only be refused where the account does not hold the amount. Whether it did is told
// by the latest read before it, and by the transfers since:
//
//   read {a: 10} ── transfer 3 from a → ok ── transfer 5 from a → refused: wrong, 7 were left
//
// What may have been taken away counts, however late; what was put in counts once it was answered.

import type { Json, JsonObject } from '../src/base/json.ts';
import { firstPosition } from '../src/history/recorded-history.ts';
import { isRefusal } from '../src/history/refusal.ts';
import type { History, Op } from '../src/history/types.ts';
import type { Anomaly } from './checker.ts';

interface Span {
  readonly from: number;
  /** Infinity where nobody knows when it happened, if it did. */
  readonly until: number;
  readonly completion: Op | null;
  readonly value: JsonObject;
}

/** Transfers that were refused though the account certainly held the amount. */
export function wronglyRefused(history: History): readonly Anomaly[] {
  const transfers = spansOf(history, 'transfer');
  const reads = spansOf(history, 'read').filter(({ completion }) => completion?.type === 'ok');
  const moved = overlapIndex(transfers.filter(({ completion }) => completion?.type !== 'fail'));
  return transfers.flatMap((refused): Anomaly[] => {
    const { completion, value } = refused;
    const { from: account, amount, opening } = value;
    if (completion === null || !isRefusal(completion.type, completion.error)) return [];
    if (typeof opening !== 'number' || typeof amount !== 'number') return [];
    const least = leastBalance(String(account), opening, refused, { reads, moved });
    if (least < amount) return [];
    return [
      {
        kind: 'refused-though-covered',
        summary: `a transfer of ${amount} from ${String(account)} was refused, although the account held at least ${least}.`,
        ops: [completion.index],
      },
    ];
  });
}

/** What an account held at least, all the time that a transfer from it took. */
function leastBalance(
  account: string,
  opening: number,
  refused: Span,
  { reads, moved }: { readonly reads: readonly Span[]; readonly moved: Overlapping },
): number {
  const seenBy = ({ completion }: Span): Json | undefined => fields(completion?.value)[account];
  let at = endedBefore(reads, refused.from) - 1;
  while (at >= 0 && typeof seenBy(reads[at] as Span) !== 'number') at--;
  const read = reads[at];
  let least = read === undefined ? opening : Number(seenBy(read));
  // Before the first read everything that was moved counts.
  const { from: readFrom, until: readUntil } = read ?? { from: -1, until: -1 };
  for (const { from, until, value } of moved(readFrom, refused.until)) {
    const amount = Number(value['amount']);
    if (value['from'] === account && until >= readFrom && from <= refused.until) least -= amount;
    if (value['to'] === account && from > readUntil && until < refused.from) least += amount;
  }
  return least;
}

/** Returns at least the spans that overlap an interval, and few others. */
type Overlapping = (from: number, until: number) => readonly Span[];

function overlapIndex(spans: readonly Span[]): Overlapping {
  const ended = spans.slice(0, endedBefore(spans, Infinity));
  const open = spans.slice(ended.length);
  /** The earliest start of this span and all later ones. */
  const starts = ended.map(({ from }) => from);
  for (let at = starts.length - 2; at >= 0; at--)
    starts[at] = Math.min(starts[at]!, starts[at + 1]!);
  return (from, until) => {
    const first = endedBefore(ended, from);
    let end = first;
    while ((starts[end] ?? Infinity) <= until) end++;
    return ended.slice(first, end).concat(open);
  };
}

/** How many of the spans, which are ordered by their ends, ended before `time`. */
function endedBefore(spans: readonly Span[], time: number): number {
  return firstPosition(spans.length, (at) => (spans[at] as Span).until >= time);
}

/** By when they ended; those that did not come last. */
function spansOf(history: History, f: string): readonly Span[] {
  const open = new Map<Op['process'], Op>();
  const spans: Span[] = [];
  const add = ({ time: from, value }: Op, until: number, completion: Op | null): void => {
    spans.push({ from, until, completion, value: fields(value) });
  };
  for (const op of history) {
    if (op.f !== f) continue;
    const invoke = open.get(op.process);
    if (op.type === 'invoke') open.set(op.process, op);
    else if (op.type !== 'info' && invoke !== undefined) {
      open.delete(op.process);
      add(invoke, op.time, op);
    }
  }
  for (const invoke of open.values()) add(invoke, Number.POSITIVE_INFINITY, null);
  return spans.sort((a, b) => a.until - b.until || 0);
}

function fields(value: Json | undefined): JsonObject {
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
  return isObject ? (value as JsonObject) : {};
}
