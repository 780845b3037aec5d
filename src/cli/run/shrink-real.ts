// `ordeal shrink` for a run of containers or processes.

import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createRealClock, hostMonotonicMs, TIMER_MS_MAX } from '../../base/clock.ts';
import { formatDuration } from '../../base/duration.ts';
import { InterruptedError, UsageError } from '../../base/errors.ts';
import { count } from '../../base/text.ts';
import { openHistory } from '../../history/long-history.ts';
import { systemNamed } from '../../registry/named.ts';
import { span } from '../../report/line.ts';
import { findingsOfRun } from '../../run/findings/findings.ts';
import { writeShrunk } from '../../run/findings/shrunk-finding.ts';
import { pointLatest, RunFile, readStoredRun } from '../../run/stored/stored-run.ts';
import { CandidateClusters } from '../../search/shrink/real/clusters.ts';
import {
  type RealShrunk,
  rateOfOriginal,
  rateOfResult,
  shrinkReal,
} from '../../search/shrink/real/search.ts';
import { rolesHit, witnessTimes } from '../../search/shrink/real/witness.ts';
import { recordOrWarn, recordRecurrence } from '../../search/trials/recurrence.ts';
import { trialJobs } from '../../search/trials/run-trials.ts';
import type { StoredFinding } from '../../search/trials/stored-finding.ts';
import { problemsOfPlan } from '../../spec/plan-file.ts';
import { SWEEP_FILE } from '../../sweep/stored/stored-sweep.ts';
import { scenarioOfViolation } from '../../verdict/assess/attribution.ts';
import { idOf } from '../../verdict/outcome.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { showWork } from '../long-work.ts';
import { type ShrinkOptions, shrinkDefaults } from '../options/shrink.ts';
import type { Output } from '../output.ts';
import { shownPath } from '../shown-path.ts';
import { interruptible } from '../signals.ts';
import { prepareAgain } from './again.ts';
import { storeReport } from './report.ts';
import {
  measured,
  measuredText,
  nextStepLines,
  rareLines,
  realReportOf,
  shrunkLines,
} from './shrink-report.ts';

/** With the runs in progress and the confirmation, a default search then ends within five minutes. */
const SETTLE_AFTER_MS = 120_000;

export async function shrinkRealRun(
  context: CommandContext,
  stored: StoredFinding,
  options: ShrinkOptions,
): Promise<ExitCode> {
  const { output } = context;
  const { run, registry, spec, finding } = stored;
  const again = await prepareAgain(context, run, { registry, out: options.out });
  const link = join(options.out, 'latest');
  const latest = existsSync(link) ? realpathSync(link) : sweepOrRunOf(run.directory);
  const onWarning = (text: string): void =>
    output.progress([span('unknown', 'note  '), ` ${text}`]);
  const shrink = async (signal: AbortSignal): Promise<ExitCode> => {
    const began = hostMonotonicMs();
    const clusters = new CandidateClusters(finding, run.results, {
      perform: (candidate, watch) => again.perform(candidate, { ...watch, onlyWhole: true }),
      jobs: trialJobs(spec, options.jobs),
      signal,
      onWarning,
    });
    let directory: string | null = null;
    let shrunk: RealShrunk;
    try {
      shrunk = await search(output, stored, clusters, options.budget);
      directory = shrunk.smallest?.failing ?? null;
    } finally {
      clusters.removeRunsExcept(directory);
      pointLatest(directory ?? latest);
    }
    const origin = { id: idOf(finding), source: 'shrink' } as const;
    // An interrupted search has tried only the smallest candidates.
    if (!signal.aborted || shrunk.original.of > 0)
      recordOrWarn(run.directory, { ...origin, ...rateOfOriginal(shrunk) }, onWarning);
    const report = realReportOf(finding, shrunk, clusters, hostMonotonicMs() - began);
    if (directory === null || shrunk.smallest === null) {
      if (signal.aborted)
        throw new InterruptedError({ message: 'interrupted before the finding recurred' });
      if (clusters.error !== null) throw clusters.error;
      if (clusters.runs === 0) throw shortBudget(options.budget, clusters.runMs(spec));
      if (options.json) output.json({ exitCode: exitCodes.unknown, verdict: 'unknown', ...report });
      else output.result(rareLines(report));
      return exitCodes.unknown;
    }
    const { results } = readStoredRun(directory);
    const findings = results === null ? [] : findingsOfRun(results);
    writeShrunk(directory, { shrunkFrom: run.directory, ...report }, findings);
    recordRecurrence(directory, { ...origin, ...rateOfResult(shrunk) });
    storeReport(output, directory);
    const exitCode = signal.aborted ? exitCodes.interrupted : exitCodes.invalid;
    if (options.json)
      output.json({ verdict: 'invalid', exitCode, ...report, directory: shownPath(directory) });
    else
      output.result([
        ...shrunkLines(report, shrunk.smallest.spec),
        ...nextStepLines(directory, finding, options.config),
      ]);
    return exitCode;
  };
  return interruptible(output, shrink, { doing: 'keeping the smallest run so far' });
}

function search(
  output: Output,
  { run: { directory, results }, registry, spec, finding, violation }: StoredFinding,
  clusters: CandidateClusters,
  budget: number | null,
): Promise<RealShrunk> {
  const system = systemNamed(spec.system, registry);
  const history = join(directory, RunFile.history);
  const witness = witnessTimes(results, finding, existsSync(history) ? openHistory(history) : []);
  const isUnsearched = results.scenarios && violation && !violation.isSimplest;
  const budgetMs = budget ?? shrinkDefaults.budgetMs;
  const began = hostMonotonicMs();
  const elapsedMs = (): number => hostMonotonicMs() - began;
  let detail = '';
  const work = showWork(output, 'shrink', () => ({
    done: `${count(clusters.runs, 'run')} tried`,
    share: elapsedMs() / budgetMs,
    isUnpredictable: true,
    detail,
  }));
  const expiry = createRealClock().setTimer(Math.min(budgetMs, TIMER_MS_MAX), () =>
    clusters.expire(),
  );
  return shrinkReal({
    ...{ spec, witness, clusters, budgetMs, elapsedMs },
    suspect: isUnsearched ? spec.plan?.[scenarioOfViolation(results, finding)] : undefined,
    records: results.faults,
    roles: rolesHit(results),
    settleAfterMs: budget ?? SETTLE_AFTER_MS,
    isPossible: (each) => problemsOfPlan(each.plan ?? [], { ...each, system }).length === 0,
    runMs: (each) => clusters.runMs(each),
    onStage(stage) {
      detail = stage;
    },
    onKept: (kept) => output.progress([span('dim', 'kept  '), ` ${measuredText(measured(kept))}`]),
  }).finally(() => {
    expiry.cancel();
    work.close();
  });
}

function sweepOrRunOf(directory: string): string {
  return existsSync(join(dirname(directory), SWEEP_FILE)) ? dirname(directory) : directory;
}

function shortBudget(budgetMs: number | null, runMs: number): UsageError {
  return new UsageError({
    message: `--budget: the run takes longer than ${formatDuration(budgetMs ?? shrinkDefaults.budgetMs)}`,
    hint: `one run takes at least ${Math.ceil(runMs / 1000)}s, and shrinking needs about a dozen runs`,
  });
}
