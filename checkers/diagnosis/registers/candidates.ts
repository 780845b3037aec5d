// The edits that might explain an impossible step. Only a recheck decides whether one does.

import { OUTCOME_OK, OUTCOME_REFUSED } from '../../../src/history/columns.ts';
import { ABSENT } from '../../../src/history/value-pool.ts';
import type { Hypothesis } from '../hypotheses.ts';
import { type KeyHistory, NEARBY } from './key-history.ts';
import { type Edit, isFailed, isOk, type Step } from './steps.ts';

export interface Candidate extends Edit {
  readonly hypothesis: Extract<
    Hypothesis,
    'lost-write' | 'write-applied-twice' | 'refused-write-applied' | 'stale-read'
  >;
  /** The stale reads, or the writes that were lost, repeated or refused. */
  readonly subjects: readonly Step[];
}

/** An impossible step, and the steps near it that were called before and after its end. */
export interface Site {
  readonly history: KeyHistory;
  readonly failure: Step;
  readonly before: readonly Step[];
  readonly after: readonly Step[];
}

/** Lets reads of one value see any earlier state. Undefined if the key cannot have had the value. */
export function staleReads(history: KeyHistory, reads: readonly Step[]): Candidate | undefined {
  const first = reads[0] as Step;
  const candidate = { hypothesis: 'stale-read', subjects: reads, remove: reads } as const;
  const earlier = { ...candidate, add: [{ ...first, call: history.timeBefore }] };
  if (!first.isRead && first.outcome !== OUTCOME_REFUSED) return undefined;
  if (!history.isOverwritten) return earlier;
  // If the key certainly had a fitting value, removing the reads is equivalent and faster to check.
  const { initial } = history.semantics;
  if (!first.isRead) return first.sees === initial ? earlier : { ...candidate, add: [] };
  const sources = sourcesOf(history, first.sees, first);
  if (first.sees === initial || sources.some(isOk)) return { ...candidate, add: [] };
  return sources.length > 0 ? earlier : undefined;
}

/** The writes that may have produced a value by the end of `reader`. */
export function sourcesOf(history: KeyHistory, value: number, reader: Step): readonly Step[] {
  if (value === ABSENT) return [];
  const writers = history.writersOf(value, reader.end);
  return writers.filter((step) => !isFailed(step) && step !== reader);
}

/** The assumptions about writes, the simplest of each hypothesis first. */
export function writeCandidates(site: Site, wasEarlierState: boolean): Candidate[] {
  const { history, failure, before, after } = site;
  const writes = before.filter(({ isRead }) => !isRead).reverse();
  const refusals = (): Candidate[] =>
    writes
      .filter(isFailed)
      .slice(0, NEARBY)
      .map((write) => refused(write, applied(write, Math.min(write.end, failure.end))));
  if (!history.isOverwritten) {
    const others = writes.filter((write) => write !== failure && !isFailed(write));
    return [
      ...refusals(),
      ...others.slice(0, 2 * NEARBY).map((write) => repeated(site, write)),
      ...losses(site, others.filter(isOk), wasEarlierState),
    ];
  }
  if (!isFailed(failure)) {
    // The value may also come from an outstanding compare-and-set that saw an impossible one.
    const outstanding = sourcesOf(history, failure.sees, failure).filter(
      ({ sees, end }) => sees !== ABSENT && end >= failure.end,
    );
    const values = new Set([failure, ...outstanding].map(({ sees }) => sees));
    return [...values].flatMap((value) => waysToValue(site, value));
  }
  // A refusal does not say which value it saw, but the next read may.
  const seen = [...before, ...after].filter(
    (step) => isOk(step) && step.sees !== ABSENT && step.end > failure.end,
  );
  const values = new Set([...seen.slice(0, 2).map(({ sees }) => sees), history.semantics.initial]);
  return [...[...values].flatMap((value) => waysToValue(site, value)), ...refusals()];
}

/** The ways in which a register can have had this value during the failure. */
function waysToValue(site: Site, value: number): Candidate[] {
  const { history, failure } = site;
  const { semantics } = history;
  const sources = sourcesOf(history, value, failure);
  const failed = history.writersOf(value, failure.end).filter(isFailed).reverse();
  if (sources.length === 0 && value !== semantics.initial) {
    return failed.flatMap((write) => {
      const late = refused(write, semantics.assignment(value, applied(write, failure.end)));
      // A dirty read: the write was visible only until it was refused.
      const isDirty = failure.isRead && failure.call <= write.end;
      return isDirty ? [late, { ...late, remove: [failure], add: [] }] : [late];
    });
  }
  const start = site.before[0]?.call ?? failure.call;
  const isRecent = ({ row }: Step): boolean => (semantics.columns.return[row] as number) >= start;
  const source = sources.findLast(isOk);
  return [
    ...failed
      .filter(isRecent)
      .map((write) => refused(write, applied(write, Math.min(write.end, failure.end)))),
    ...sources
      .filter(isRecent)
      .reverse()
      .map((write) => repeated(site, write)),
    ...(source !== undefined || value === semantics.initial
      ? [
          lost(
            writesAfter(site, source),
            [],
            [semantics.assignment(value, { ...failure, isRepeat: true })],
          ),
        ]
      : []),
  ];
}

/** The nearby writes that can have replaced the value of `source` before the failure. */
export function writesAfter({ before, failure }: Site, source: Step | undefined): Step[] {
  const writes = before.filter(
    (step) =>
      isOk(step) &&
      !step.isRead &&
      step !== failure &&
      step.row !== source?.row &&
      step.end >= (source?.call ?? -Infinity),
  );
  const certain = writes.filter(
    ({ call, end }) => end < failure.call && call > (source?.end ?? -Infinity),
  );
  return certain.length > 0 ? certain : writes;
}

/** For states that writes build on. `writes` are acknowledged, the latest first. */
function losses(site: Site, writes: readonly Step[], wasEarlierState: boolean): Candidate[] {
  const { history, failure, before } = site;
  const { semantics } = history;
  const recent = writes.slice(0, 2 * NEARBY);
  const all = history
    .between(0, history.positionAfter(failure.end))
    .filter((step) => isOk(step) && !step.isRead && step !== failure);
  const groups = [
    ...recent.map((write) => [write]),
    ...recent.slice(1).map((_, at) => recent.slice(0, at + 2).reverse()),
    // Everything before a restart.
    ...recent.map((_, at) => all.slice(0, all.length - at)),
  ];
  if (semantics.family === 'counter') {
    // Subtracting also covers additions that were read before they vanished.
    const { values } = semantics.columns;
    const bySum = new Map<number, Candidate>();
    for (const group of groups) {
      const sum = group.reduce((total, { input }) => total + Number(values.value(input) ?? 1), 0);
      const undo = { ...(group.at(-1) as Step), input: values.intern(-sum), end: failure.end };
      if (!bySum.has(sum)) bySum.set(sum, lost(group, [], [undo]));
    }
    return [...bySum.values()];
  }
  const removals = groups.map((group) => lost(group, group, []));
  if (!semantics.canAssign) return removals;
  const rollback = (value: number, since: Step | undefined): Candidate => {
    const during = { ...failure, call: since?.call ?? history.timeBefore };
    return lost(writesAfter(site, since), [], [semantics.assignment(value, during)]);
  };
  return [
    ...removals,
    ...before
      .filter(({ isRead, end }) => isRead && end < failure.end)
      .reverse()
      .map((read) => rollback(read.sees, read)),
    rollback(semantics.initial, undefined),
    ...(wasEarlierState && failure.isRead ? [rollback(failure.sees, undefined)] : []),
  ];
}

/**
 * An overwrite or a lock operation repeats only while its client waits, or after a timeout. A later
 * repetition would fit every lost write.
 */
function repeated({ history, failure }: Site, write: Step): Candidate {
  const { columns, family } = history.semantics;
  const accumulates = write.sets === ABSENT && family !== 'lock' && family !== 'etcd';
  const latest = accumulates ? Infinity : (columns.return[write.row] as number);
  const copy = { ...applied(write, Math.min(latest, failure.end)), output: ABSENT, isRepeat: true };
  return { hypothesis: 'write-applied-twice', subjects: [write], remove: [], add: [copy] };
}

function refused(write: Step, effect: Step): Candidate {
  return { hypothesis: 'refused-write-applied', subjects: [write], remove: [write], add: [effect] };
}

function lost(subjects: readonly Step[], remove: readonly Step[], add: readonly Step[]): Candidate {
  return { hypothesis: 'lost-write', subjects, remove, add };
}

function applied(write: Step, end: number): Step {
  return { ...write, end, outcome: OUTCOME_OK };
}
