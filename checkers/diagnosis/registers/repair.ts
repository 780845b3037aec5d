// Makes the history of one key valid, one anomaly at a time. At the first impossible step, it checks
// each candidate edit, and keeps those under which the history stays valid for longest.

import { OUTCOME_REFUSED } from '../../../src/history/columns.ts';
import { ABSENT } from '../../../src/history/value-pool.ts';
import { groupBy } from '../../group-by.ts';
import { type Candidate, type Site, sourcesOf, staleReads, writeCandidates } from './candidates.ts';
import { type KeyHistory, NEARBY } from './key-history.ts';
import { type Rechecker, upTo } from './recheck.ts';
import { bothEdits, type Edit, isFailed, isOk, NO_EDIT, type Step } from './steps.ts';

export interface Repair extends Site {
  /** At most one for each hypothesis. Empty if none fits. */
  readonly fits: readonly Candidate[];
}

/** Returns the first step near a site that is impossible after an edit. */
type Probe = (edit: Edit) => Step | undefined;

/** Long enough to amortize starting a check, and short enough to locate a failure quickly. */
const STRIDE_MAX = 2_048;

/** Edits `history`. Stops early at an anomaly that it cannot remove. */
export function* repairs(history: KeyHistory, rechecker: Rechecker): Generator<Repair, void> {
  const { steps } = history;
  let validUntil = -Infinity;
  let stride = 2 * NEARBY;
  for (;;) {
    const to = Math.min(steps.length, history.positionAfter(validUntil) + stride);
    const from = history.nearby(history.firstOpenAt(validUntil), -1);
    const window = history.window(from, to);
    const failure = rechecker.firstFailure(window(NO_EDIT));
    if (failure === undefined) {
      if (to === steps.length) return;
      validUntil = (steps[to] as Step).call;
      stride = history.isWindowed ? Math.min(STRIDE_MAX, 2 * stride) : 2 * stride;
      continue;
    }
    // An assumed step that turns out to be impossible must not be explained by further assumptions.
    if (steps[history.positionOf(failure)] !== failure) return;
    const repair = repairAt(history, failure, from, rechecker);
    yield repair;
    // Of equal edits, one stale read leaves the state alone, so it cannot make later steps impossible.
    const simplest = repair.fits.find(
      ({ hypothesis, subjects }) => hypothesis === 'stale-read' && subjects.length === 1,
    );
    const edit = simplest ?? repair.fits[0] ?? withoutObservation(history, repair.failure);
    if (edit === undefined) return;
    history.apply(edit, repair.failure);
    validUntil = failure.end;
    stride = 2 * NEARBY;
  }
}

/** `first` is impossible in a window that starts at the position `searchedFrom`. */
function repairAt(
  history: KeyHistory,
  first: Step,
  searchedFrom: number,
  rechecker: Rechecker,
): Repair {
  const middle = history.positionAfter(first.end);
  const near = history.nearby(history.firstOpenAt(first.call), -1);
  const streakEnd = (streakFrom(history, first).at(-1) as Step).end;
  const to = horizonAfter(history, streakEnd);
  let window = history.window(near, to);
  const probe: Probe = (edit) => rechecker.firstFailure(window(edit));
  // Most candidates fail this test, which is much cheaper than locating their first failure.
  const helps = (edit: Edit): boolean => rechecker.isValid(upTo(window(edit), first));
  const isDistant = helps(NO_EDIT);
  if (isDistant) window = history.window(searchedFrom, to);
  const failure = culpritOf(history, first, helps);
  const before = history.between(near, middle);
  const site = { history, failure, before, after: history.between(middle, to) };
  if (isDistant && helps(NO_EDIT)) return { ...site, fits: [] };
  const suffices = (edit: Edit): boolean => rechecker.isValid(window(edit));
  return {
    ...site,
    fits: singleFits(site, suffices) ?? longestFits(site, first.end, helps, probe),
  };
}

/** Where writes build on the state, the next read decides between hypotheses, however late it is. */
function horizonAfter(history: KeyHistory, time: number): number {
  const next = history.isOverwritten
    ? undefined
    : history.steps.find(({ isRead, call }) => isRead && call > time);
  return history.nearby(history.positionAfter(next?.end ?? time), 1);
}

/** The usual case, which needs few checks: one stale read makes the whole window valid. */
function singleFits(site: Site, suffices: (edit: Edit) => boolean): Candidate[] | undefined {
  const stale = staleReads(site.history, [site.failure]);
  if (stale === undefined || !suffices(stale)) return undefined;
  const byHypothesis = groupBy(writeCandidates(site, true), ({ hypothesis }) => hypothesis);
  return [...[...byHypothesis.values()].flatMap((same) => same.find(suffices) ?? []), stale];
}

/** The candidates that move the first failure furthest beyond `failedAt`. */
function longestFits(
  site: Site,
  failedAt: number,
  helps: (edit: Edit) => boolean,
  probe: Probe,
): Candidate[] {
  const { history, failure } = site;
  const stale = staleCandidates(site).filter(helps);
  const wasEarlierState = stale.some(({ subjects }) => subjects.includes(failure));
  let reach = failedAt;
  let fits: Candidate[] = [];
  for (const candidate of writeCandidates(site, wasEarlierState)) {
    const isKnown = fits.some(({ hypothesis }) => hypothesis === candidate.hypothesis);
    if ((isKnown && reach === Infinity) || !helps(candidate)) continue;
    const end = endOf(probe(candidate));
    if (end > reach) [reach, fits] = [end, [candidate]];
    else if (end === reach && !isKnown) fits.push(candidate);
  }
  const [best] = stale
    .map((candidate) => extended(history, candidate, reach, probe))
    .filter(({ end }) => end >= reach)
    .sort((a, b) => b.end - a.end || a.reads.subjects.length - b.reads.subjects.length);
  if (best !== undefined) return [...(best.end > reach ? [] : fits), best.reads];
  // One wrong count is not a repeated addition that was lost straight away.
  const isIsolated =
    !history.isOverwritten &&
    failure.isRead &&
    endOf(probe({ remove: [failure], add: [] })) > reach;
  return isIsolated ? [] : fits;
}

/** A read can return the value of an impossible compare-and-set before that itself returns. */
function culpritOf(history: KeyHistory, first: Step, helps: (edit: Edit) => boolean): Step {
  const chain = [first];
  for (const step of chain) {
    const [source, other] = isOk(step) ? sourcesOf(history, step.sees, step) : [];
    if (source?.f !== 'cas' || other !== undefined || chain.includes(source)) break;
    const edit = withoutObservation(history, source);
    if (isOk(source) && source.end >= first.end && edit && history.has(source) && helps(edit))
      chain.push(source);
  }
  return chain.at(-1) as Step;
}

/** A stale read or refusal can be possible by itself, and make a later, correct step impossible. */
function staleCandidates({ history, failure, before }: Site): Candidate[] {
  const suspects = [streakFrom(history, failure)];
  const earlier = before.filter((step) => step.end <= failure.end && step !== failure).reverse();
  const reads = earlier.filter(
    ({ isRead, sees }) => isRead && (sees !== failure.sees || !isOk(failure)),
  );
  for (const group of [...groupBy(reads, ({ sees }) => sees).values()].slice(0, SUSPECT_VALUES)) {
    suspects.push(group.slice(0, 1));
    if (group.length > 1) suspects.push(group.reverse());
  }
  const refusals = earlier.filter(
    ({ outcome, sees }) => outcome === OUTCOME_REFUSED && sees === failure.sees && sees !== ABSENT,
  );
  if (refusals.length > 0 && history.semantics.model.strict === true) suspects.push(refusals);
  return suspects.flatMap((steps) => staleReads(history, steps) ?? []);
}

/** Reads of older values precede several overwrites, so they no longer constrain the state. */
const SUSPECT_VALUES = 3;

/** Assumes further stale reads until the history is valid up to `goal`, if that is possible. */
function extended(
  history: KeyHistory,
  first: Candidate,
  goal: number,
  probe: Probe,
): { readonly reads: Candidate; readonly end: number } {
  for (let reads = first; ;) {
    const next = probe(reads);
    const isNew = next !== undefined && next.end < goal && !reads.add.includes(next);
    const more = isNew ? staleReads(history, streakFrom(history, next)) : undefined;
    if (more === undefined) return { reads, end: endOf(next) };
    const subjects = [...new Set([...reads.subjects, ...more.subjects])];
    reads = { ...reads, ...bothEdits(reads, more), subjects };
  }
}

/** A read, and the reads that directly follow it with the same result. */
function streakFrom(history: KeyHistory, first: Step): Step[] {
  const streak = [first];
  if (!first.isRead) return streak;
  for (let at = history.positionAfter(first.end); at < history.steps.length; at++) {
    const step = history.steps[at] as Step;
    if (!isOk(step) || !history.has(step)) continue;
    if (!step.isRead || step.sees !== first.sees) break;
    streak.push(step);
  }
  return streak;
}

/** Sets an unexplained anomaly aside, so that the later ones can be classified. */
function withoutObservation(history: KeyHistory, step: Step): Edit | undefined {
  if (!history.isOverwritten) return undefined;
  if (step.isRead || isFailed(step)) return { remove: [step], add: [] };
  return { remove: [step], add: [history.semantics.assignment(step.sets, step)] };
}

function endOf(failure: Step | undefined): number {
  return failure?.end ?? Infinity;
}

/** Whether no write succeeds after the failure. */
export function lastsToEnd({ history, failure, after }: Repair): boolean {
  const isLast = history.positionAfter(after.at(-1)?.call ?? failure.end) === history.steps.length;
  return isLast && after.every((step) => step.isRead || !isOk(step));
}

export function staleReadsOf(repair: Repair): readonly Step[] {
  return fitOf(repair, 'stale-read')?.subjects.filter(({ isRead }) => isRead) ?? [];
}

export function fitOf(
  { fits }: Repair,
  hypothesis: Candidate['hypothesis'],
): Candidate | undefined {
  return fits.find((fit) => fit.hypothesis === hypothesis);
}
