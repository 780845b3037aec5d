// Evidence of a connection fault: how many of the system's own exchanges it hit. No probe is sent,
// because a probe would show only that the relay works.

import { assert } from '../../src/base/errors.ts';
import { objectIn } from '../../src/base/json.ts';
import { abilityOf } from '../../src/faults/vocabulary/ability-of.ts';
import type {
  EvidenceCollector,
  EvidenceContext,
  EvidenceRule,
} from '../../src/faults/vocabulary/evidence.ts';
import type { ExchangeCounts, ExchangeFault } from '../../src/runtime/abilities/exchanges.ts';
import type { Evidence, Link } from '../../src/runtime/faults.ts';
import { ALL_CLIENTS } from '../../src/system/node-names.ts';
import { linkName } from '../parts/link-evidence.ts';
import { callsText, effectText, targetsOf } from './words.ts';

type Counted = ExchangeCounts & { readonly link: Link };

/** Below this probability, hitting no exchange is a failure of the fault and not bad luck. */
const BAD_LUCK_MIN = 1e-6;

export function measureExchanges(
  { links, effect, percent }: ExchangeFault & { readonly links: readonly Link[] },
  { cluster, mechanism }: EvidenceContext,
): EvidenceCollector {
  const ability = abilityOf(cluster, 'links');
  const needs = links.map(({ from }) =>
    from === ALL_CLIENTS ? 'disturb-clients' : 'break-exchanges',
  );
  let start: readonly Counted[] = [];

  async function count(link: Link, index: number): Promise<Counted> {
    const now = await ability.exchanges?.(link, { effect, percent });
    assert(now !== undefined, 'the cluster counts exchanges');
    const { seen = 0, hit = 0, abandoned = 0 } = start[index] ?? {};
    return {
      link,
      seen: now.seen - seen,
      hit: now.hit - hit,
      abandoned: now.abandoned - abandoned,
    };
  }

  return {
    async before() {
      start = await Promise.all(links.map(count));
    },
    during: () => Promise.resolve(),
    async conclude(): Promise<Evidence> {
      const counts = await Promise.all(links.map(count));
      const total = (name: keyof ExchangeCounts): number =>
        counts.reduce((sum, each) => sum + each[name], 0);
      const [seen, hit, abandoned] = [total('seen'), total('hit'), total('abandoned')];
      const isMissed = hit === 0 && (1 - percent / 100) ** seen >= BAD_LUCK_MIN;
      const gaveUp = abandoned === 0 ? '' : `; the caller gave up on ${abandoned}`;
      return {
        effective: hit > 0,
        ...(isMissed ? { missed: true } : {}),
        summary:
          seen === 0
            ? `${targetsOf(effect).none} on ${callsText(links)}`
            : `${effectText(effect)} in ${hit} of ${seen} ${targetsOf(effect).plural} on ${callsText(links)}${gaveUp}`,
        mechanism: [...new Set(needs)].map((need) => mechanism(need)).join(', '),
        measurements: Object.fromEntries(counts.map(({ link, ...rest }) => [linkName(link), rest])),
      };
    },
  };
}

/** Effective if any of the faults hit. `target` names what they act on. */
export function measureSeveral(
  links: readonly Link[],
  faults: readonly ExchangeFault[],
  target: string,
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
        summary: `${hits.join(', ') || `no ${target} was affected`}${where}`,
        mechanism: all[0]?.mechanism || context.mechanism('break-exchanges'),
        measurements: Object.fromEntries(all.map(({ name, measurements }) => [name, measurements])),
      };
    },
  };
}

function hitsIn(byLink: Evidence['measurements']): number {
  return (Object.values(byLink ?? {}) as { hit: number }[]).reduce((sum, { hit }) => sum + hit, 0);
}

export const connectionEvidenceRules: readonly EvidenceRule[] = [
  {
    fault: 'connection',
    measured: ['exchanges'],
    threshold: 'at least one exchange of the system’s own traffic was affected',
    otherwise: '`no exchange took place on app → db`',
  },
];
