// Ordeal's probes show a network fault even on links that nothing uses. Such a fault tests nothing.

import type { FaultRecord } from '../faults/fault-record.ts';
import { reachOf } from '../run/summaries/service-results.ts';
import type { LinkActivity } from '../runtime/abilities/links.ts';
import type { Evidence, Link } from '../runtime/faults.ts';
import { ClientLinks } from '../runtime/links/client-links.ts';

/** The fault's evidence, or a miss if nothing was sent over its links while it was active. */
export function unlessUnused(
  record: FaultRecord,
  before: readonly LinkActivity[],
  after: readonly LinkActivity[],
): Evidence {
  const { evidence } = record;
  if (!evidence.effective) return evidence;
  const { nodes, links } = reachOf(record);
  const isIdle = (link: Link): boolean => {
    const count = countOf(before, link);
    return count !== null && count === countOf(after, link);
  };
  if (nodes.length > 0 || links.length === 0 || !links.every(isIdle)) return evidence;
  const callees = links
    .filter((link) => ClientLinks.owns(link))
    .map(({ from, to }) => (ClientLinks.isClient(from) ? to : from));
  const summary =
    callees.length > 0
      ? `the test did not use ${[...new Set(callees)].join(', ')}`
      : `no service sent anything over its links, and it does not affect the test's connections`;
  return { ...evidence, effective: false, missed: true, summary };
}

/** Both directions count, because TCP needs both. Null if the link is not counted. */
function countOf(activity: readonly LinkActivity[], { from, to }: Link): number | null {
  const both = activity.filter(
    (each) => (each.from === from && each.to === to) || (each.from === to && each.to === from),
  );
  return both.length === 0 ? null : both.reduce((sum, { count }) => sum + count, 0);
}
