// Checks a stored run again.

import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { CheckBudget } from '../../checkers/checker.ts';
import { fileSize } from '../base/file-size.ts';
import { packageVersion } from '../base/package-root.ts';
import { causesOf } from '../causes/causes.ts';
import { subjectsOf } from '../causes/subjects.ts';
import type { RunRecords } from '../causes/types.ts';
import { fileLines } from '../history/file-bytes.ts';
import { readHistoryFile } from '../history/jsonl.ts';
import { LONG_HISTORY_EVENTS, openHistory } from '../history/long-history.ts';
import { ReplyCheck } from '../history/replies.ts';
import type { Op } from '../history/types.ts';
import type { Registry } from '../registry/registry.ts';
import type { Doubt, RunResults } from '../results/run.ts';
import { createWork } from '../run/clients/create-work.ts';
import { concludeHistory, type JudgedRun, recordedIn } from '../run/judging/judge.ts';
import type { CheckResults } from '../run/judging/run-checkers.ts';
import { workloadOf } from '../run/parts.ts';
import { checkRecorded } from '../run/soak/check-recorded.ts';
import { availableBytes, BYTES_PER_EVENT } from '../run/soak/memory-need.ts';
import { recordsOf } from '../run/stored/run-records.ts';
import { readHealedFaults } from '../run/stored/stored-faults.ts';
import {
  mayGoOn,
  RunFile,
  readStoredPlan,
  readStoredRun,
  writeRunFile,
} from '../run/stored/stored-run.ts';
import type { RunSpec } from '../run/types.ts';
import { wasInterrupted } from '../verdict/run-facts.ts';
import { doubtReplies } from '../verdict/untested/load.ts';
import { NO_MEASUREMENTS } from './history-results.ts';
import { type CheckObserver, type Checkpoints, USUAL_EFFORT } from './watched-source.ts';

/** A generous estimate of the memory for a loaded history and its check, per byte of its file. */
const MEMORY_PER_BYTE = 8;

export interface Rejudged {
  readonly spec: RunSpec;
  readonly results: RunResults;
  readonly storedVerdict: RunResults['verdict'] | null;
}

/** Who hears of what goes on. */
export interface RejudgeWatch {
  warn(sentence: string): void;
  readonly observer?: CheckObserver | undefined;
  readonly checkpoints?: Checkpoints<RunResults> | undefined;
}

/**
 * What a run's history shows, with the doubts that only the run itself could know. `respec`: what
 * is asked for now.
 */
export async function rejudgeRun(
  directory: string,
  registry: Registry,
  budget: CheckBudget,
  { warn, observer, checkpoints }: RejudgeWatch,
  respec: (spec: RunSpec) => RunSpec = (spec) => spec,
): Promise<Rejudged> {
  const { test, results: before } = readStoredRun(directory);
  const spec = respec(test.spec);
  const workload = workloadOf(spec, registry);
  const work = createWork(workload, spec);
  const stored: JudgedRun = {
    spec,
    work,
    operations: workload.operations,
    plan: readStoredPlan(directory) ?? [],
    ...(before === null ? leftByKilledRun(directory) : recordedIn(before, work)),
  };
  const save = async (soFar: RunResults): Promise<void> => {
    const mayBeFromRedaction = test.hasRedactedResults && before?.verdict === 'valid';
    if (soFar.verdict === 'invalid' && !mayBeFromRedaction) await checkpoints?.save(soFar);
  };
  if (checkpoints !== undefined) await save(await withoutHistory(stored));
  const path = join(directory, RunFile.history);
  const replies = new ReplyCheck(workload.operations, 'event');
  const onEvent = (op: Op): void => replies.push(op, op.index);
  const options = { allowTruncated: before === null, onWarning: warn, onEvent };
  const history = fitsEasily(path, budget)
    ? readHistoryFile(path, options)
    : openHistory(path, options, eventsInMemoryMax());
  const run = withDoubts(stored, doubtReplies(replies));
  observer?.judging(history.length / 2, USUAL_EFFORT);
  const onViolation =
    checkpoints &&
    (async (soFar: CheckResults) =>
      // A copy has no classifiers, so the diagnosis waits for the other checkers.
      save(await concludeHistory(history, run, budget, async () => structuredClone(soFar))));
  const check: typeof checkRecorded = async (checkers, events, limits, windowEvents) => {
    const checked = await checkRecorded(checkers, events, { ...limits, onViolation }, windowEvents);
    const needsDiagnosis = Object.values(checked).some(({ verdict }) => verdict === 'invalid');
    if (needsDiagnosis) await onViolation?.(checked);
    else checkpoints?.finish();
    return checked;
  };
  const checked = await concludeHistory(history, run, budget, check);
  checkpoints?.finish();
  const records = recordsOf(directory, history, { operations: workload.operations });
  const results = withCauses(checked, before, records, warn);
  if (test.hasRedactedResults && before !== null && results.verdict !== before.verdict) {
    warn(
      `the run was ${before.verdict} before the secrets in its history were replaced, and is ${results.verdict} without them`,
    );
    const isSameCheck =
      test.version === packageVersion() &&
      isDeepStrictEqual(spec, test.spec) &&
      registry.config?.sha256 === test.source?.sha256;
    // A checker may depend on the text of a secret, which only the run itself has seen.
    if (isSameCheck && before.verdict !== 'unknown')
      return { spec, results: before, storedVerdict: before.verdict };
  }
  return { spec, results, storedVerdict: before?.verdict ?? null };
}

/** The live run knew better which node served an operation, so its causes are kept for its witnesses. */
function withCauses(
  results: RunResults,
  before: RunResults | null,
  records: RunRecords,
  warn: RejudgeWatch['warn'],
): RunResults {
  if (results.verdict === 'valid') return results;
  const explained = before?.causes === undefined ? [] : subjectsOf(before);
  const causes = subjectsOf(results).flatMap((subject) =>
    explained.some(({ id, ops }) => id === subject.id && isDeepStrictEqual(ops, subject.ops))
      ? (before?.causes ?? []).filter((cause) => cause.subject === subject.id)
      : causesOf(results, records, warn, [subject]),
  );
  return { ...results, causes };
}

/** Only the results of the live run, such as a violated invariant. */
function withoutHistory(run: JudgedRun): Promise<RunResults> {
  const text = 'the check of the history did not finish';
  return concludeHistory([], withDoubts(run, [{ code: 'checker-undecided', text }]), null);
}

/** Adds the doubts that the run did not report itself. */
function withDoubts(run: JudgedRun, found: readonly Doubt[]): JudgedRun {
  const { doubts } = run.measured;
  const added = found.filter(({ text }) => doubts.every((doubt) => doubt.text !== text));
  return { ...run, measured: { ...run.measured, doubts: [...doubts, ...added] } };
}

function leftByKilledRun(directory: string): Pick<JudgedRun, 'live' | 'measured'> {
  const doubts: Doubt[] = [
    { code: 'interrupted', text: 'the harness exited before this run finished' },
  ];
  return {
    live: {},
    measured: { ...NO_MEASUREMENTS, doubts, faults: readHealedFaults(directory) },
  };
}

/** In a small heap, the events may take half of it, and the checkers need the rest. */
function eventsInMemoryMax(): number {
  return Math.min(LONG_HISTORY_EVENTS, Math.ceil(availableBytes() / 2 / BYTES_PER_EVENT));
}

/** A loaded history is checked faster than one in windows, and has a result for more models. */
function fitsEasily(path: string, { memoryBytesMax }: CheckBudget): boolean {
  return fileSize(path) * MEMORY_PER_BYTE <= Math.min(memoryBytesMax, availableBytes());
}

/**
 * Stores the results with a run that was killed before it had a verdict, or interrupted before its
 * violation was found. Returns whether it did; a run that may be in progress is left alone.
 */
export function storeFirstVerdict(directory: string, results: RunResults): boolean {
  const run = readStoredRun(directory);
  const isNewViolation = results.verdict === 'invalid' && run.results?.verdict === 'unknown';
  const isFirst = run.results === null || (wasInterrupted(run.results) && isNewViolation);
  if (!isFirst || mayGoOn(run)) return false;
  // From here on the history is whole, as that of every run with a verdict.
  const history = join(directory, RunFile.history);
  let size = 0;
  for (const { end, isUnfinished } of fileLines(history)) if (!isUnfinished) size = end;
  truncateSync(history, size);
  writeRunFile(directory, RunFile.results, results);
  return true;
}
