// Finds the faults that proved impossible for a server only when they were tried.

import { kindNamed } from '../../nemeses/index.ts';
import type { FaultRecord } from '../faults/fault-record.ts';
import type { RunWarning } from '../results/run.ts';

/** If the same kind of fault took effect on that node at another time, it was an ordinary miss. */
export function unavailableFaults(faults: readonly FaultRecord[]): readonly FaultRecord[] {
  return faults.filter(({ kind, evidence }) => {
    if (!evidence.missed || evidence.unavailableOn === undefined) return false;
    const affected = faults
      .filter((other) => other.kind === kind && other.evidence.effective)
      .flatMap(({ resolved }) => kindNamed(kind)?.actors(resolved) ?? []);
    return evidence.unavailableOn.every((node) => !affected.includes(node));
  });
}

/** One warning for each kind. */
export function unavailableFaultWarnings(faults: readonly FaultRecord[]): readonly RunWarning[] {
  const reasons = new Map(
    unavailableFaults(faults).map(({ kind, evidence }) => [kind, evidence.summary]),
  );
  return [...reasons].map(([subject, reason]) => ({
    code: 'nemesis-unavailable',
    text: `the nemesis ${subject} is unavailable: ${reason}`,
    subject,
  }));
}
