// Known failures, and the findings that they accept.

import type { Finding } from './outcome.ts';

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
  return entry.signature === null ? kind === 'violation' : entry.signature === signature;
}

export function gateFindings(
  findings: readonly Finding[],
  entries: readonly KnownFailure[],
  today: string,
): readonly GatedFinding[] {
  return findings.map((finding) => {
    const matching = entries.filter((entry) => matches(entry, finding));
    const current = matching.find(({ expires }) => today <= expires);
    return { ...finding, known: current ?? matching[0] ?? null, isAccepted: current !== undefined };
  });
}
