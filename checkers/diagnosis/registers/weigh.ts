// Chooses among the hypotheses that fit an anomaly. Stale reads can explain any old value, so they are
// unlikely where one assumption about a write replaces many about reads. A loss also needs a proof.

import { groupBy } from '../../group-by.ts';
import type { Occurrence } from '../classifier.ts';
import { type Candidate, sourcesOf } from './candidates.ts';
import type { Evidence } from './evidence.ts';
import { keysWithLoss } from './loss-proof.ts';
import { fitOf, lastsToEnd, type Repair, staleReadsOf } from './repair.ts';
import { isOk, type Step } from './steps.ts';

/**
 * Stale reads form streaks by chance. If a quarter of them are followed by another, the longest
 * streak grows by one whenever their number quadruples.
 */
const STREAK_ODDS = 4;

/** Tests usually give each node two clients, so three clients use more than one node. */
const CLIENTS_MIN = 3;

/** Returns the repairs of a whole history, each with only its smallest assumptions, if any. */
export function weighed(
  found: readonly Repair[],
  evidence: Evidence,
): (Repair & Pick<Occurrence, 'alsoFits' | 'formerly'>)[] {
  const repairs = found.map((repair) =>
    fitOf(repair, 'stale-read') && appearsLater(repair, evidence)
      ? without(repair, 'lost-write')
      : repair,
  );
  const lost = keysWithLoss(repairs, evidence);
  return likeliest(repairs, evidence).map((likely, index) => {
    const repair = repairs[index] as Repair;
    if (!fitOf(likely, 'lost-write') || !fitOf(repair, 'stale-read')) return likely;
    if (lost.has(repair.history) && lastsToEnd(repair)) return without(likely, 'stale-read');
    if (fitOf(likely, 'stale-read')) return likely;
    return { ...repair, formerly: likely.fits.map(({ hypothesis }) => hypothesis) };
  });
}

function likeliest(
  repairs: readonly Repair[],
  evidence: Evidence,
): (Repair & Pick<Occurrence, 'alsoFits'>)[] {
  const staleCount = repairs
    .filter(({ fits }) => fits.length === 1)
    .reduce((sum, repair) => sum + (fitOf(repair, 'stale-read')?.subjects.length ?? 0), 0);
  // In a short history, few of the stale reads are proven, so single old reads count too.
  const singles = repairs.filter((repair) => fitOf(repair, 'stale-read')?.subjects.length === 1);
  const chances =
    staleCount === 0 ? 1 : Math.max(staleCount, Math.min(singles.length, STREAK_ODDS));
  const streakMin = 2 + Math.floor(Math.log2(chances) / Math.log2(STREAK_ODDS));
  const outdated = heldByStaleCopies(repairs);
  const permanent = neverCaughtUp(repairs, evidence);
  const narrowed = repairs.map((repair) =>
    permanent.has(repair) || isStateChange(repair, streakMin, outdated.has(repair), evidence)
      ? without(repair, 'stale-read')
      : repair,
  );
  // Any bug sometimes restores the value of a write that timed out, but only a retry always does.
  const others = narrowed.filter((repair) => !isRetry(repair) && isOk(repair.failure));
  const mayBeStale = others.some((repair) => fitOf(repair, 'stale-read'));
  const mayBeLost = others.some(
    (repair) => fitOf(repair, 'lost-write') && (staleCount === 0 || !fitOf(repair, 'stale-read')),
  );
  return narrowed.map((repair) => {
    if (mayBeLost || !isRetry(repair)) return repair;
    if (fitOf(repair, 'stale-read') && (mayBeStale || !lastsToEnd(repair))) return repair;
    const retry = without(without(repair, 'stale-read'), 'lost-write');
    const unlikely = repair.fits.filter((fit) => !retry.fits.includes(fit));
    return { ...retry, alsoFits: unlikely.map(({ hypothesis }) => hypothesis) };
  });
}

/** Whether the node that missed the supposedly lost writes later serves each of them. */
function appearsLater(repair: Repair, evidence: Evidence): boolean {
  const { history, failure, after } = repair;
  const writes = fitOf(repair, 'lost-write')?.subjects ?? [];
  const reads = after.filter(
    (step) => step.isRead && evidence.nodeOf(step) === evidence.nodeOf(failure),
  );
  const isServed = ({ sets }: Step): boolean =>
    reads.some((read) => read.sees === sets && sourcesOf(history, sets, read).length === 1);
  return writes.length > 0 && writes.every(isServed);
}

/** The repairs whose value a stale copy still served later. `repairs` are in order of time. */
function heldByStaleCopies(repairs: readonly Repair[]): ReadonlySet<Repair> {
  const held = new Set<Repair>();
  const staleSources = new Set<Step>();
  for (const repair of repairs.toReversed()) {
    const { history, failure, fits } = repair;
    const source = sourcesOf(history, failure.sees, failure).at(-1);
    if (source === undefined) continue;
    if (staleSources.has(source)) held.add(repair);
    if (fits.length === 1 && fitOf(repair, 'stale-read')) staleSources.add(source);
  }
  return held;
}

/**
 * For each key that ends with only old values on every node, one repair that staleness must not
 * explain. The values may differ, because a node can also lag.
 */
function neverCaughtUp(repairs: readonly Repair[], evidence: Evidence): ReadonlySet<Repair> {
  const found = new Set<Repair>();
  for (const last of groupBy(repairs.filter(lastsToEnd), ({ history }) => history).values()) {
    const stale = new Set(last.flatMap(staleReadsOf));
    const everywhere = last.filter((repair) => {
      const { failure, before, after } = repair;
      const isOld = (step: Step): boolean => stale.has(step) || step.sees === failure.sees;
      const reads = [...before, ...after].filter(({ isRead, end }) => isRead && end >= failure.end);
      const { agreeing, serving } = countNodes(repair, reads, evidence);
      return stale.has(failure) && reads.every(isOld) && serving > 1 && agreeing >= serving;
    });
    if (everywhere[0] === undefined) continue;
    found.add([...everywhere, ...last].find((each) => fitOf(each, 'lost-write')) ?? everywhere[0]);
  }
  return found;
}

/** The numbers of nodes that served these reads, and any step near the failure. */
function countNodes(
  { before, after }: Repair,
  reads: readonly Step[],
  evidence: Evidence,
): { readonly agreeing: number; readonly serving: number } {
  const nodesOf = (steps: readonly Step[]): number =>
    new Set(steps.map((step) => evidence.serverOf(step))).size;
  return { agreeing: nodesOf(reads), serving: nodesOf([...before, ...after].filter(isOk)) };
}

/** Whether too many reads, on too many nodes, agree for a stale copy to explain them. */
function isStateChange(
  repair: Repair,
  streakMin: number,
  isHeldByStaleCopy: boolean,
  evidence: Evidence,
): boolean {
  const reads = agreeingReads(repair);
  if (repair.fits.length < 2 || reads.length < 2) return false;
  const { agreeing, serving } = countNodes(repair, reads, evidence);
  const isUnanimous = serving > 1 && agreeing >= serving;
  if (isUnanimous && lastsToEnd(repair)) return true;
  // A lagging node also serves the state after a loss late, so it cannot excuse all nodes.
  if (reads.length < streakMin || (isHeldByStaleCopy && !isUnanimous)) return false;
  if (agreeing > serving / 2) return true;
  return (
    evidence.nodeOf(repair.failure) === undefined && (agreeing >= CLIENTS_MIN || lastsToEnd(repair))
  );
}

/** The supposedly stale reads. Of a register, only those of the most frequent value agree. */
function agreeingReads(repair: Repair): readonly Step[] {
  const reads = staleReadsOf(repair);
  if (!repair.history.isOverwritten) return reads;
  const byValue = [...groupBy(reads, ({ sees }) => sees).values()];
  return byValue.sort((a, b) => b.length - a.length)[0] ?? [];
}

/** Whether the value that came back has one write, which a client or proxy can have sent again. */
function isRetry(repair: Repair): boolean {
  const { history, failure } = repair;
  const write = fitOf(repair, 'write-applied-twice')?.subjects[0];
  if (write === undefined || write.sets === history.semantics.initial) return false;
  return sourcesOf(history, write.sets, failure).length === 1;
}

function without(repair: Repair, hypothesis: Candidate['hypothesis']): Repair {
  return { ...repair, fits: repair.fits.filter((fit) => fit.hypothesis !== hypothesis) };
}
