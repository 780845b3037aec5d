// A history by itself, judged by the checkers of a workload.

import {
  type Anomaly,
  type CheckBudget,
  type Checker,
  type CheckResult,
  MALFORMED_OPERATION,
} from '../../checkers/checker.ts';
import { diagnoseResults } from '../../checkers/diagnosis/diagnose.ts';
import { InputError } from '../base/errors.ts';
import type { Events } from '../history/events.ts';
import type { FormatName } from '../history/import/formats.ts';
import type { ProcessNames } from '../history/import/process-names.ts';
import { readPackedHistory } from '../history/import/read-history.ts';
import type { PackedHistory } from '../history/packed/packed-history.ts';
import { badInput } from '../history/place.ts';
import type { MalformedResults } from '../history/result-shapes.ts';
import type { Doubt, RunResults } from '../results/run.ts';
import { type CheckResults, runCheckers } from '../run/judging/run-checkers.ts';
import { countOperations } from '../run/judging/verdict.ts';
import { withOutcome } from './file-shapes.ts';
import { resultsOfHistory } from './history-results.ts';
import { failureWarningsOfEvents } from './mostly-failed.ts';
import { type CheckObserver, type Checkpoints, watchedSource } from './watched-source.ts';

/** What judges a history. */
export interface HistoryJudging {
  readonly workload: string;
  readonly checkers: readonly Checker[];
  /**
   * What a history must show for its verdict to mean anything; added to the checkers' own reasons.
   */
  readonly doubts: (history: PackedHistory) => readonly Doubt[];
  /** What was decided without being asked for: a sentence each. */
  readonly notes: readonly string[];
  /** Further notes for an invalid result: flags that the user may have forgotten. */
  readonly hints?: (anomalies: readonly Anomaly[]) => readonly string[];
  /** How long it takes, as a multiple of reading. */
  readonly effort: number;
  readonly malformed?: MalformedJudging | undefined;
}

/** How a history with results that cannot be data is checked. */
interface MalformedJudging extends MalformedResults {
  /** Whether a violation is certain if it remains without these results. */
  readonly canBeOmitted: boolean;
  /** The checkers that take each result as it was recorded. */
  readonly literalCheckers: readonly Checker[];
}

/** How every file is read and judged. */
export interface HistoryFileSettings {
  readonly judging: (history: PackedHistory, file: string) => HistoryJudging;
  readonly format: FormatName | undefined;
  /** Values are pairs [key, value] of jepsen.independent; undefined: found out. */
  readonly isKeyed: boolean | undefined;
  readonly allowTruncated: boolean;
  readonly observer: CheckObserver | undefined;
}

export interface JudgedHistoryFile {
  readonly file: string;
  readonly workload: string;
  readonly results: RunResults;
  readonly history: Events;
  /** What is worth knowing of how the file was read: a sentence each. */
  readonly warnings: readonly string[];
  /** Names of the processes that have one, which are numbers in results and history. */
  readonly processNames: ProcessNames;
}

export type HistoryFileJudgement =
  JudgedHistoryFile | { readonly file: string; readonly error: InputError };

/**
 * Judges the history at `path`; `-` is standard input. Throws nothing that the file is to blame
 * for.
 */
export async function judgeHistoryFile(
  path: string,
  settings: HistoryFileSettings,
  budget: CheckBudget,
  checkpoints?: Checkpoints<JudgedHistoryFile>,
): Promise<HistoryFileJudgement> {
  const { format, isKeyed, allowTruncated } = settings;
  try {
    const source = watchedSource(path, 'standard input', settings.observer);
    const imported = await readPackedHistory(source, { format, isKeyed, allowTruncated });
    const { history, file, warnings, processNames } = imported;
    const judging = settings.judging(history, file);
    settings.observer?.judging(countOperations(history).invoked, judging.effort);
    const failures = failureWarningsOfEvents(history);
    const judged = (checkers: CheckResults): JudgedHistoryFile => {
      refuseMalformed(checkers, file, history);
      const results = resultsOfHistory(checkers, history, judging.doubts(history), failures);
      const anomalies = Object.values(checkers).flatMap((result) =>
        result.verdict === 'invalid' ? result.anomalies : [],
      );
      const { workload, hints = () => [] } = judging;
      const notes = [...judging.notes, ...(anomalies.length > 0 ? hints(anomalies) : [])];
      if (judging.malformed !== undefined) notes.push(judging.malformed.note);
      return { file, workload, history, results, warnings: [...warnings, ...notes], processNames };
    };
    const onViolation = checkpoints && ((soFar: CheckResults) => checkpoints.save(judged(soFar)));
    const checkers =
      judging.malformed === undefined
        ? await runCheckers(judging.checkers, history, { ...budget, onViolation })
        : await checkMalformed(judging, judging.malformed, history, budget);
    if (hasViolation(checkers)) await onViolation?.(checkers);
    const diagnosed = await diagnoseResults(checkers, budget);
    checkpoints?.finish();
    return judged(diagnosed);
  } catch (error) {
    if (error instanceof InputError) return { file: path, error };
    throw error;
  }
}

/**
 * Returns the violations that remain without the malformed results, or else the results of a
 * history that passes with them. Refuses any other history.
 */
async function checkMalformed(
  { checkers, doubts }: HistoryJudging,
  malformed: MalformedJudging,
  history: PackedHistory,
  budget: CheckBudget,
): Promise<CheckResults> {
  const { positions, canBeOmitted, areUpdates, literalCheckers, error } = malformed;
  const rest = withOutcome(history, positions, 'info');
  const remaining = await runCheckers(checkers, rest, budget);
  if (hasViolation(remaining)) {
    if (canBeOmitted) return remaining;
    // The literal checkers take a receipt for the written value, and may miss this violation.
    if (hasViolation(await runCheckers(checkers, history, budget))) throw error;
  }
  const literal = await runCheckers(literalCheckers, history, budget);
  const isValid = Object.values(literal).every(({ verdict }) => verdict === 'valid');
  if (!isValid || doubts(history).length > 0) throw error;
  if (areUpdates && doubts(rest).length > 0) {
    // Every required update reports a failure. Nothing was tested, unless one visibly took effect.
    const failed = withOutcome(history, positions, 'fail');
    if (!hasViolation(await runCheckers(checkers, failed, budget))) throw error;
  }
  return literal;
}

function hasViolation(results: CheckResults): boolean {
  return Object.values(results).some(({ verdict }) => verdict === 'invalid');
}

/**
 * An operation that breaks the form its checker needs is a mistake in the file, on a line of it.
 */
function refuseMalformed(
  checkers: Readonly<Record<string, CheckResult>>,
  file: string,
  history: PackedHistory,
): void {
  for (const result of Object.values(checkers)) {
    if (result.verdict !== 'unknown') continue;
    const { reason, statistics } = result;
    const index = (statistics as { readonly [name: string]: unknown } | undefined)?.[
      MALFORMED_OPERATION
    ];
    if (index === undefined) continue;
    for (let position = 0; position < history.length; position++) {
      const line = history.indexAt(position) === index ? history.lineAt(position) : 0;
      if (line > 0) throw badInput({ file, line }, reason);
    }
  }
}
