// Chooses among the hypotheses that fit an anomaly. Stale reads can explain any old value, so they are
// ruled out where one assumption about a write replaces many about reads.

import { type Candidate, sourcesOf } from './candidates.ts';
import type { Evidence } from './evidence.ts';
import type { Repair } from './repair.ts';
import { isOk, type Step } from './steps.ts';

/**
 * Stale reads form streaks by chance. If a quarter of them are followed by another, the longest
 * streak grows by one whenever their number quadruples.
 */
const STREAK_ODDS = 4;

/** Returns the repairs of a whole history, each with only its smallest assumptions. */
export function weighed(repairs: readonly Repair[], evidence: Evidence): Repair[] {
  const staleCount = repairs
    .filter(({ fits }) => fits.length === 1)
    .reduce((sum, repair) => sum + (fitOf(repair, 'stale-read')?.subjects.length ?? 0), 0);
  const streakMin = 2 + Math.floor(Math.log2(Math.max(1, staleCount)) / Math.log2(STREAK_ODDS));
  const narrowed = repairs.map((repair) =>
    isStateChange(repair, streakMin, evidence) ? without(repair, 'stale-read') : repair,
  );
  // Any bug sometimes restores the value of a write that timed out, but only a retry always does.
  const others = narrowed.filter((repair) => !isRetry(repair) && isOk(repair.failure));
  const mayBeStale = others.some((repair) => fitOf(repair, 'stale-read'));
  const mayBeLost = others.some(
    (repair) => fitOf(repair, 'lost-write') && (staleCount === 0 || !fitOf(repair, 'stale-read')),
  );
  return narrowed.map((repair) => {
    if (mayBeLost || !isRetry(repair)) return repair;
    const isPermanent = !mayBeStale && lastsToEnd(repair);
    if (isPermanent) return without(without(repair, 'stale-read'), 'lost-write');
    const isLarger = fitOf(repair, 'lost-write')?.subjects.length !== 1;
    return isLarger && !fitOf(repair, 'stale-read') ? without(repair, 'lost-write') : repair;
  });
}

/** Whether too many reads, on too many nodes, agree for a stale copy to explain them. */
function isStateChange(repair: Repair, streakMin: number, evidence: Evidence): boolean {
  const reads = fitOf(repair, 'stale-read')?.subjects.filter(({ isRead }) => isRead) ?? [];
  if (repair.fits.length < 2 || reads.length < 2) return false;
  const nodesOf = (steps: readonly Step[]): number =>
    new Set(steps.map((step) => evidence.nodeOf(step))).size;
  const serving = nodesOf([...repair.before, ...repair.after].filter(isOk));
  const agreeing = nodesOf(reads);
  if (serving > 1 && agreeing >= serving && lastsToEnd(repair)) return true;
  return reads.length >= streakMin && agreeing > serving / 2;
}

/** Whether the value that came back has one write, which a client or proxy can have sent again. */
function isRetry(repair: Repair): boolean {
  const { history, failure } = repair;
  const write = fitOf(repair, 'write-applied-twice')?.subjects[0];
  if (write === undefined || write.sets === history.semantics.initial) return false;
  return sourcesOf(history, write.sets, failure).length === 1;
}

/** Whether no write succeeds after the failure. */
function lastsToEnd({ history, failure, after }: Repair): boolean {
  const isLast = history.positionAfter(after.at(-1)?.call ?? failure.end) === history.steps.length;
  return isLast && after.every((step) => step.isRead || !isOk(step));
}

function fitOf({ fits }: Repair, hypothesis: Candidate['hypothesis']): Candidate | undefined {
  return fits.find((fit) => fit.hypothesis === hypothesis);
}

function without(repair: Repair, hypothesis: Candidate['hypothesis']): Repair {
  return { ...repair, fits: repair.fits.filter((fit) => fit.hypothesis !== hypothesis) };
}
