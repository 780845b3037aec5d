// The witness of a run's findings, and the faults, role changes and log lines around each part of it.

import { formatMoment } from '../../base/duration.ts';
import type { History } from '../../history/types.ts';
import type { RunResults } from '../../results/run.ts';
import { faultText, gapNs, isActive } from '../faults.ts';
import { nodeOf, type Operation, operationsAt, operationText, type Span } from '../operations.ts';
import { leadingFindings } from './account.ts';
import { exitDetails, type Finding, insideDetails } from './anomaly-details.ts';

/** Covers a typical election before an operation. */
const BEFORE_NS = 2e9;
/** Covers buffered logs and the interval of status polls. */
const AFTER_NS = 1e9;
/** A server keeps working on a request after its client has timed out. */
const AFTER_TIMEOUT_NS = 5e9;

/** These limits keep one operation's context on a screen, and the whole on a few. */
const OPERATIONS_MAX = 12;
const ANCHORS_MAX = 24;
const FAULTS_MAX = 4;
const ROLE_CHANGES_MAX = 6;

export interface WitnessEvent {
  readonly time: number;
  readonly type: 'witness' | 'fault' | 'role' | 'log';
  readonly node?: string | undefined;
  readonly text: string;
  /** Of an operation: the index of its invocation. */
  readonly index?: number;
  /** Of a log line: how often all nodes logged this message, with any values. */
  readonly times?: number;
}

/** An operation of a witness, or the moment of a finding without operations. */
export interface Anchor extends Span {
  readonly event: WitnessEvent;
  /** The period in which other events belong to it. */
  readonly window: Span;
}

export interface WitnessContext {
  /** Each in order of time. Operations whose windows overlap share a period. */
  readonly periods: readonly (readonly WitnessEvent[])[];
  /** Set if the logs were too large to read completely. */
  readonly isSampled: boolean;
}

export const WITNESS_TITLE = 'Around the witness';

export function witnessLegend({ isSampled }: WitnessContext): string {
  const scope = isSampled ? 'a sample of the large logs' : 'all logs';
  return `faults, role changes and rare log lines; ×N counts similar lines in ${scope}`;
}

export function labelOf({ type, times }: WitnessEvent): string {
  return times === undefined ? type : `${type} ×${times}`;
}

export function anchorsOf(results: RunResults, history: History): readonly Anchor[] {
  const all = leadingFindings(results).flatMap((finding) => anchorsOfFinding(finding, history));
  return [...new Map(all.map((anchor) => [anchor.event.text, anchor])).values()].slice(
    0,
    ANCHORS_MAX,
  );
}

export function anchorsOfFinding(finding: Finding, history: History): readonly Anchor[] {
  const exit = exitDetails(finding);
  const time = (insideDetails(finding) ?? exit)?.time;
  if (time !== undefined) {
    const event: WitnessEvent = {
      time,
      type: 'witness',
      node: exit?.node,
      text: finding.anomaly.kind,
    };
    return [anchorOf(event, time, AFTER_NS)];
  }
  const operations = operationsAt(history, finding.anomaly.ops);
  // The cause is usually at the start of a long witness, and the symptom at its end.
  return operations
    .toSpliced(OPERATIONS_MAX / 2, Math.max(0, operations.length - OPERATIONS_MAX))
    .map((operation) => anchorOfOperation(operation, operations));
}

function anchorOfOperation(operation: Operation, witness: readonly Operation[]): Anchor {
  const { invoke, completion } = operation;
  const { time, index, process } = invoke;
  const until = completion === null ? '' : `, at ${formatMoment(completion.time)}`;
  const text = `#${index} process ${process}: ${operationText(operation, witness)}${until}`;
  const isOpen = completion === null || completion.type === 'info';
  return anchorOf(
    { time, type: 'witness', node: nodeOf(operation), text, index },
    completion?.time ?? time,
    isOpen ? AFTER_TIMEOUT_NS : AFTER_NS,
  );
}

function anchorOf(event: WitnessEvent, to: number, afterNs: number): Anchor {
  return {
    event,
    from: event.time,
    to,
    window: { from: event.time - BEFORE_NS, to: to + afterNs },
  };
}

/** Zero for a time within the span. */
export function distanceNs({ from, to }: Span, time: number): number {
  return Math.max(0, from - time, time - to);
}

export function isNear({ window }: Anchor, time: number): boolean {
  return distanceNs(window, time) === 0;
}

export function faultsNear(
  { from, to, window }: Anchor,
  { faults }: RunResults,
): readonly WitnessEvent[] {
  return faults
    .filter((fault) => isActive(fault, window.from, window.to))
    .sort((a, b) => gapNs(a, from, to) - gapNs(b, from, to))
    .slice(0, FAULTS_MAX)
    .map(({ id, kind, resolved, injectedAt, healedAt }) => ({
      time: injectedAt,
      type: 'fault',
      text: `${id} ${faultText(kind, resolved)}, until ${formatMoment(healedAt)}`,
    }));
}

export function roleChangesNear(
  anchor: Anchor,
  changes: readonly WitnessEvent[],
): readonly WitnessEvent[] {
  return changes
    .filter(({ time }) => isNear(anchor, time))
    .sort((a, b) => distanceNs(anchor, a.time) - distanceNs(anchor, b.time))
    .slice(0, ROLE_CHANGES_MAX);
}

/** Empty if nothing happened near any anchor. */
export function periodsOf(
  anchors: readonly Anchor[],
  eventsNear: (anchor: Anchor) => readonly WitnessEvent[],
): WitnessContext['periods'] {
  const groups: Map<string, WitnessEvent>[] = [];
  let end = Number.NEGATIVE_INFINITY;
  for (const anchor of anchors.toSorted((a, b) => a.from - b.from)) {
    if (anchor.window.from > end) groups.push(new Map());
    end = Math.max(end, anchor.window.to);
    for (const event of [...eventsNear(anchor), anchor.event])
      groups.at(-1)?.set(JSON.stringify(event), event);
  }
  const periods = groups.map((events) => [...events.values()].sort((a, b) => a.time - b.time));
  return periods.flat().length > anchors.length ? periods : [];
}
