// The gaps and warnings of a sweep: one line for each cause, with a short remedy.

import { groupBy } from '../../../../checkers/group-by.ts';
import { count } from '../../../base/text.ts';
import type { Premise } from '../../../faults/vocabulary/scenario.ts';
import { coverageLimits } from '../../../sweep/coverage-limits.ts';
import type { SweepResults } from '../../../sweep/types.ts';
import { codedText, warningKind } from '../../../verdict/coded-text.ts';
import type { CoverageLimit } from '../../../verdict/limits.ts';
import { limitLabels, shownLimits } from '../../../verdict/limits.ts';
import { isGap } from '../../../verdict/weight.ts';
import { labelled, listWithin, type Row, TEXT_COLUMNS } from './rows.ts';
import type { RunDetails } from './types.ts';

const MORE_TIME = 'raise `failoverWithin` or --rate';

/** A run can store a remedy that suits its system better. */
const PREMISES: Readonly<Record<Premise, readonly [cause: string, remedy: string]>> = {
  roles: ['the leader changed too early', 'use fewer --jobs'],
  shard: ['unknown replicas', 'report roles and shards with `status`'],
  failover: ['no failover', 'see docs/reference/reasons.md#no-failover'],
  quorum: ['the majority served no write', 'raise `failoverWithin`'],
  writes: ['the other nodes served no write', MORE_TIME],
  reads: ['the other nodes served no read', MORE_TIME],
  snapshot: ['no snapshot install', 'see "Snapshots" in docs/clusters/scenarios.md'],
  repair: ['a snapshot replaced the log', 'keep a longer log, such as 50 entries'],
  transfer: ['the leadership did not move', 'check the nemesis with `deposesLeader`'],
  promotion: ['the node was not elected', 'retry, with equal election priorities'],
  absence: [
    'Kubernetes restarted a node early',
    'see "Faults" in docs/reference/attach-kubernetes.md',
  ],
  return: ['a pod waited for a faulty one', 'set `podManagementPolicy: Parallel`'],
};

/** These follow the subjects. The text of any other limit is short, or cannot be derived from its code. */
const CAUSES: Readonly<Partial<Record<CoverageLimit['code'], string>>> = {
  'level-not-covered': 'optional level not covered; require it with --level, and raise --budget',
  'maintenance-failed':
    'maintenance command failed; check that it works while a node is down (see the report)',
  'sync-assumed':
    'power losses kept some unsynced data (see the report); if `disks.syncFirstStart` is set, try without it',
  'unsent-data-kept':
    'power losses kept queued packets, because a firewall rule failed; `ordeal doctor` checks iptables',
};

/** Without the limits of levels that were not requested. The most important come first. */
export function relevantLimits(results: SweepResults): readonly CoverageLimit[] {
  const usesEvents = results.selection.levels?.join() !== 'scenarios';
  // The reason for an incomplete sweep says why a required level did not finish.
  const isExplained = (name: string | undefined): boolean =>
    results.reasons.length > 0 &&
    results.levels?.some(({ level, isRequired }) => level === name && isRequired) === true;
  return shownLimits(coverageLimits(results))
    .filter(({ code, subject }) => code !== 'level-not-covered' || !isExplained(subject))
    .filter(({ code }) => usesEvents || code !== 'events-unseen');
}

/** For the verdict line, which counts several scenarios instead of naming them. */
export function gapNames(limits: readonly CoverageLimit[]): readonly string[] {
  const scenarios = limits.filter(
    ({ code, subject }) =>
      subject && (code === 'scenario-not-reached' || code === 'scenario-skipped'),
  );
  const names = limits.flatMap((limit) =>
    scenarios.length > 1 && scenarios.includes(limit)
      ? count(scenarios.length, 'scenario')
      : (nameOf(limit) ?? []),
  );
  return [...new Set(names)];
}

export function gapRows(limits: readonly CoverageLimit[], details: RunDetails): readonly Row[] {
  const textOf = (limit: CoverageLimit): string => causeOf(limit, details) ?? limit.text;
  const groups = groupBy(limits, (limit) => codedText({ ...limit, text: textOf(limit) }));
  return [...groups].flatMap(([coded, same]) => {
    const [first] = same;
    if (first === undefined) return [];
    const subjects = same.flatMap((limit) => (causeOf(limit, details) && limit.subject) || []);
    const listed = listWithin(subjects, TEXT_COLUMNS - `: ${coded}`.length);
    const text = listed === '' ? coded : `${first.code}: ${listed}: ${textOf(first)}`;
    const line = labelled(warningKind(first), text, isGap(first) ? 'unknown' : 'dim');
    return { line, name: first.code };
  });
}

function causeOf({ code, subject = '' }: CoverageLimit, details: RunDetails): string | undefined {
  const unmet = code === 'scenario-not-reached' ? details.unmet.get(subject) : undefined;
  // A later release may have stored another premise.
  if (unmet === undefined || !Object.hasOwn(PREMISES, unmet.premise)) return CAUSES[code];
  const [cause, remedy] = PREMISES[unmet.premise];
  return `${cause}; ${unmet.remedy ?? remedy}`;
}

/** Undefined for a warning that leaves nothing untested. */
function nameOf({ code, subject }: CoverageLimit): string | undefined {
  const label = limitLabels[code];
  return (subject && label?.of?.(subject)) || label?.general;
}
