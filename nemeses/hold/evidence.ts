// The evidence of a hold fault: the messages that it delivered after their receiver had changed.

import { count } from '../../src/base/text.ts';
import { abilityOf } from '../../src/faults/vocabulary/ability-of.ts';
import type { EvidenceCollector, EvidenceContext } from '../../src/faults/vocabulary/evidence.ts';

export const NOTHING_LATE = 'no held message was delivered after a change of its receiver';

export function holdEvidence(
  seed: number,
  { cluster, mechanism }: EvidenceContext,
): EvidenceCollector {
  return {
    before: async () => undefined,
    during: async () => undefined,
    endTells: () => true,
    async conclude() {
      const late = abilityOf(cluster, 'holds').lateDeliveries(seed);
      const measured = { mechanism: mechanism('hold-messages'), measurements: late };
      const total = late.restart + late['role-change'] + late['later-request'];
      if (total === 0)
        return { effective: false, missed: true, summary: NOTHING_LATE, ...measured };
      const summary = `${count(total, 'message')} delivered late: ${late.restart} after a restart, ${late['role-change']} after a role change, ${late['later-request']} after a later request`;
      return { effective: true, summary, ...measured };
    },
  };
}
