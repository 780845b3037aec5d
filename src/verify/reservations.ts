// The reasons why passing trials do not show that a finding is gone. They apply to `ordeal verify` and
// to regression tests alike.

import { count } from '../base/text.ts';
import { closestTo } from '../run/findings/same-bug.ts';
import { mayMask } from '../search/trials/count-trial.ts';
import { NOTHING_KNOWN, type Policy } from '../verdict/gate.ts';
import { gateFindings, matches } from '../verdict/known.ts';
import { type Finding, idOf } from '../verdict/outcome.ts';
import { isFailedShrink, lacksRate, rateOf } from './confidence.ts';
import type { Reproduction, Verification } from './types.ts';

const MEASURE = 'run ordeal verify on the unfixed code until the finding recurs';
const DISCARD =
  "if ordeal shrink ran after the fix, remove its entry from the run's recurrence.json, or from the measurements of the regression test";

/** The one that is known before the first trial, if any. */
export function priorReservationOf(reproduction: Reproduction): string | null {
  return reproduction.change?.misfit ?? (lacksRate(reproduction) ? lackText(reproduction) : null);
}

/** Null if the answer stands. */
export function reservationOf(
  reproduction: Reproduction,
  { answer, trials }: Pick<Verification, 'answer' | 'trials'>,
  policy: Policy = NOTHING_KNOWN,
): string | null {
  if (answer !== 'gone') return null;
  const prior = priorReservationOf(reproduction);
  if (prior !== null) return prior;
  const hang = trials.find(({ isRepetition, failedRecovery }) => isRepetition && failedRecovery);
  if (hang) return `a recovery failed again while no other trial ran: ${hang.failedRecovery}`;
  const { finding } = reproduction;
  const violations = trials.flatMap(({ outcome }) => outcome.violations);
  const other =
    closestTo(finding, violations, 'possible') ?? maskWithSameEntry(violations, finding, policy);
  return other ? `${idOf(other)} occurred, and may be another form of ${idOf(finding)}` : null;
}

function lackText(reproduction: Reproduction): string {
  const { of } = rateOf(reproduction);
  if (of === 0)
    return `a failure from a search or a shrunk simulation can be very rare, and this one has not recurred on another seed; ${MEASURE}`;
  const text = `the finding recurred in 0 of ${count(of, 'earlier trial')}, so the unfixed code may also pass this plan; ${MEASURE}, or verify a run whose failure is reproducible`;
  // Ordeal cannot tell a fix from any other edit, so only the user can discard these attempts.
  return reproduction.measurements.some(isFailedShrink) ? `${text}; ${DISCARD}` : text;
}

/** Further trials cannot show that such a violation was something else. */
function maskWithSameEntry(
  violations: readonly Finding[],
  wanted: Reproduction['finding'],
  { known, today }: Policy,
): Finding | undefined {
  const finding: Finding = { ...wanted, kind: 'violation', text: '' };
  return gateFindings(violations, known, today).find(
    (other) =>
      other.isAccepted && other.known && mayMask(other, wanted) && matches(other.known, finding),
  );
}
