// What the gate makes of a cell. A failure is never hidden: not by a retry that passes, not by
// another cell, and not by a known failure that has expired or that looks different. What did not
// run is unknown.

import { unreachable } from '../base/errors.ts';
import { reasonOf } from '../verdict/reasons.ts';
import { entryFor, gateFindings, hasExpired, labelOf } from './known.ts';
import {
  type Attempt,
  type CellResult,
  type KnownFailure,
  type NotRunReason,
  type PlannedCell,
  type RunEnd,
  SweepDoubt,
} from './types.ts';

export const cellStatuses = [
  'invalid',
  'missed',
  'fixed',
  'harness',
  'unknown',
  'not-run',
  'known',
  'found',
  'valid',
] as const;

/** From worst to best, as in `cellStatuses`. */
export type CellStatus = (typeof cellStatuses)[number];

/**
 * How a status counts: as the verdict of the same name, as a failure of the harness, or as a pass.
 */
export function gateOf(status: CellStatus): 'valid' | 'invalid' | 'unknown' | 'harness' {
  switch (status) {
    case 'invalid':
    case 'missed':
    case 'fixed':
      return 'invalid';
    case 'harness':
      return 'harness';
    case 'unknown':
    case 'not-run':
      return 'unknown';
    case 'known':
    case 'found':
    case 'valid':
      return 'valid';
    default:
      return unreachable(status);
  }
}

export interface GatedCell {
  readonly id: string;
  readonly status: CellStatus;
  /** Attempts that did not come to what was expected, of all. */
  readonly failed: number;
  readonly attempts: number;
  /** The attempt that decided: the first of the worst. Null where nothing ran. */
  readonly telling: Attempt | null;
  /** What stands for it in groups: `raft-kv linearizable/nonlinearizable`; null for a pass. */
  readonly signature: string | null;
  /** One sentence; empty for a plain pass. */
  readonly text: string;
  /** The entry that excuses it, or that would have, had it not expired. */
  readonly known: KnownFailure | null;
  /** What each attempt, or each run that a hunt has found, came to. */
  readonly ways: readonly Judged[];
}

/** `today` is `2026-01-31`, UTC. */
export function gateCell(cell: PlannedCell, result: CellResult, today: string): GatedCell {
  const { id } = cell;
  if (!result.ran) {
    const text = notRunTexts[result.reason];
    const none = { failed: 0, attempts: 0, telling: null, known: null };
    const judged = { status: 'not-run', signature: `not run: ${result.reason}`, text } as const;
    return { id, ...judged, ...none, ways: [{ ...judged, ...none }] };
  }
  const hunted = cell.hunt === undefined ? null : result.attempts;
  const judged = tellingOf(withoutContinued(result.attempts)).map((attempt) =>
    judge(cell, attempt, today, hunted),
  );
  const [worst] = [...judged].sort((a, b) => severity(a.status) - severity(b.status));
  if (worst === undefined) throw new Error(`cell ${id} ran without an attempt`);
  const failed = judged.filter(({ status }) => gateOf(status) !== 'valid').length;
  // A hunt is tried once, however much it has found.
  const counts =
    cell.hunt === undefined
      ? { failed, attempts: judged.length }
      : { failed: Math.sign(failed), attempts: 1 };
  return { id, ...worst, ...counts, ways: judged };
}

/** Whether a hunt need not go on: it came to its end, or the harness failed. */
export function isEndOfHunt({ end }: Attempt): boolean {
  return end.kind !== 'judged' || end.hunt !== undefined;
}

export function isUnfinishedSweep({ end }: Attempt): boolean {
  return end.kind === 'judged' && end.doubts.includes(SweepDoubt.unfinished);
}

/**
 * A resumed sweep includes the results of its earlier parts. If it had to restart in another
 * directory, the earlier violations still count.
 */
function withoutContinued(attempts: readonly Attempt[]): readonly Attempt[] {
  const last = attempts.findLast(({ end }) => end.kind === 'judged');
  return attempts.filter((attempt) => {
    if (attempt === last || !isUnfinishedSweep(attempt)) return true;
    const { end, directory } = attempt;
    return end.kind === 'judged' && end.verdict === 'invalid' && directory !== last?.directory;
  });
}

/** A hunt speaks for itself where it has found nothing. */
function tellingOf(attempts: readonly Attempt[]): readonly Attempt[] {
  const found = attempts.filter(({ end }) => end.kind !== 'judged' || end.hunt === undefined);
  return found.length > 0 ? found : attempts;
}

/** The reasons in words. */
const notRunTexts: Readonly<Record<NotRunReason, string>> = {
  interrupted: 'did not run: the campaign was interrupted',
  'time-budget': 'did not run: the time budget was exhausted',
  'run-budget': 'did not run: the run budget was exhausted',
  'failure-budget': 'did not run: the failure budget was exhausted',
  'not-stored': 'did not run: results could not be saved',
  bail: 'did not run: the campaign stopped at an earlier failure',
  'no-blob': 'did not run: no blob contains this cell',
};

export type Judged = Pick<GatedCell, 'status' | 'telling' | 'signature' | 'text' | 'known'>;

function severity(status: CellStatus): number {
  return cellStatuses.indexOf(status);
}

/** All attempts of a hunt, which together are one result; null for other cells. */
type HuntAttempts = readonly Attempt[] | null;

function judge(cell: PlannedCell, attempt: Attempt, today: string, hunted: HuntAttempts): Judged {
  const { end } = attempt;
  const { system } = cell.spec;
  const base = { telling: attempt, known: null };
  switch (end.kind) {
    case 'harness': {
      const site = end.site === null ? '' : ` at ${end.site}`;
      return {
        ...base,
        status: 'harness',
        signature: `harness: ${end.code}${site}`,
        text: end.text,
      };
    }
    case 'refused':
      return { ...base, status: 'not-run', signature: 'not run: refused', text: end.text };
    case 'judged':
      return { ...base, ...judgeVerdict(cell, end, system, today, hunted) };
    default:
      return unreachable(end);
  }
}

export function judgeVerdict(
  { expect, known }: Pick<PlannedCell, 'expect' | 'known'>,
  end: RunEnd & { readonly kind: 'judged' },
  system: string,
  today: string,
  hunted: HuntAttempts,
): Omit<Judged, 'telling'> {
  const { verdict, signature, text } = end;
  const named = `${system} ${signature ?? 'unnamed'}`;
  if (expect === 'valid' && (verdict === 'invalid' || end.doubts.includes(SweepDoubt.untested)))
    return judgeFailures(known, end, system, today, hunted);
  if (verdict === 'unknown') {
    const code = end.doubts[0] ?? 'no reason given';
    return { status: 'unknown', signature: `unknown: ${code}`, text, known: null };
  }
  if (expect === 'invalid') {
    if (verdict === 'invalid') return { status: 'found', signature: named, text, known: null };
    const missed = 'expected to be invalid, but no checker found a violation';
    return { status: 'missed', signature: `${system} missed`, text: missed, known: null };
  }
  const shown = signaturesOf(end);
  const unmatched = known.filter((each) => !each.signature || !shown.includes(each.signature));
  const [entry] = unmatched;
  if (entry === undefined) return { status: 'valid', signature: null, text: '', known: null };
  const strict = unmatched.find((each) => each.strict);
  if (strict !== undefined) return fixed(strict, system);
  const gone = `the known failure ${labelOf(entry)} did not reproduce`;
  return { status: 'valid', signature: null, text: gone, known: entry };
}

/** Each violation and untested write needs an entry, or a known failure would hide a new one. */
function judgeFailures(
  known: readonly KnownFailure[],
  end: RunEnd & { readonly kind: 'judged' },
  system: string,
  today: string,
  hunted: HuntAttempts,
): Omit<Judged, 'telling'> {
  const { signature, others = [], text, doubts } = end;
  const first = { signature, summary: text };
  let excuse: KnownFailure | null = null;
  for (const violation of end.verdict === 'invalid' ? [first, ...others] : []) {
    const named = `${system} ${violation.signature ?? 'unnamed'}`;
    const entry = entryFor(known, violation.signature, today);
    const besides = excuse === null ? '' : ` (in addition to known failure ${labelOf(excuse)})`;
    const said = `${violation.summary}${besides}`;
    if (entry === null) return { status: 'invalid', signature: named, text: said, known: null };
    if (hasExpired(entry, today)) {
      const expired = said + expiryNote(entry);
      return { status: 'invalid', signature: named, text: expired, known: entry };
    }
    excuse ??= entry;
  }
  const untested = (end.findings ?? []).filter(({ kind }) => kind === 'untested');
  const writes = gateFindings(untested, known, today);
  excuse ??= writes[0]?.known ?? null;
  const label = excuse === null ? '' : labelOf(excuse);
  // A known failure does not cover a checker that could not decide.
  if (doubts.some((code) => code === 'checker-undecided' || code === 'checker-crashed')) {
    const unsaid = `${label} is a known failure, but another checker was inconclusive`;
    return {
      status: 'unknown',
      signature: 'unknown: checker-undecided',
      text: unsaid,
      known: null,
    };
  }
  const gap = gapOf(doubts, hunted);
  if (gap !== null) {
    const unsaid = `${label} is a known failure, but the ${gap.of} is incomplete`;
    return { status: 'unknown', signature: `unknown: ${gap.code}`, text: unsaid, known: null };
  }
  const open = writes.find(({ isAccepted }) => !isAccepted);
  if (open !== undefined) {
    const reason = open.text + expiryNote(open.known);
    return {
      status: 'unknown',
      signature: `unknown: ${open.signature}`,
      text: reason,
      known: open.known,
    };
  }
  const shown = (hunted ?? [{ end }]).flatMap((attempt) => signaturesOf(attempt.end));
  const gone = known.find(
    (each) =>
      each.strict && (each.signature ? !shown.includes(each.signature) : end.verdict !== 'invalid'),
  );
  if (gone !== undefined) return fixed(gone, system);
  return {
    status: 'known',
    signature: `${system} ${signature ?? untested[0]?.signature ?? 'unnamed'}`,
    text: excuse?.reason === undefined ? text : `${text} (accepted: ${excuse.reason})`,
    known: excuse,
  };
}

function expiryNote(entry: KnownFailure | null): string {
  return entry === null ? '' : ` (known failure ${labelOf(entry)} expired on ${entry.expires})`;
}

/** Why a cell may have further violations that it did not reach. */
function gapOf(
  doubts: readonly string[],
  hunted: HuntAttempts,
): { readonly of: string; readonly code: string } | null {
  if (hunted?.some(isEndOfHunt) === false) return { of: 'hunt', code: 'hunt-unfinished' };
  const failure = doubts.find((code) => reasonOf(code).endsRun || code === 'client-misspoke');
  if (failure !== undefined) return { of: 'run', code: failure };
  const code = [SweepDoubt.unfinished, SweepDoubt.inconclusive].find((each) =>
    doubts.includes(each),
  );
  return code === undefined ? null : { of: 'sweep', code };
}

function signaturesOf(end: RunEnd): readonly (string | null)[] {
  if (end.kind !== 'judged') return [];
  return [end, ...(end.others ?? []), ...(end.findings ?? [])].map((each) => each.signature);
}

function fixed(strict: KnownFailure, system: string): Omit<Judged, 'telling'> {
  const text = `the known failure ${labelOf(strict)} did not reproduce`;
  return { status: 'fixed', signature: `${system} fixed`, text, known: strict };
}
