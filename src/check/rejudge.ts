// Judges once more what is stored: a run's folder, or a history by itself.

import { readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import type { CheckBudget, CheckResult } from '../../checkers/checker.ts';
import { NODE_READS } from '../../checkers/node-reads.ts';
import { RESTART } from '../../checkers/restart.ts';
import type { Workload, WorkloadRun } from '../../workloads/workload.ts';
import { createRandom } from '../base/random.ts';
import { readHistoryFile } from '../history/jsonl.ts';
import type { History } from '../history/types.ts';
import type { Registry } from '../registry/registry.ts';
import { asksForFaults, hasGeneratedPlan, judgeHistory } from '../run/judge.ts';
import { workloadOf } from '../run/parts.ts';
import { readHealedFaults } from '../run/stored-faults.ts';
import {
  mayGoOn,
  RunFile,
  readStoredPlan,
  readStoredRun,
  writeRunFile,
} from '../run/stored-run.ts';
import { trafficResults } from '../run/traffic.ts';
import type { Doubt, FaultRecord, RunResults, RunSpec } from '../run/types.ts';
import { countOperations, judgeRun } from '../run/verdict.ts';
import { INSIDE } from '../system/invariant.ts';
import { type CheckObserver, USUAL_EFFORT } from './watched-source.ts';

export interface Rejudged {
  readonly spec: RunSpec;
  readonly results: RunResults;
  readonly history: History;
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
  const history = readHistoryFile(join(directory, RunFile.history), {
    allowTruncated: before === null,
    onWarning: warn,
  });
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
    availability: spec.availability,
  };
  const { checkers, doubts: fresh } = await judgeHistory(history, about, budget);
  const doubts = once([...keptDoubts(before), ...fresh]);
  return { spec, history, results: assemble(checkers, doubts, history, about.faults, before) };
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
  truncateSync(history, readFileSync(history).lastIndexOf('\n') + 1);
  writeRunFile(directory, RunFile.results, results);
  return true;
}

/** What a history by itself shows. Nothing is known of faults. */
export function resultsOfHistory(
  checkers: Readonly<Record<string, CheckResult>>,
  history: History,
  doubts: readonly Doubt[],
): RunResults {
  return assemble(checkers, doubts, history, [], null);
}

/** Only the checkers of it are used, and what they require; nothing is generated. */
export function createWork(
  workload: Workload,
  spec: Pick<
    RunSpec,
    'seed' | 'concurrency' | 'keys' | 'operationsPerKeyMax' | 'settings' | 'options'
  >,
): WorkloadRun {
  const { seed, concurrency, keys, operationsPerKeyMax, settings } = spec;
  return workload.create({
    random: createRandom(seed),
    concurrency,
    keys,
    operationsPerKeyMax,
    systemOptions: spec.options,
    ...(settings === undefined ? {} : { settings }),
  });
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

function assemble(
  checkers: Readonly<Record<string, CheckResult>>,
  allDoubts: readonly Doubt[],
  history: History,
  faults: readonly FaultRecord[],
  before: RunResults | null,
): RunResults {
  const { verdict, doubts } = judgeRun(checkers, allDoubts);
  const operations = countOperations(history);
  return {
    verdict,
    checkers,
    doubts,
    faults,
    operations,
    ...trafficResults(before?.messages ?? null, operations),
    reachedRate: before?.reachedRate ?? null,
    ...(before?.outsidePromise === undefined ? {} : { outsidePromise: before.outsidePromise }),
    ...(before?.services === undefined ? {} : { services: before.services }),
    ...(before?.failovers === undefined ? {} : { failovers: before.failovers }),
    nodes: before?.nodes ?? {},
    durationsMs: before?.durationsMs ?? {},
    phasesNs: before?.phasesNs ?? {},
    liveness: before?.liveness ?? null,
    stopped: before?.stopped ?? null,
  };
}
