// Some stores apply a transaction's writes at its commit, so its reads do not see them. Such a read
// is no anomaly there, but it still depends on other transactions. It is therefore checked as if it
// had come before the writes that it missed.

import { canonicalJson, type Json } from '../../src/base/json.ts';
import type { Events } from '../../src/history/events.ts';
import type { Op } from '../../src/history/types.ts';
import { hasOverlappingCalls } from './excerpt.ts';
import { sameValue } from './interner.ts';
import { type TransactionCheckOptions, type TransactionReport, undecided } from './report.ts';
import type { ModelStanding } from './standing.ts';

type MicroOp = readonly Json[];

/** How to treat a read that returns the value of its transaction's latest write. */
type Reading = 'seen' | 'missed' | 'ignored';

/** With `bufferedWrites`, moves each write after the reads of its transaction that missed it. */
export function inEffectiveOrder(history: Events, options: TransactionCheckOptions): Events {
  return options.bufferedWrites === true ? Array.from(history, (op) => reordered(op)) : history;
}

/**
 * A list that ends in its reader's append is ambiguous if another transaction appended the same
 * element. Either reading can prove the history valid, but a violation must not depend on that list.
 */
export function checkBufferedLists(
  history: Events,
  check: (history: Events) => TransactionReport,
): TransactionReport {
  const report = check(Array.from(history, (op) => reordered(op)));
  if (report.verdict !== 'invalid' && report.refuted.length === 0) return report;
  const repeated = repeatedAppends(history);
  if (repeated.size === 0) return report;
  let ambiguous: number | undefined;
  const readAs = (reading: Reading): Op[] =>
    Array.from(history, (op) =>
      reordered(op, (write) => {
        if (!repeated.has(canonicalJson(write))) return 'seen';
        ambiguous ??= op.index;
        return reading;
      }),
    );
  const missed = readAs('missed');
  if (ambiguous === undefined) return report;
  const best = report.verdict === 'invalid' ? check(missed) : report;
  if (best.verdict === 'valid' && best.refuted.length === 0) return best;
  const why =
    `operation ${ambiguous} read an element that both it and another transaction appended, so it ` +
    'may or may not have seen its buffered write; append unique elements';
  const unknown = undecided(why, report.statistics);
  const certain = hasOverlappingCalls(missed) ? unknown : check(readAs('ignored'));
  if (best.verdict === 'valid') return withRefutationsOf(certain, best, why);
  return certain.verdict === 'valid' ? unknown : certain;
}

/** A model that one reading refutes may hold under another. */
function withRefutationsOf(
  certain: TransactionReport,
  report: TransactionReport,
  why: string,
): TransactionReport {
  const { not, alsoNot, refuted, mayHold, notExamined } = certain;
  const standings = report.standings.map((one): ModelStanding => {
    if (one.standing !== 'refuted') return one;
    const other = certain.standings.find(({ model }) => model === one.model);
    return other?.standing === 'refuted' ? other : { model: one.model, standing: 'undecided', why };
  });
  return { ...report, not, alsoNot, refuted, mayHold, notExamined, standings };
}

/** The appends that several transactions have in common, as JSON. */
function repeatedAppends(history: Events): Set<string> {
  const [requested, completed, repeated] = [
    new Set<string>(),
    new Set<string>(),
    new Set<string>(),
  ];
  for (const { f, type, value } of history) {
    if (f !== 'txn' || !Array.isArray(value)) continue;
    const known = type === 'invoke' ? requested : completed;
    const appends = value.filter((mop) => Array.isArray(mop) && mop[0] === 'append');
    for (const append of new Set(appends.map((mop) => canonicalJson(mop)))) {
      (known.has(append) ? repeated : known).add(append);
    }
  }
  return repeated;
}

function reordered(op: Op, readingOf: (write: MicroOp) => Reading = () => 'seen'): Op {
  const { f, type, value } = op;
  if (f !== 'txn' || type === 'invoke') return op;
  if (!Array.isArray(value) || !value.every(Array.isArray)) return op;
  let mops: MicroOp[] = [];
  /** Writes that no read has returned yet. */
  let buffered: MicroOp[] = [];
  for (const mop of value as readonly MicroOp[]) {
    mops.push(mop);
    if (mop[0] !== 'r') {
      buffered.push(mop);
      continue;
    }
    const writes = buffered.filter((write) => sameValue(write[1], mop[1]));
    const isOther = (other: MicroOp): boolean => !writes.includes(other);
    if (writes.length === 0) continue;
    const reading = returns(mop, writes.at(-1)!) ? readingOf(writes.at(-1)!) : 'missed';
    if (reading === 'ignored') mops.pop();
    else if (reading === 'seen') buffered = buffered.filter(isOther);
    else mops = [...mops.filter(isOther), ...writes];
  }
  return { ...op, value: mops };
}

function returns([, , read]: MicroOp, [name, , written]: MicroOp): boolean {
  return sameValue(name === 'append' && Array.isArray(read) ? read.at(-1) : read, written);
}
