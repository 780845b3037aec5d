// Checks a stored run again.

import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import type { CheckBudget } from '../../checkers/checker.ts';
import { NODE_READS } from '../../checkers/node-reads.ts';
import { RESTART } from '../../checkers/restart.ts';
import { fileSize } from '../base/file-size.ts';
import { fileLines } from '../history/file-bytes.ts';
import { readHistoryFile } from '../history/jsonl.ts';
import { openHistory } from '../history/long-history.ts';
import type { Registry } from '../registry/registry.ts';
import { asksForFaults, hasGeneratedPlan, judgeHistory } from '../run/judge.ts';
import { workloadOf } from '../run/parts.ts';
import { availableBytes, windowEventsOf } from '../run/soak/memory-need.ts';
import { readHealedFaults } from '../run/stored-faults.ts';
import {
  mayGoOn,
  RunFile,
  readStoredPlan,
  readStoredRun,
  writeRunFile,
} from '../run/stored-run.ts';
import type { Doubt, RunResults, RunSpec } from '../run/types.ts';
import { INSIDE } from '../system/invariant.ts';
import { createWork } from './create-work.ts';
import { assemble } from './history-results.ts';
import { type CheckObserver, USUAL_EFFORT } from './watched-source.ts';

/** A generous estimate of the memory for a loaded history and its check, per byte of its file. */
const MEMORY_PER_BYTE = 8;

export interface Rejudged {
  readonly spec: RunSpec;
  readonly results: RunResults;
}

/** Who hears of what goes on. */
export interface RejudgeWatch {
  warn(sentence: string): void;
  readonly observer?: CheckObserver | undefined;
}

/**
 * What a run's history shows, with the doubts that only the run itself could know. `respec`: what
 * is asked for now.
 */
export async function rejudgeRun(
  directory: string,
  registry: Registry,
  budget: CheckBudget,
  { warn, observer }: RejudgeWatch,
  respec: (spec: RunSpec) => RunSpec = (spec) => spec,
): Promise<Rejudged> {
  const { test, results: before } = readStoredRun(directory);
  const spec = respec(test.spec);
  const workload = workloadOf(spec, registry);
  const path = join(directory, RunFile.history);
  const options = { allowTruncated: before === null, onWarning: warn };
  const history = fitsEasily(path, budget)
    ? readHistoryFile(path, options)
    : openHistory(path, options);
  observer?.judging(history.length / 2, USUAL_EFFORT);
  const work = createWork(workload, spec);
  const about = {
    work,
    operations: workload.operations,
    phasesNs: before?.phasesNs ?? {},
    hasProfile: spec.profile !== null,
    plan: asksForFaults(spec) ? (readStoredPlan(directory) ?? []) : null,
    isGenerated: hasGeneratedPlan(spec),
    faults: before?.faults ?? readHealedFaults(directory),
    liveness: before?.liveness ?? null,
    inside: before?.checkers[INSIDE] ?? null,
    restart: before?.checkers[RESTART] ?? null,
    nodeReads: before?.checkers[NODE_READS] ?? null,
    stopped: before?.stopped ?? null,
    ...(before?.reached === undefined ? {} : { reached: before.reached }),
    runtime: spec.runtime,
    rate: spec.rate,
    windowEvents: windowEventsOf(spec),
    availability: spec.availability,
  };
  const { checkers, doubts: fresh } = await judgeHistory(history, about, budget);
  const doubts = once([...keptDoubts(before), ...fresh]);
  return { spec, results: assemble(checkers, doubts, history, about.faults, before) };
}

/** A loaded history is checked faster than one in windows, and has a result for more models. */
function fitsEasily(path: string, { memoryBytesMax }: CheckBudget): boolean {
  return fileSize(path) * MEMORY_PER_BYTE <= Math.min(memoryBytesMax, availableBytes());
}

/**
 * Gives a run its verdict that was ended before it had one, so that it can be explained. Returns
 * whether that was so; a run that may still be going on is left alone.
 */
export function storeFirstVerdict(directory: string, results: RunResults): boolean {
  const run = readStoredRun(directory);
  if (run.results !== null || mayGoOn(run)) return false;
  // From here on the history is whole, as that of every run with a verdict.
  const history = join(directory, RunFile.history);
  let size = 0;
  for (const { end, isUnfinished } of fileLines(history)) if (!isUnfinished) size = end;
  truncateSync(history, size);
  writeRunFile(directory, RunFile.results, results);
  return true;
}

/** Doubts that follow from the history are found anew; these are the ones that do not. */
function keptDoubts(before: RunResults | null): readonly Doubt[] {
  if (before === null) {
    return [{ code: 'interrupted', text: 'the harness exited before this run finished' }];
  }
  const foundAnew: readonly Doubt['code'][] = [
    'required-operation-missing',
    'operations-failed',
    'no-checker',
    'no-operation-under-fault',
    'faults-met-nothing',
    'fault-without-evidence',
    'checker-undecided',
    'checker-crashed',
  ];
  return before.doubts.filter((doubt) => !foundAnew.includes(doubt.code));
}

function once(doubts: readonly Doubt[]): readonly Doubt[] {
  return [...new Map(doubts.map((doubt) => [doubt.text, doubt])).values()];
}
