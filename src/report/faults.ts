// Faults as a person reads them: what was done, to whom, when, and what shows that it took effect.

import { groupBy } from '../../checkers/group-by.ts';
import { kindNamed } from '../../nemeses/index.ts';
import { formatElapsed, formatMoment } from '../base/duration.ts';
import { count, formatNumber } from '../base/text.ts';
import type { FaultRecord } from '../faults/fault-record.ts';
import { latenessNs } from '../faults/punctuality.ts';
import type { Doubt } from '../results/run.ts';
import type { ResolvedFault } from '../runtime/faults.ts';
import { metNothing } from '../verdict/untested/faults.ts';
import { type Line, span } from './line.ts';
import { recoveryText } from './overview/recovery.ts';

/** A longer list of faults is abridged to its first and last few. */
const LISTED_MAX = 20;
const LISTED_AT_EACH_END = 5;

/** The faults that matter to some operations: those active then, or else the last one before. */
export type FaultsThen =
  | { readonly when: 'then'; readonly faults: readonly FaultRecord[] }
  | { readonly when: 'before'; readonly faults: readonly [FaultRecord] }
  | { readonly when: 'not-yet' }
  | { readonly when: 'none-planned' };

/** Whether a fault was in force at some moment from `from` to `to` (nanoseconds, both included). */
export function isActive(fault: FaultRecord, from: number, to: number): boolean {
  return fault.injectedAt <= to && fault.healedAt >= from;
}

/** The time between a fault and a period; 0 if they overlap. */
export function gapNs(fault: FaultRecord, from: number, to: number): number {
  return Math.max(0, fault.injectedAt - to, from - fault.healedAt);
}

/** `f1  partition n1 n2 | n3 n4 n5`, with the moments. */
export function faultText(kind: string, resolved: ResolvedFault): string {
  return `${kind} ${resolvedText(resolved)}`;
}

/**
 * One line per fault, by the time of injection, in columns; with its evidence where `withEvidence`
 * is set.
 */
export function faultLines(faults: readonly FaultRecord[], withEvidence: boolean): Line[] {
  const inOrder = [...faults].sort((a, b) => a.injectedAt - b.injectedAt);
  const rows = inOrder.map((fault) => ({
    fault,
    id: fault.id,
    when: `${formatMoment(fault.injectedAt)} to ${formatMoment(fault.healedAt)}`,
    what: faultText(fault.kind, fault.resolved),
  }));
  const width = (column: 'id' | 'when' | 'what'): number =>
    Math.max(0, ...rows.map((row) => row[column].length));
  const widths = { id: width('id'), when: width('when'), what: Math.min(44, width('what')) };
  return rows.map(({ fault, id, when, what }) => {
    const head: Line = [
      span('dim', `${id.padEnd(widths.id)}  ${when.padEnd(widths.when)}  `),
      withEvidence ? what.padEnd(widths.what) : what,
    ];
    return withEvidence ? [...head, '  ', ...evidenceSpans(fault)] : head;
  });
}

/** Replaces the middle of a long list, which has one item for each fault, by a note. */
export function abridged<Item, Shown>(
  items: readonly Item[],
  show: (items: readonly Item[]) => readonly Shown[],
  note: (text: string) => Shown,
): readonly Shown[] {
  if (items.length <= LISTED_MAX) return show(items);
  const kept = [...items.slice(0, LISTED_AT_EACH_END), ...items.slice(-LISTED_AT_EACH_END)];
  const text = `… ${count(items.length - kept.length, 'more fault')} …`;
  return show(kept).toSpliced(LISTED_AT_EACH_END, 0, note(text));
}

/** Like `faultLines`, without the middle of a long list. */
export function someFaultLines(
  faults: readonly FaultRecord[],
  withEvidence: boolean,
): readonly Line[] {
  return abridged(
    faults,
    (kept) => faultLines(kept, withEvidence),
    (text): Line => [span('dim', text)],
  );
}

/** Abridges the doubts about single faults, of which a long run may have thousands. */
export function abridgedDoubts(doubts: readonly Doubt[]): readonly Doubt[] {
  const code = 'fault-without-evidence';
  const ofFaults = doubts.filter((doubt) => doubt.code === code);
  const shown = abridged(
    ofFaults,
    (kept) => kept,
    (text): Doubt => ({ code, text }),
  );
  return doubts.flatMap((doubt) => {
    if (doubt.code !== code) return doubt;
    return doubt === ofFaults[0] ? shown : [];
  });
}

export function faultsByKind(
  faults: readonly FaultRecord[],
): ReadonlyMap<string, readonly FaultRecord[]> {
  return groupBy(faults, ({ kind }) => kind);
}

/**
 * Faults in a few lines: how many of each kind, and each that left no evidence.
 */
export function faultSummary(faults: readonly FaultRecord[]): Line[] {
  const byKind = [...faultsByKind(faults)].map(
    ([kind, { length }]) => `${formatNumber(length)} ${kind}`,
  );
  const silent = faults.filter(({ evidence }) => !evidence.effective);
  const all = silent.length === 0 ? '; all with evidence' : '';
  return [
    [
      `${count(faults.length, 'fault')}: ${byKind.join(', ')}${all}`,
      span('dim', ' (details: --verbose or the report)'),
    ],
    ...punctualityLine(faults),
    ...someFaultLines(silent, true),
  ];
}

/** How many faults came late or met nothing; no line where all did what they were to do. */
export function punctualityLine(faults: readonly FaultRecord[]): Line[] {
  const late = faults.map(latenessNs).filter((each) => each > 0);
  const missed = faults.filter(metNothing).length;
  const parts = [
    ...(late.length === 0
      ? []
      : [`${late.length} started late, by up to ${formatElapsed(Math.max(...late) / 1e6)}`]),
    ...(missed === 0 ? [] : [`${missed} overlapped no operation`]),
  ];
  return parts.length === 0 ? [] : [[span('unknown', parts.join('; '))]];
}

/** The measurements and, for a fault with a condition, why it ended. */
export function evidenceText({ summary, ending }: FaultRecord['evidence']): string {
  // Histories store the plural. Changing that would make released runs differ in a replay.
  const text = summary.replace(/(?<=(?:^| )1 (?:link|message|exchange|restart))s\b/g, '');
  return ending === undefined ? text : `${text}; ${ending.summary}`;
}

function evidenceSpans(fault: FaultRecord): Line {
  const { effective, mechanism } = fault.evidence;
  const summary = evidenceText(fault.evidence);
  const recovery = fault.recovery === undefined ? [] : [`; ${recoveryText(fault.recovery)}`];
  if (effective) return [summary, span('dim', ` (${mechanism})`), ...recovery];
  return [span('unknown', 'no evidence: '), summary, span('dim', ` (${mechanism})`)];
}

/**
 * What a fault came down to: the nodes or links that it hit, and what could not be done as planned.
 */
export function resolvedText(resolved: ResolvedFault): string {
  const { kind, note } = resolved;
  // A run may have been stored by a version that knows more kinds of faults than this one.
  const words = kindNamed(kind)?.text(resolved) ?? '(fault kind unknown to this version of Ordeal)';
  return note === undefined ? words : `${words} (${note})`;
}

/** The nodes that a fault touches: by name, or at the ends of its links, whatever its kind. */
export function nodesHit(resolved: object): readonly string[] {
  const found = new Set<string>();
  const visit = (value: unknown, name: string): void => {
    if (typeof value === 'string') {
      if (name === 'nodes' || name === 'from' || name === 'to') found.add(value);
    } else if (Array.isArray(value)) {
      for (const each of value) visit(each, name);
    } else if (value !== null && typeof value === 'object') {
      for (const [key, each] of Object.entries(value)) visit(each, key);
    }
  };
  visit(resolved, '');
  return [...found].sort();
}
