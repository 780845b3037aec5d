// Checks that each request took effect in all parts of a distributed change or in none, whatever its
// client was told. The parts are not one snapshot, so a request in progress looks partial for a moment.

import { type Json, type JsonObject, objectIn } from '../../src/base/json.ts';
import { count, formatNumber, sentenceList } from '../../src/base/text.ts';
import type { Anomaly, CheckResult } from '../checker.ts';
import type { RecordedFault } from '../fault-windows.ts';
import { examplesOf, faultClause, hasConstantId, LISTED_MAX, rowText } from './effects.ts';
import { idOf, idOfAction, idsInside } from './ids.ts';
import { type PartOutcome, PartRows, type RequestState } from './part-rows.ts';
import type { AtomicCondition, Observation } from './rule.ts';
import { type Action, isAcknowledged, type RuleLog } from './rule-log.ts';
import { eventsOf, NAMED_MAX, traceOf } from './trace.ts';

export const PARTIAL_EFFECT = 'partial-effect';
export const STAYS_PREPARED = 'stays-prepared';

export type AtomicCounts = {
  /** The requests that are in all parts, in none, and in only some. */
  readonly complete: number;
  readonly absent: number;
  readonly partial: number;
  /** Those of `absent` that have a compensation, and those that were acknowledged and have none. */
  readonly compensated: number;
  readonly acknowledgedAbsent: number;
  /** How many of the first or the last acknowledged requests in a row are not in all parts. */
  readonly missingInRow: number;
  readonly prepared: number;
};

interface Checked {
  readonly condition: AtomicCondition;
  /** The requests that had ended when the observation began. */
  readonly actions: readonly Action[];
  readonly observation: Observation;
  readonly rows: PartRows;
  readonly faults: readonly RecordedFault[];
}

/** With `previous`, only a request or transaction that was also unfinished there is a violation. */
export function checkAllOrNothing(
  name: string,
  condition: AtomicCondition,
  log: RuleLog,
  observation: Observation,
  faults: readonly RecordedFault[],
  previous?: Observation,
): CheckResult {
  const all = log.identified(condition);
  const known = new Set(all.map(({ id }) => id));
  const rows = new PartRows(observation.rows, known);
  const reason = whyUnreadable(condition, all, rows);
  if (reason !== null) return { verdict: 'unknown', reason };
  const actions = all.filter(
    ({ completion }) => completion !== null && completion.index < observation.invoked,
  );
  const atStart = new PartRows(log.baseline(name)?.rows ?? [], known);
  const states = actions.map(({ id }) => rows.stateOf(condition, id));
  const partial = actions.filter((_, at) => states[at] === 'partial');
  const prepared = [...rows.prepared].filter(([gid]) => !atStart.prepared.has(gid));
  const checked = { condition, actions, observation, rows, faults };
  const statistics = { ...countsOf(checked, states), prepared: prepared.length };
  const unknown = (text: string): CheckResult => ({ verdict: 'unknown', reason: text, statistics });
  const before = previous && new PartRows(previous.rows, known);
  const lasting = partial.filter(
    ({ id }) => !before || before.stateOf(condition, id) === 'partial',
  );
  const stuck = prepared.filter(([gid]) => before?.prepared.has(gid) ?? true);
  const doubt = whyUnmatched(checked, statistics, everSeen(name, log, known));
  const anomalies = [
    ...(lasting.length > 0 && doubt === null ? [partialAnomaly(checked, lasting)] : []),
    ...(stuck.length > 0 && log.baseline(name) !== null ? [preparedAnomaly(checked, stuck)] : []),
  ];
  if (anomalies.length > 0) return { verdict: 'invalid', anomalies, statistics };
  if (doubt !== null) return unknown(doubt);
  if (stuck.length > 0)
    return unknown('the prepared transactions were not observed before the first action');
  if (partial.length + prepared.length > 0)
    return unknown('requests were still in progress at the last observation; raise within');
  const unclaimed = condition.by === undefined ? null : whyUnclaimed(checked, log, atStart);
  return unclaimed === null ? { verdict: 'valid', statistics } : unknown(unclaimed);
}

function whyUnreadable(
  condition: AtomicCondition,
  actions: readonly Action[],
  { odd }: PartRows,
): string | null {
  if (odd !== undefined) return `expected one id per row, got ${rowText(odd.row)} in ${odd.label}`;
  return hasConstantId(condition, actions)
    ? `every ${condition.action} captured ${rowText(actions[0]?.id)} as ${condition.by}; by needs a value that identifies one request`
    : null;
}

/** `states` are those of the actions. */
function countsOf(
  { condition, actions, rows, observation }: Checked,
  states: readonly RequestState[],
): Omit<AtomicCounts, 'prepared'> {
  const counts = { complete: 0, absent: 0, partial: 0, compensated: 0, acknowledgedAbsent: 0 };
  const areComplete: boolean[] = [];
  for (const [at, action] of actions.entries()) {
    const state = states[at] as RequestState;
    counts[state]++;
    if (isAcknowledged(action, observation)) areComplete.push(state === 'complete');
    if (state !== 'absent') continue;
    if (condition.parts.some((part) => rows.outcomeOf(part.name, action.id) === 'compensated'))
      counts.compensated++;
    else if (isAcknowledged(action, observation)) counts.acknowledgedAbsent++;
  }
  const last = areComplete.length - 1 - areComplete.lastIndexOf(true);
  return { ...counts, missingInRow: Math.max(areComplete.indexOf(true), last) };
}

/** The rows that appeared after the first action, also if they have disappeared again. */
function everSeen(name: string, log: RuleLog, known: ReadonlySet<string>): PartRows {
  const later = log.observed(name).observations.filter((each) => each !== log.baseline(name));
  return new PartRows(
    later.flatMap(({ changes }) => changes.added),
    known,
  );
}

/** Null if the parts have shown that they select the ids of the same requests. */
function whyUnmatched(
  { condition, actions }: Checked,
  { complete, partial }: AtomicCounts,
  seen: PartRows,
): string | null {
  const { action, by = 'id', parts } = condition;
  const remedy = `check that it selects the {${by}} of ${action}`;
  const blind = parts.find(({ name }) => !seen.hasKnownId(name));
  if (blind !== undefined) {
    const example = seen.exampleOf(blind.name);
    const got = example === undefined ? 'no new rows' : `rows such as ${rowText(example)}`;
    return `the part ${blind.name} returned the id of no request (it has ${got}); ${remedy}, and that ${action} takes effect`;
  }
  const isShared = ({ id }: Action): boolean => parts.every(({ name }) => seen.has(name, id));
  if (!actions.some(isShared))
    return `no ${action} was in all of ${sentenceList(parts.map(({ name }) => name))}, so their ids never match; each part must have a row for each complete request`;
  if (complete + partial === 0)
    return `no ${action} remained in all parts; check that no compensation selects complete requests`;
  const unread = parts.find(({ name }) => seen.hasForeignCompensation(name));
  return unread === undefined
    ? null
    : `the compensation of ${unread.name} returned new rows, but the id of no request; ${remedy}`;
}

/** With `by`, a request that timed out has no known id, so its rows can only be compared with each other. */
function whyUnclaimed(
  { condition, observation }: Checked,
  log: RuleLog,
  atStart: PartRows,
): string | null {
  const claimed = new Set([
    ...atStart.values,
    ...log
      .allActions()
      .map(({ invocation, completion }) => idOfAction(invocation, completion, condition.by)),
  ]);
  const rows = new PartRows(observation.rows, { has: () => true });
  const id = [...rows.values].find(
    (each) =>
      ![each, ...idsInside(each)].some((one) => claimed.has(one)) &&
      rows.stateOf(condition, each) === 'partial',
  );
  if (id === undefined) return null;
  return `a violation may be hidden in ${rowText(id)}, which no request captured (${outcomesText(outcomesOf(condition, rows, id))}); send {id} with the request and observe that, or select only the rows of this action`;
}

function outcomesOf(
  { parts }: AtomicCondition,
  rows: PartRows,
  id: string,
): readonly { readonly part: string; readonly service?: string; readonly outcome: PartOutcome }[] {
  return parts.map(({ name, service }) => ({
    part: name,
    ...(service !== undefined && { service }),
    outcome: rows.outcomeOf(name, id),
  }));
}

/** `credit applied, debit missing`. */
function outcomesText(outcomes: ReturnType<typeof outcomesOf>): string {
  return outcomes.map(({ part, outcome }) => `${part} ${outcome}`).join(', ');
}

function partialAnomaly(checked: Checked, found: readonly Action[]): Anomaly {
  const { condition, rows, observation, faults } = checked;
  const named = examplesOf(found, faults);
  const examples = named.map((action) => {
    const facts = [
      outcomesText(outcomesOf(condition, rows, action.id)),
      responseText(action),
      ...faultClause(action, observation, faults),
    ];
    return `${action.id} (${facts.join('; ')})`;
  });
  return {
    kind: PARTIAL_EFFECT,
    summary: `${count(found.length, 'request')} to ${condition.request} took effect only in part: ${listText(examples, found.length)}.`,
    ops: eventsOf(named),
    details: detailsOf(checked, found, named),
  };
}

function preparedAnomaly(checked: Checked, stuck: readonly (readonly [string, string])[]): Anomaly {
  const { condition, actions, observation } = checked;
  const ids = new Set(stuck.flatMap(([gid]) => [idOf(gid), ...idsInside(gid)]));
  const found = actions.filter(({ id }) => ids.has(id));
  const named = examplesOf(found, checked.faults);
  const examples = stuck.slice(0, NAMED_MAX).map(([gid, part]) => {
    const { service = part } = condition.parts.find(({ name }) => name === part) ?? {};
    return `${rowText(gid)} in ${service}`;
  });
  return {
    kind: STAYS_PREPARED,
    summary: `${count(stuck.length, 'transaction')} stayed prepared, with neither a commit nor a rollback: ${listText(examples, stuck.length)}.`,
    ops: eventsOf(named, observation.invoked, observation.completed),
    details: {
      ...detailsOf(checked, found, named),
      count: stuck.length,
      transactions: stuck.slice(0, LISTED_MAX).map(([gid]) => gid),
    },
  };
}

function detailsOf(
  { condition, rows, observation, faults }: Checked,
  found: readonly Action[],
  named: readonly Action[],
): JsonObject {
  const trace = traceOf(named, observation, faults, found[0]?.invocation.time ?? 0);
  return {
    count: found.length,
    actions: found
      .slice(0, LISTED_MAX)
      .map(({ id, invocation }) => ({ id, operation: invocation.index })),
    ...trace,
    requests: named.map(({ id }, at) => ({
      ...objectIn((trace['requests'] as readonly Json[])[at]),
      parts: outcomesOf(condition, rows, id),
    })),
  };
}

function responseText({ completion }: Action): string {
  if (completion?.type === 'ok') return 'acknowledged';
  return completion?.type === 'fail' ? 'reported as failed' : 'result unknown to the client';
}

function listText(examples: readonly string[], total: number): string {
  const more = total > examples.length ? [`${formatNumber(total - examples.length)} more`] : [];
  return sentenceList([...examples, ...more]);
}
