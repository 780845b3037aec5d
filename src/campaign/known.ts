// Known failures, as campaign files and the known files of sweeps list them.

import type { SweepFinding } from '../sweep/list-findings.ts';
import type { LocatedFile } from '../yaml/located-file.ts';
import type { FileKnown } from './file-types.ts';
import type { GatedFinding, KnownFailure } from './types.ts';

/** Throws an `InputError` for a date that has the right form, but does not exist. */
export function checkExpiryDates(file: LocatedFile, entries: readonly FileKnown[]): void {
  for (const [index, { expires }] of entries.entries()) {
    if (isDate(expires)) continue;
    const hint = 'use YYYY-MM-DD, such as 2026-12-31';
    throw file.problem(['known', index, 'expires'], `'${expires}' is not a valid date`, hint);
  }
}

function isDate(text: string): boolean {
  const [year, month, day] = text.split('-').map(Number) as [number, number, number];
  const isLeap = (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0;
  const days = [31, isLeap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
  return day >= 1 && day <= (days[month - 1] ?? 0);
}

export function knownFailureOf(entry: FileKnown): KnownFailure {
  const { issue, reason, expires, signature = null, strict = false } = entry;
  return {
    ...(issue !== undefined && { issue }),
    ...(reason !== undefined && { reason: reason.trim().replaceAll(/\s+/g, ' ') }),
    ...{ expires, signature, strict },
  };
}

/** Names an entry in a sentence. */
export function labelOf({ issue, signature, reason }: KnownFailure): string {
  return issue ?? signature ?? `"${reason}"`;
}

export function hasExpired({ expires }: KnownFailure, today: string): boolean {
  return today > expires;
}

/** The entry for a signature: one that has not expired, if there is one. */
export function entryFor(
  known: readonly KnownFailure[],
  signature: string | null,
  today: string,
): KnownFailure | null {
  const entries = known.filter((each) => each.signature === null || each.signature === signature);
  return entries.find((entry) => !hasExpired(entry, today)) ?? entries[0] ?? null;
}

/** An entry without a signature accepts only violations, so that it cannot hide an untested write. */
export function gateFindings(
  findings: readonly SweepFinding[],
  entries: readonly KnownFailure[],
  today: string,
): readonly GatedFinding[] {
  const specific = entries.filter(({ signature }) => signature !== null);
  return findings.map((finding) => {
    const candidates = finding.kind === 'violation' ? entries : specific;
    const known = entryFor(candidates, finding.signature, today);
    return { ...finding, known, isAccepted: known !== null && !hasExpired(known, today) };
  });
}
