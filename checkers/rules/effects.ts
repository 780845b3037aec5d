// Compares the ids that an observation returned with the outcomes that clients saw. An
// indeterminate action may appear once or not at all. Ids that no action used are ignored, so a
// table may hold other rows.

import { clip, count, formatNumber, sentenceList } from '../../src/base/text.ts';
import type { Anomaly, CheckResult } from '../checker.ts';
import type { RecordedFault } from '../fault-windows.ts';
import { countIds } from './ids.ts';
import type { EffectCondition, Observation } from './rule.ts';
import { type Action, isAcknowledged } from './rule-log.ts';
import { eventsOf, faultsBetween, NAMED_MAX, traceOf } from './trace.ts';

/** `details` lists this many ids. */
export const LISTED_MAX = 1_000;

/** The rows with one id, and the actions that have it. A server that lost data may reuse an id. */
export interface Tally {
  rows: number;
  failed: number;
  acknowledged: number;
  notFailed: number;
}

export function talliesOf(actions: readonly Action[]): ReadonlyMap<string, Tally> {
  const tallies = new Map<string, Tally>();
  for (const { id, completion } of actions) {
    const tally = tallies.get(id) ?? { rows: 0, failed: 0, acknowledged: 0, notFailed: 0 };
    if (completion?.type === 'fail') tally.failed += 1;
    else tally.notFailed += 1;
    tallies.set(id, tally);
  }
  return tallies;
}

/** Whether an id has more rows than the condition allows. */
export function hasSurplus({ kind }: EffectCondition, { rows, failed, notFailed }: Tally): boolean {
  if (kind === 'notIfFailed') return failed > 0 && rows > notFailed;
  return kind !== 'atLeastOnce' && rows > Math.max(1, notFailed);
}

export function requiresEffect({ kind }: EffectCondition): boolean {
  return kind === 'exactlyOnce' || kind === 'atLeastOnce';
}

export function hasConstantId(
  { by }: Pick<EffectCondition, 'by'>,
  actions: readonly Action[],
): boolean {
  return by !== undefined && actions.length > 2 && actions.every(({ id }) => id === actions[0]?.id);
}

interface Violation {
  readonly kind: string;
  readonly isShownBy: (
    condition: EffectCondition,
    tally: Tally,
    action: Action,
    observation: Observation,
  ) => boolean;
  /** Follows "3 requests to POST /orders". */
  readonly text: string;
}

const violations: readonly Violation[] = [
  {
    kind: 'duplicate-effect',
    isShownBy: (condition, tally) =>
      condition.kind !== 'notIfFailed' && hasSurplus(condition, tally),
    text: 'took effect more than once',
  },
  {
    kind: 'lost-effect',
    isShownBy: (condition, { rows, acknowledged }, action, observation) =>
      requiresEffect(condition) && rows < acknowledged && isAcknowledged(action, observation),
    text: 'had no effect despite an acknowledgement',
  },
  {
    kind: 'effect-of-failed-action',
    isShownBy: (condition, tally, { completion }) =>
      condition.kind === 'notIfFailed' &&
      hasSurplus(condition, tally) &&
      completion?.type === 'fail',
    text: 'failed but took effect',
  },
];

export type EffectCounts = {
  readonly acknowledged: number;
  readonly failed: number;
  /** The actions whose id is among the rows, and the acknowledged ones among those. */
  readonly observed: number;
  readonly observedAcknowledged: number;
};

/** `all` are the rule's observations. A loss counts only if one of them shows an effect. */
export function checkEffects(
  condition: EffectCondition,
  actions: readonly Action[],
  observation: Observation,
  all: readonly Observation[],
  faults: readonly RecordedFault[],
): CheckResult {
  const odd = observation.rows.find((row) => typeof row === 'object' && row !== null);
  if (odd !== undefined) {
    return { verdict: 'unknown', reason: `expected one id per row, got ${rowText(odd)}` };
  }
  const byId = talliesOf(actions);
  const times = countIds(observation.rows, byId);
  const timesOf = ({ id }: Action): number => times.get(id) ?? 0;
  const tallies = actions.map((action) => {
    const tally = byId.get(action.id) as Tally;
    tally.rows = timesOf(action);
    if (isAcknowledged(action, observation)) tally.acknowledged += 1;
    return tally;
  });
  if (hasConstantId(condition, actions)) {
    const reason = `every ${condition.action} captured ${rowText(actions[0]?.id)} as ${condition.by}; by needs a value that identifies one request`;
    return { verdict: 'unknown', reason };
  }
  const anomalies = violations.flatMap((violation): Anomaly[] => {
    const found = actions.filter((each, at) =>
      violation.isShownBy(condition, tallies[at] as Tally, each, observation),
    );
    return found.length === 0
      ? []
      : [anomalyOf(violation, condition, found, timesOf, observation, faults)];
  });
  const acknowledged = actions.filter((action) => isAcknowledged(action, observation));
  const failed = actions.filter(({ completion }) => completion?.type === 'fail').length;
  const observed = actions.filter((_, at) => (tallies[at] as Tally).rows > 0);
  const statistics: EffectCounts = {
    acknowledged: acknowledged.length,
    failed,
    observed: observed.length,
    observedAcknowledged: observed.filter((action) => isAcknowledged(action, observation)).length,
  };
  if (anomalies.length > 0 && (statistics.observed > 0 || showsEffect(all, actions))) {
    return { verdict: 'invalid', anomalies, statistics };
  }
  if (statistics.observedAcknowledged > 0) return { verdict: 'valid', statistics };
  return {
    verdict: 'unknown',
    reason: whyUnseen(condition, acknowledged, observation),
    statistics,
  };
}

export function showsEffect(
  observations: readonly Observation[],
  actions: readonly Action[],
): boolean {
  const ids = new Set(actions.map(({ id }) => id));
  return observations.some(({ changes }) =>
    [...countIds(changes.added, ids).keys()].some((id) => ids.has(id)),
  );
}

function whyUnseen(
  { action, by = 'id' }: EffectCondition,
  acknowledged: readonly Action[],
  { rows }: Observation,
): string {
  if (acknowledged.length === 0) return `no ${action} was acknowledged`;
  const none = `the observation returned none of the ${count(acknowledged.length, 'acknowledged id')}`;
  const got =
    rows.length === 0 ? 'no rows' : `${count(rows.length, 'row')}, such as ${rowText(rows.at(-1))}`;
  return `${none} (it has ${got}); check that it selects the {${by}} of ${action}, and that ${action} takes effect`;
}

export function rowText(row: unknown): string {
  return clip(JSON.stringify(row), 120);
}

function anomalyOf(
  { kind, text }: Violation,
  { request }: EffectCondition,
  found: readonly Action[],
  timesOf: (action: Action) => number,
  observation: Observation,
  faults: readonly RecordedFault[],
): Anomaly {
  const named = examplesOf(found, faults);
  const examples = named.map((action) => {
    const facts = [
      ...(timesOf(action) > 1 ? [`${timesOf(action)} times`] : []),
      ...faultClause(action, observation, faults),
    ];
    return facts.length === 0 ? action.id : `${action.id} (${facts.join(', ')})`;
  });
  const more = found.length > NAMED_MAX ? [`${formatNumber(found.length - NAMED_MAX)} more`] : [];
  return {
    kind,
    summary: `${count(found.length, 'request')} to ${request} ${text}: ${sentenceList([...examples, ...more])}.`,
    ops: eventsOf(named),
    details: {
      count: found.length,
      actions: found.slice(0, LISTED_MAX).map((action) => ({
        id: action.id,
        times: timesOf(action),
        operation: action.invocation.index,
        faults: faultsDuring(action, faults).map(({ id }) => id),
      })),
      ...traceOf(named, observation, faults, (found[0] as Action).invocation.time),
    },
  };
}

/** The faults during the request, or else those between its response and the observation. */
export function faultClause(
  action: Action,
  observation: Observation,
  faults: readonly RecordedFault[],
): readonly string[] {
  const nameOf = ({ kind, id }: RecordedFault): string => `${kind} ${id}`;
  const during = faultsDuring(action, faults);
  if (during.length > 0) return [`during ${sentenceList(during.map(nameOf))}`];
  const [next, ...later] = faultsBetween(action.invocation.time, observation.time, faults);
  if (next === undefined) return [];
  return [
    `before ${nameOf(next)}${later.length > 0 ? ` and ${count(later.length, 'more fault')}` : ''}`,
  ];
}

/**
 * Prefers the first action of each fault, so that one fault does not hide the others, and then the
 * last action, which is closest to a crash that lost all earlier ones.
 */
export function examplesOf(
  found: readonly Action[],
  faults: readonly RecordedFault[],
): readonly Action[] {
  const firsts = faults.flatMap(
    (fault) => found.find((action) => faultsDuring(action, [fault]).length > 0) ?? [],
  );
  return [...new Set([...firsts, ...found.slice(-1), ...found])]
    .slice(0, NAMED_MAX)
    .sort((a, b) => a.invocation.index - b.invocation.index);
}

function faultsDuring(
  { invocation, completion }: Action,
  faults: readonly RecordedFault[],
): readonly RecordedFault[] {
  const end = completion?.time ?? Number.POSITIVE_INFINITY;
  return faultsBetween(invocation.time, end, faults);
}
