// Ends a run whose `status.role` or `status.shard` matches nothing. It could pass as a run of a
// leaderless system, without a failover.

import { InputError } from '../../base/errors.ts';
import type { Statuses } from '../../faults/survey.ts';
import { nodeNames } from '../../system/node-names.ts';
import { claimsToLead, MISSING_ROLE, MISSING_SHARD } from '../../system/roles.ts';
import type { LiveRun } from '../live/live-run.ts';
import { statusesOf } from '../live/monitor.ts';
import type { PreparedRun } from './prepare.ts';
import { defaultLimitMs } from './recover.ts';

interface StatusField {
  readonly name: string;
  /** The detail of a status that explains why the field is missing. */
  readonly detail: string;
  readonly isReported: (statuses: Statuses) => boolean;
  readonly hint: string;
}

const FIELDS: readonly StatusField[] = [
  {
    name: 'role',
    detail: MISSING_ROLE,
    isReported: hasRole,
    hint: 'correct the path or the patterns; if the nodes have no roles, use `ready` in place of `status`',
  },
  {
    name: 'shard',
    detail: MISSING_SHARD,
    isReported: (statuses) =>
      [...statuses.values()].some((status) => (status?.shard ?? status?.shards) !== undefined),
    hint: 'correct the path, or remove it if the cluster has no shards',
  },
];

/** A response may lack a field until the first election, or on all nodes except the leader. */
export async function requireRole(run: PreparedRun, live: LiveRun): Promise<void> {
  // The roles of one group must not hide a wrong path in the status of another.
  const groups = run.dependencies.system.groups?.(nodeNames(run.spec));
  for (const group of groups ?? [null]) {
    // An elector may share the status of a sharded group without having shards.
    const isElector = groups?.some(({ electedBy }) => electedBy === group?.name);
    const fields = FIELDS.filter(({ detail }) => !isElector || detail !== MISSING_SHARD);
    const select = (all: Statuses): Statuses => (group ? statusesOf(group.nodes, all) : all);
    for (const field of fields) await requireField(run, live, field, select);
  }
}

async function requireField(
  run: PreparedRun,
  live: LiveRun,
  { name, detail, isReported, hint }: StatusField,
  select: (statuses: Statuses) => Statuses,
): Promise<void> {
  const { system, observer } = run.dependencies;
  const { monitor, signals, exits } = live;
  const hasField = (statuses: Statuses): boolean => isReported(select(statuses));
  const message = [...select(monitor.last).values()]
    .map((status) => status?.details[detail])
    .find((text) => typeof text === 'string');
  if (message === undefined || run.points !== null || hasField(monitor.last)) return;
  const limitMs = system.recovery?.failoverWithinMs ?? defaultLimitMs(live);
  observer.warning?.(`waiting up to ${limitMs / 1_000} s for a ${name}: ${message}`);
  const signal = AbortSignal.any([signals.run, exits.signal]);
  if ((await monitor.until(hasField, limitMs, signal)) || signal.aborted) return;
  throw new InputError({
    message: `no node of ${system.name} reported a ${name}: ${message}`,
    hint,
  });
}

/** `node` is the role of the services that get no status request. */
function hasRole(statuses: Statuses): boolean {
  return [...statuses].some(
    ([node, status]) =>
      status !== null &&
      (claimsToLead(status, node) || (status.role !== 'node' && !(MISSING_ROLE in status.details))),
  );
}
