// Finds the faults that proved impossible for a server only when they were tried.

import { kindNamed } from '../../../nemeses/index.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { RunWarning } from '../../results/run.ts';
import { impossibleFaults } from '../../verdict/untested/nemeses.ts';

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

export function unavailableFaultWarnings(faults: readonly FaultRecord[]): readonly RunWarning[] {
  return impossibleFaults(unavailableFaults(faults));
}
