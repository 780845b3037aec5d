// Known failures, and the findings and gaps that they accept.

import type { Finding, Gap } from './outcome.ts';
import { reasonOf } from './reasons.ts';

/** A failure that is reported, but passes the gate until its entry expires. */
export interface KnownFailure {
  /** The URL of the tracking issue. An entry has an issue, a reason, or both. */
  readonly issue?: string;
  readonly reason?: string;
  /** The last day on which it is accepted: `2026-12-31`, UTC. */
  readonly expires: string;
  /** Null accepts any violation. */
  readonly signature: string | null;
  /** Whether the gate fails once the failure no longer occurs. */
  readonly strict: boolean;
  /** The codes of the gaps that this failure causes. They are accepted in the runs that have it. */
  readonly reasons?: readonly string[];
  /** Accepts the finding only if it occurs in no other action. */
  readonly actions?: readonly string[];
}

export interface GatedFinding extends Finding {
  /** The matching entry, even if it has expired. */
  readonly known: KnownFailure | null;
  readonly isAccepted: boolean;
}

/** Names an entry in a sentence. */
export function labelOf({ issue, signature, reason }: KnownFailure): string {
  return issue ?? signature ?? `"${reason}"`;
}

/** An entry without a signature matches only violations, so that it cannot hide an untested write. */
export function matches(
  entry: KnownFailure,
  { kind, signature }: Pick<Finding, 'kind' | 'signature'>,
): boolean {
  if (entry.signature !== null) return entry.signature === signature;
  return kind === 'violation' || kind === 'unconfirmed';
}

export function gateFindings(
  findings: readonly Finding[],
  entries: readonly KnownFailure[],
  today: string,
): readonly GatedFinding[] {
  return findings.map((finding) => {
    const matching = entries.filter(
      (entry) => matches(entry, finding) && coversActions(entry, finding),
    );
    const current = matching.find((entry) => isCurrent(entry, today));
    return { ...finding, known: current ?? matching[0] ?? null, isAccepted: current !== undefined };
  });
}

/**
 * A gap names the signatures of its run, but not their actions. So for one of these signatures, every
 * violation must have an entry that lists the gap's code.
 */
export function isGapAccepted(
  { code, signatures = [] }: Gap,
  violations: readonly Finding[],
  entries: readonly KnownFailure[],
  today: string,
): boolean {
  if (!reasonOf(code).isAcceptable) return false;
  const listing = entries.filter(({ reasons }) => reasons?.includes(code));
  const gated = gateFindings(violations, listing, today);
  return signatures.some((signature) => {
    const causes = gated.filter((each) => each.signature === signature);
    return causes.length > 0 && causes.every(({ isAccepted }) => isAccepted);
  });
}

/** The codes that an entry for this violation would have to list to accept these gaps. */
export function reasonsToList(signature: string, gaps: readonly Gap[]): readonly string[] {
  const codes = gaps.flatMap(({ code, signatures }) =>
    signatures?.includes(signature) ? code : [],
  );
  return [...new Set(codes)].filter((code) => reasonOf(code).isAcceptable);
}

/** Null if no entry for this violation can accept any of the gaps. */
export function reasonsHint(signature: string, gaps: readonly Gap[]): string | null {
  const codes = reasonsToList(signature, gaps).join(', ');
  return codes === ''
    ? null
    : `if ${signature} is the cause, add to its entry: reasons: [${codes}]`;
}

/** A finding that does not name its actions may be in any of them. */
function coversActions({ actions: accepted }: KnownFailure, { actions }: Finding): boolean {
  return accepted === undefined || actions?.every((action) => accepted.includes(action)) === true;
}

function isCurrent({ expires }: KnownFailure, today: string): boolean {
  return today <= expires;
}
