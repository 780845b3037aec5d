// Evidence of a rollout: the pods that Kubernetes has replaced.

import { abilityOf } from '../../src/faults/vocabulary/ability-of.ts';
import type { EvidenceCollector, EvidenceContext } from '../../src/faults/vocabulary/evidence.ts';
import { nodesText } from '../parts/words.ts';

export function rolloutEvidence({ cluster }: EvidenceContext): EvidenceCollector {
  const nothing = async (): Promise<void> => undefined;
  return {
    before: nothing,
    during: nothing,
    // The injection lasts until the rollout has ended, so waiting longer shows nothing more.
    endTells: () => true,
    async conclude() {
      const rollout = abilityOf(cluster, 'orchestrator').lastRollout();
      const { replaced = [], problem, isImpossible } = rollout ?? {};
      const done = replaced.length > 0 ? `${nodesText(replaced)} replaced and ready` : null;
      return {
        // If a new pod never becomes ready, the recovery check reports that as well.
        effective: done !== null && problem === undefined,
        ...(isImpossible && { missed: true }),
        summary: [done ?? 'no new pod is ready', problem].filter(Boolean).join('; '),
        mechanism: 'kubectl rollout restart',
        measurements: { replaced: [...replaced] },
      };
    },
  };
}
