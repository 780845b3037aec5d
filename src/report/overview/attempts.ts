// Attempts per action, in words.

import { count } from '../../base/text.ts';
import type { AttemptCounts, LinkAttempts, RunResults } from '../../results/run.ts';
import { perAction } from '../../run/summaries/attempt-results.ts';

interface AttemptNote {
  readonly text: string;
  readonly isWarning: boolean;
}

type Results = Pick<RunResults, 'attempts' | 'faults'>;

/** More than the few retries that HTTP clients make by default. */
const STORM_FACTOR = 5;
const LINKS_SHOWN_MAX = 3;

export function attemptNotes({ attempts, faults }: Results): readonly AttemptNote[] {
  const { actions = [], links = [] } = attempts ?? {};
  const retried = actions
    .filter(({ attemptsMax }) => attemptsMax > 1)
    .map(
      (each) =>
        `${each.name} ${(each.attempts / each.count).toFixed(1)} (at most ${each.attemptsMax})`,
    );
  const busiest = links
    .filter(({ underFaults }) => underFaults.actions > 0)
    .sort((a, b) => growthOf(b) - growthOf(a))
    .slice(0, LINKS_SHOWN_MAX);
  return [
    ...(retried.length === 0
      ? []
      : [{ text: `attempts per action by clients: ${retried.join(', ')}`, isWarning: false }]),
    ...busiest.map((link) => linkNote(link, faults)),
    ...links.flatMap(({ from, to, unmatched }) => {
      if (unmatched === undefined) return [];
      const text = `the stub ${to} had no reply for ${count(unmatched, 'request')} from ${from}; see nodes/${to}.log`;
      return { text, isWarning: true };
    }),
  ];
}

export function ratioText(counts: AttemptCounts): string {
  return counts.actions === 0 ? 'no action' : perAction(counts).toFixed(1);
}

/** `45.0 during f2 (kill)`. */
export function peakText({ peak }: LinkAttempts, faults: Results['faults']): string | null {
  if (peak === undefined) return null;
  const kind = faults.find(({ id }) => id === peak.fault)?.kind;
  return `${ratioText(peak)} during ${peak.fault} (${kind})`;
}

function linkNote(link: LinkAttempts, faults: Results['faults']): AttemptNote {
  const { from, to, calm, underFaults } = link;
  const isWarning = growthOf(link) > STORM_FACTOR;
  const parts = [
    `${ratioText(calm)} without faults`,
    `${ratioText(underFaults)} under faults`,
    peakText(link, faults) ?? [],
  ].flat();
  const remark = isWarning ? '; possibly a retry storm' : '';
  return {
    text: `attempts per action on ${from} → ${to}: ${parts.join(', ')}${remark}`,
    isWarning,
  };
}

function growthOf({ calm, underFaults, peak }: LinkAttempts): number {
  return calm.actions === 0 ? 0 : perAction(peak ?? underFaults) / Math.max(1, perAction(calm));
}
