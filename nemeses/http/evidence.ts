// Evidence of an HTTP fault: how many of the system's own requests got each error.

import { objectIn } from '../../src/base/json.ts';
import type {
  EvidenceCollector,
  EvidenceContext,
  EvidenceRule,
} from '../../src/faults/vocabulary/evidence.ts';
import type { ExchangeFault } from '../../src/runtime/abilities/exchanges.ts';
import type { Evidence, Link } from '../../src/runtime/faults.ts';
import { measureExchanges } from '../connection/evidence.ts';
import { callsText, effectText } from '../connection/words.ts';
import { linkName } from '../parts/link-evidence.ts';

export function measureErrors(
  links: readonly Link[],
  faults: readonly ExchangeFault[],
  context: EvidenceContext,
): EvidenceCollector {
  const parts = faults.map((fault) => ({
    name: effectText(fault.effect),
    collector: measureExchanges({ ...fault, links }, context),
  }));
  return {
    async before() {
      await Promise.all(parts.map(({ collector }) => collector.before()));
    },
    during: () => Promise.resolve(),
    async conclude(...args): Promise<Evidence> {
      const all = await Promise.all(
        parts.map(async ({ name, collector }) => ({
          name,
          ...(await collector.conclude(...args)),
        })),
      );
      const hits = all
        .filter(({ effective }) => effective)
        .map(({ name, measurements }) => `${hitsIn(measurements)} × ${name}`);
      const used = links.filter((link) =>
        all.some(
          ({ measurements }) => objectIn(objectIn(measurements)[linkName(link)])['seen'] !== 0,
        ),
      );
      const where =
        used.length > 0
          ? ` on ${callsText(used)}`
          : `: none was sent on ${callsText(links) || 'any link between nodes'}`;
      return {
        effective: hits.length > 0,
        ...(all.every(({ missed }) => missed) ? { missed: true } : {}),
        summary: `${hits.join(', ') || 'no plain HTTP request was affected'}${where}`,
        mechanism: all[0]?.mechanism || context.mechanism('break-exchanges'),
        measurements: Object.fromEntries(all.map(({ name, measurements }) => [name, measurements])),
      };
    },
  };
}

function hitsIn(byLink: Evidence['measurements']): number {
  return (Object.values(byLink ?? {}) as { hit: number }[]).reduce((sum, { hit }) => sum + hit, 0);
}

export const httpEvidenceRules: readonly EvidenceRule[] = [
  {
    fault: 'http',
    measured: ['exchanges'],
    threshold: 'at least one of the system’s own requests got an injected error',
    otherwise: '`no plain HTTP request was affected on app → db`',
  },
];
