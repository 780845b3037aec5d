// The account of a failing run: what it happened to, in a sentence; the operations involved; the
// faults that were active then; the promise that was broken. Reports for terminals and for browsers
// tell the same one.

import type { Anomaly } from '../../../checkers/checker.ts';
import { promiseOf } from '../../../checkers/index.ts';
import { baseName } from '../../../checkers/result-names.ts';
import { formatMoment } from '../../base/duration.ts';
import { count, sentenceList } from '../../base/text.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { History } from '../../history/types.ts';
import type { RunResults } from '../../results/run.ts';
import { INSIDE } from '../../system/invariant.ts';
import { type FaultsThen, isActive } from '../faults.ts';
import { type Operation, operationsAt, type Span, spanOf } from '../operations.ts';
import {
  type CycleDetails,
  cycleDetails,
  type ExitDetails,
  eventsOf,
  exitDetails,
  type Finding,
  holdDetails,
  insideDetails,
  linearizabilityDetails,
  ruleDetails,
  type ShownInside,
} from './anomaly-details.ts';
import { diagnosedFindings, isDiagnosed, leadsDiagnosis } from './diagnoses.ts';
import { finalReadFaults } from './final-read-faults.ts';
import { heldTwice } from './held-twice.ts';
import { type LostWrite, lostWrites } from './lost-writes.ts';
import { type FaultGroup, faultGroupsOf } from './rule-faults.ts';
import { wentBack } from './went-back.ts';

/** A witness is a proof only as a whole, so it is shown whole if it fits on a screen. */
const WHOLE_MAX = 20;

/** The last operations of a longer witness, which include its symptom. */
const EXCERPT = 12;

export interface Account {
  readonly finding: Finding;
  /** What happened. Reports show only the first; a second is the checker's formal statement. */
  readonly sentences: readonly string[];
  /** The operations that the anomaly names, in order of invocation; at most the last few. */
  readonly operations: readonly Operation[];
  /** How many more there are before them. */
  readonly hidden: number;
  readonly faults: FaultsThen;
  /** For a business rule or a final read: the faults that may be the cause, in titled groups. */
  readonly faultGroups?: readonly FaultGroup[];
  /** For `explain --json`, and for runs that were stored without causes. */
  readonly losses: readonly LostWrite[];
  readonly exit: ExitDetails | null;
  /** Null where the checker states none. */
  readonly promise: string | null;
  /** The invariant that was broken first, be it this finding or what led to it; null: none was. */
  readonly inside: BrokenInside | null;
}

/** A broken invariant. */
export interface BrokenInside extends ShownInside {
  readonly kind: string;
  readonly summary: string;
}

/**
 * All anomalies, the most informative first. Overlapping holds of a lock need no explanation, so they
 * lead. Anomalies without a small witness come late, and internal invariants last. Among equals, the
 * checker whose guarantee the first diagnosis violates leads.
 */
export function findingsOf(results: RunResults): Finding[] {
  const findings = Object.entries(results.checkers).flatMap(([checker, result]) =>
    result.verdict === 'invalid' ? result.anomalies.map((anomaly) => ({ checker, anomaly })) : [],
  );
  const rank = ({ anomaly, checker }: Finding): number => {
    if (checker === INSIDE) return 3;
    return holdDetails(anomaly) !== null ? 0 : saysLittle(anomaly) ? 2 : 1;
  };
  const [first] = diagnosedFindings(results);
  const follows = ({ checker }: Finding): number =>
    Number(first === undefined || !leadsDiagnosis(checker, first.diagnosis.id));
  return findings.sort((a, b) => rank(a) - rank(b) || follows(a) - follows(b));
}

/**
 * The findings that get a full account, which are the first ones of `findingsOf`. Business rules are
 * independent, so all are explained. Other checkers usually report one bug many times.
 */
export function explainedFindings(results: RunResults): Finding[] {
  const findings = findingsOf(results);
  const hasRule = findings.some(({ anomaly }) => ruleDetails(anomaly) !== null);
  return hasRule ? findings.filter(({ checker }) => checker !== INSIDE) : findings.slice(0, 1);
}

/** Reports start with these: the diagnoses, then the explained findings of checkers without one. */
export function leadingFindings(results: RunResults): Finding[] {
  const others = explainedFindings(results).filter(
    ({ checker }) => !isDiagnosed(results.checkers[checker]),
  );
  return [...diagnosedFindings(results), ...others];
}

/**
 * A history without a linearization and without a few operations that show why: true, and of little
 * help.
 */
function saysLittle(anomaly: Anomaly): boolean {
  const details = linearizabilityDetails(anomaly);
  return details !== null && !details.selfContained;
}

/** `history` holds at least the operations of the finding. */
export function accountOf(finding: Finding, results: RunResults, history: History): Account {
  const { anomaly, checker } = finding;
  const inside = insideDetails(finding);
  const firstInside = findingsOf(results).find((each) => each.checker === INSIDE);
  const operations = operationsAt(history, anomaly.ops);
  const hidden = operations.length > WHOLE_MAX ? operations.length - EXCERPT : 0;
  const losses = lossesOf(finding, results, history);
  const exit = exitDetails(finding);
  const early = faultsThen(results.faults, relevantSpan(finding, operations, results));
  // The relevant span omits final reads, and a fault may have come before those.
  const isLater = early.when === 'not-yet' && inside === null && exit === null;
  const faults = isLater ? faultsThen(results.faults, spanOf(operations)) : early;
  const ofRule = faultGroupsOf(anomaly, operations, results.faults);
  const isExplained = ofRule.length > 0 || losses.length > 0 || exit !== null;
  const faultGroups = isExplained ? ofRule : finalReadFaults(anomaly, operations, early, results);
  return {
    finding,
    sentences: inside === null ? sentencesOf(anomaly, history) : [insideSentence(finding, inside)],
    operations: operations.slice(hidden),
    hidden,
    faults,
    ...(faultGroups.length > 0 && { faultGroups }),
    losses,
    exit,
    promise: inside?.promise ?? promiseOf(baseName(checker)),
    inside: firstInside === undefined ? null : brokenInside(firstInside),
  };
}

/** The evidence for a lost write may consist of reads. The checker's anomaly then has the write. */
function lossesOf(finding: Finding, results: RunResults, history: History): readonly LostWrite[] {
  const lossesIn = ({ anomaly }: Finding): readonly LostWrite[] =>
    lostWrites(operationsAt(history, anomaly.ops), results.faults);
  const own = lossesIn(finding);
  if (own.length > 0 || finding.diagnosis === undefined) return own;
  return explainedFindings(results)
    .filter(({ checker }) => checker === finding.checker)
    .flatMap(lossesIn);
}

/** When a finding with these operations happened; null if it has no time. */
export function relevantSpan(
  finding: Finding,
  operations: readonly Operation[],
  results: RunResults,
): Span | null {
  const event =
    insideDetails(finding) ?? exitDetails(finding) ?? lostWrites(operations, results.faults)[0];
  if (event !== undefined) return { from: event.time, to: event.time };
  return spanOf(beforeFinal(operations, results));
}

function brokenInside(finding: Finding): BrokenInside | null {
  const details = insideDetails(finding);
  const { kind, summary } = finding.anomaly;
  return details === null ? null : { ...details, kind, summary };
}

/** Clients lead the findings: where this is the first, none of them has seen anything wrong. */
function insideSentence({ anomaly }: Finding, { time }: ShownInside): string {
  return `An internal invariant was violated at ${formatMoment(time)}: ${anomaly.summary}. No client has observed it yet.`;
}

/** The cause as a clause without the key: a stale read in plain words, or the checker's summary. */
export function causeOf(anomaly: Anomaly, history: History): string {
  const stale = staleRead(anomaly, history);
  return stale === null ? anomaly.summary : `stale read: ${stale}`;
}

function staleRead(anomaly: Anomaly, history: History): string | null {
  const details = linearizabilityDetails(anomaly);
  if (details === null || !details.indexed) return null;
  return wentBack(details, operationsAt(history, eventsOf(anomaly)));
}

function sentencesOf(anomaly: Anomaly, history: History): readonly string[] {
  const where = anomaly.key === undefined ? '' : `On key ${anomaly.key}: `;
  const summary = `${where}${anomaly.summary.replace(/\.$/, '')}.`;
  const holds = holdDetails(anomaly);
  if (holds !== null) {
    const why = 'neither had released it, and neither lease can have expired on a correct clock';
    return [`${heldTwice(holds, anomaly.key)}: ${why}.`];
  }
  const cycle = cycleDetails(anomaly);
  if (cycle !== null) return [cycleSentence(cycle)];
  const details = linearizabilityDetails(anomaly);
  if (details === null || !details.indexed) return [summary];
  const formal = `${where}${details.failing.text} cannot be linearized (model ${details.model}): ${details.reason}.`;
  const stale = staleRead(anomaly, history);
  if (stale === null) return [formal];
  const on = anomaly.key === undefined ? '' : ` on key ${anomaly.key}`;
  return [`Stale read${on}: ${stale}.`, formal];
}

/** Edges of a cycle that a sentence can hold; the others are counted. */
const EDGES_SHOWN_MAX = 3;

/** `On keys k1 and k2: #4 comes before #6, because …; and #6 comes before #4, because ….` */
function cycleSentence({ cycle, steps }: CycleDetails): string {
  const keys = [...new Set(steps.map(({ key }) => key).filter((key) => key !== ''))];
  const where =
    keys.length === 0 ? '' : `On key${keys.length > 1 ? 's' : ''} ${sentenceList(keys)}: `;
  const reasons = steps
    .slice(0, EDGES_SHOWN_MAX)
    .map(({ from, to, text }) => `#${from} comes before #${to}, because ${text}`);
  const more = steps.length - reasons.length;
  const rest =
    more === 0
      ? ''
      : `; and so on through ${count(more, 'more transaction')}, back to #${cycle[0]}`;
  const joined = more === 0 ? reasons.join('; but ') : reasons.join('; ');
  return `${where}${joined}${rest}. No order of these transactions satisfies all of these dependencies.`;
}

/** Final reads only show what broke before; they count where there is nothing else. */
function beforeFinal(
  operations: readonly Operation[],
  { phasesNs }: RunResults,
): readonly Operation[] {
  const final = phasesNs.final ?? Number.POSITIVE_INFINITY;
  const before = operations.filter(({ invoke }) => invoke.time < final);
  return before.length === 0 ? operations : before;
}

/** The faults in force at that time. */
function faultsThen(faults: readonly FaultRecord[], span: Span | null): FaultsThen {
  if (faults.length === 0 || span === null) return { when: 'none-planned' };
  const { from, to } = span;
  const inOrder = [...faults].sort((a, b) => a.injectedAt - b.injectedAt);
  const active = inOrder.filter((fault) => isActive(fault, from, to));
  if (active.length > 0) return { when: 'then', faults: active };
  const before = inOrder.filter((fault) => fault.healedAt < from).at(-1);
  return before === undefined ? { when: 'not-yet' } : { when: 'before', faults: [before] };
}
