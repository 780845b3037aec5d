// Decides whether reads alone prove a lost write. Stale reads can explain any old value, unless the
// key never recovers on any node.

import { OUTCOME_OK } from '../../../src/history/columns.ts';
import { groupBy } from '../../group-by.ts';
import type { Evidence } from './evidence.ts';
import type { KeyHistory } from './key-history.ts';
import { fitOf, lastsToEnd, type Repair, staleReadsOf } from './repair.ts';
import { isFailed, isOk, type Step } from './steps.ts';

/**
 * The old reads in a row that rule out chance where reads are known to be stale. If half of all reads
 * are, one key in a million has such a streak.
 */
export const LOSS_READS_MIN = 20;

/** The keys whose last reads returned only old values, on every node that still served any key. */
export function keysWithLoss(
  repairs: readonly Repair[],
  evidence: Evidence,
): ReadonlySet<KeyHistory> {
  const byKey = groupBy(repairs.filter(lastsToEnd), ({ history }) => history);
  const [first] = byKey.keys();
  if (first === undefined) return new Set();
  const lastServed = lastServedBy(first, evidence);
  const hasStaleReads = repairs.some(
    (repair) => repair.fits.length === 1 && staleReadsOf(repair).length > 0,
  );
  if (hasStaleReads && !showsLastWrites(first)) return new Set();
  const isProven = (last: readonly Repair[]): boolean => {
    const stale = new Set(last.flatMap(staleReadsOf));
    return last.some((repair) => {
      const { failure, before, after } = repair;
      const reads = [...before, ...after].filter(({ isRead, end }) => isRead && end >= failure.end);
      const isOld = (step: Step): boolean => stale.has(step) || step.sees === failure.sees;
      const readers = new Set(reads.map((step) => evidence.serverOf(step)));
      if (!stale.has(failure) || !reads.every(isOld)) return false;
      const lost = fitOf(repair, 'lost-write')?.subjects ?? [];
      if (reads.some(({ sees }) => sees !== failure.sees && lost.some(({ sets }) => sets === sees)))
        return false;
      if ([...lastServed].some(([node, time]) => time >= failure.end && !readers.has(node)))
        return false;
      const isComplete = [...before, ...after].every(
        (step) => !isOk(step) || readers.has(evidence.serverOf(step)),
      );
      // A node that served this key may be gone. Clients without node names may share one node.
      if (reads.length >= LOSS_READS_MIN) return isComplete || readers.size > 1;
      const hasNames = evidence.nodeOf(failure) !== undefined;
      return isComplete && hasNames && readers.size > 1 && !hasStaleReads;
    });
  };
  return new Set([...byKey].flatMap(([history, last]) => (isProven(last) ? history : [])));
}

/** When each node began its last successful operation, on any key. */
function lastServedBy({ semantics }: KeyHistory, evidence: Evidence): Map<string | number, number> {
  const times = new Map<string | number, number>();
  for (let row = 0; row < semantics.columns.size; row++) {
    if (semantics.columns.outcome[row] !== OUTCOME_OK) continue;
    const step = semantics.stepAt(row);
    times.set(evidence.serverOf(step), step.call);
  }
  return times;
}

/** Whether a read returned the only write of a key. Reads that always lag by a write never do. */
function showsLastWrites({ semantics }: KeyHistory): boolean {
  const { key, size } = semantics.columns;
  const writes = new Map<number | undefined, number>();
  const seen = new Set<number | undefined>();
  for (let row = 0; row < size; row++) {
    const step = semantics.stepAt(row);
    if (!step.isRead && !isFailed(step)) writes.set(key[row], (writes.get(key[row]) ?? 0) + 1);
    if (step.isRead && isOk(step) && step.sees !== semantics.initial) seen.add(key[row]);
  }
  return [...seen].some((each) => writes.get(each) === 1);
}
