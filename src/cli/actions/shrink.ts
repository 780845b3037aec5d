// What `ordeal shrink RUN` does: a failing run, cut down to what matters. Of a simulated one this
// is a few operations and faults; what was in real time is another search
// (src/cli/run/shrink-real.ts).

import { join } from 'node:path';
import { hostMonotonicMs, hostTimestamp } from '../../base/clock.ts';
import { formatDuration } from '../../base/duration.ts';
import { UsageError } from '../../base/errors.ts';
import { count } from '../../base/text.ts';
import { borne } from '../../faults/assumptions.ts';
import { fitsCluster } from '../../faults/plan/changes.ts';
import { readHistoryFile } from '../../history/jsonl.ts';
import { systemNamed } from '../../registry/named.ts';
import { hasOrdinaryPrograms } from '../../registry/node-kind.ts';
import type { Registry } from '../../registry/registry.ts';
import { type Line, span } from '../../report/line.ts';
import { replayCommand } from '../../report/repeat-command.ts';
import { storyLines } from '../../report/terminal-story.ts';
import { signatureOf } from '../../run/signature.ts';
import { createRunDirectory, RunFile, type StoredRun, writeRunFile } from '../../run/stored-run.ts';
import type { RunOutcome, RunSpec } from '../../run/types.ts';
import { simulateAndConfirm } from '../../search/confirm.ts';
import { SeedPool } from '../../search/seed-pool.ts';
import type { ShrinkProgress } from '../../search/shrink/attempts.ts';
import { observe } from '../../search/shrink/observe.ts';
import type { Observed } from '../../search/shrink/operation-passes.ts';
import { type Shrunk, shrink } from '../../search/shrink/shrink.ts';
import { type RunSize, sizeOf } from '../../search/shrink/size.ts';
import { writtenOut } from '../../search/shrink/written-out.ts';
import { readPlanFile } from '../../spec/plan-file.ts';
import { nodeNames } from '../../system/node-names.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodeOfStatus, exitCodes } from '../exit-codes.ts';
import { showWork } from '../long-work.ts';
import { type ShrinkOptions, shrinkDefaults } from '../options/shrink.ts';
import type { Output } from '../output.ts';
import {
  noteChangedSource,
  noteOtherBuild,
  readRepeatableRun,
  refuseChanged,
  registryForRun,
} from '../run/repeatable-run.ts';
import { storeReport } from '../run/report.ts';
import { requireMemory } from '../run/require-memory.ts';
import { shrinkRealRun } from '../run/shrink-real.ts';
import { shownPath } from '../shown-path.ts';
import { interruptible } from '../signals.ts';

export async function run(
  context: CommandContext,
  [name = '']: readonly string[],
  options: ShrinkOptions,
): Promise<ExitCode> {
  const registry = await registryForRun(options.out, name, options.config);
  const run = readRepeatableRun(options.out, name, registry);
  noteOtherBuild(context.output, run);
  noteChangedSource(context.output, run, registry);
  const signature = signatureOfFailure(run);
  const { runtime } = run.test.spec;
  const { budget, attempts, jobs } = options;
  if (runtime === 'sim') {
    refuseMeaningless({ budget }, runtime);
    requireMemory(run.directory, {
      task: 'shrinking this run',
      factors: { [RunFile.history]: 10 },
      alternative: 'find a shorter failing run with ordeal hunt or --stop-on-violation',
    });
    return shrinkSimulated(context, run, signature, { ...options, registry });
  }
  refuseMeaningless({ attempts, jobs }, runtime);
  const budgetMs = budget ?? shrinkDefaults.budgetMs;
  return shrinkRealRun(context, run, signature, { ...options, registry, budgetMs });
}

/** Throws a `UsageError` where an option was given that has no meaning for this runtime. */
function refuseMeaningless(given: Readonly<Record<string, number | null>>, runtime: string): void {
  const name = Object.keys(given).find((each) => given[each] !== null);
  if (name === undefined) return;
  throw new UsageError({
    message: `--${name} does not apply to a run on ${runtime}`,
    hint: 'use --budget to limit Docker and process runs, and --attempts to limit simulated runs',
  });
}

/** Throws a `UsageError` where there is nothing to shrink. */
function signatureOfFailure({ directory, results }: StoredRun): string {
  const signature = results === null ? null : signatureOf(results);
  if (signature !== null) return signature;
  throw new UsageError({
    message: `${shownPath(directory)} did not fail: ${results === null ? 'it has no verdict' : `its verdict is ${results.verdict}`}`,
    hint: 'choose a run whose verdict is invalid',
  });
}

async function shrinkSimulated(
  { output }: CommandContext,
  run: StoredRun,
  signature: string,
  options: Omit<ShrinkOptions, 'budget'> & { readonly registry: Registry },
): Promise<ExitCode> {
  const { registry } = options;
  const jobs = options.jobs ?? shrinkDefaults.jobs;
  const isExpensive = hasOrdinaryPrograms(systemNamed(run.test.spec.system, registry));
  const attempts =
    options.attempts ?? (isExpensive ? shrinkDefaults.expensiveAttempts : shrinkDefaults.attempts);
  const failure = {
    spec: specOf(run, registry),
    signature,
    original: isExpensive ? observedOf(run) : undefined,
  };
  await refuseChanged(run, registry);
  const began = hostMonotonicMs();
  const pool = new SeedPool(jobs, registry);
  let progress: ShrinkProgress = { share: 0, attempts: 0, size: sizeOf(failure.spec) };
  const work = showWork(output, 'shrink', () => ({
    done: `${count(progress.attempts, 'run')} tried`,
    share: progress.share,
    detail: sizeText(progress.size),
  }));
  return interruptible(
    output,
    async (signal) => {
      const what = `${signature}: ${sizeText(sizeOf(failure.spec))}`;
      output.progress([span('dim', 'shrink'), ` ${what}`]);
      const onProgress = (now: ShrinkProgress): void => {
        progress = now;
      };
      const limits = { registry, jobs, attempts, isExpensive, signal, onProgress };
      const shrunk = await shrinkIn(pool, failure, limits).finally(() => {
        work.close();
        return pool.close();
      });
      const report = await store(run, failure, shrunk, {
        registry,
        out: options.out,
        wallMs: Math.round(hostMonotonicMs() - began),
      });
      storeReport(output, report.outcome.directory);
      const exitCode = print(output, report, options);
      return signal.aborted ? exitCodes.interrupted : exitCode;
    },
    { doing: 'keeping the smallest run so far' },
  );
}

/** A run that failed, with everything written out, and how it failed. */
interface Failure {
  readonly spec: RunSpec;
  readonly original: Observed | undefined;
  readonly signature: string;
}

interface Limits {
  readonly registry: Registry;
  readonly jobs: number;
  readonly attempts: number;
  readonly isExpensive: boolean;
  readonly signal: AbortSignal;
  readonly onProgress: (progress: ShrinkProgress) => void;
}

function shrinkIn(pool: SeedPool, failure: Failure, limits: Limits): Promise<Shrunk> {
  const { registry, jobs, attempts: attemptsMax, signal, onProgress } = limits;
  const stop = (): void => void pool.close();
  signal.addEventListener('abort', stop, { once: true });
  const system = systemNamed(failure.spec.system, registry);
  return shrink({
    ...failure,
    isExpensive: limits.isExpensive,
    nodesMin: system.nodes.minimum,
    isPossible: (spec) => fitsCluster(spec.plan ?? [], { system, nodes: nodeNames(spec) }),
    jobs,
    attemptsMax,
    signal,
    onProgress,
    run: async (spec) => (await pool.attempt(spec))?.signature ?? null,
    observe: (spec, onMessage) => observe(spec, registry, signal, onMessage),
    mayReset: borne(['connection'], system, failure.spec.options).length > 0,
  });
}

function observedOf({ directory, results }: StoredRun): Observed | undefined {
  if (results === null) return undefined;
  return { history: readHistoryFile(join(directory, RunFile.history)), results };
}

/** With everything written out. */
function specOf({ directory, test, results }: StoredRun, registry: Registry): RunSpec {
  const { spec } = test;
  if (spec.script !== null || results === null) return spec;
  const path = join(directory, RunFile.plan);
  const plan = readPlanFile(path, { ...spec, system: systemNamed(spec.system, registry) });
  const history = readHistoryFile(join(directory, RunFile.history));
  return writtenOut(spec, { plan, history, results });
}

function sizeText({ operations, faults, nodes, threads, keys, timeLimitMs }: RunSize): string {
  return [
    count(operations, 'operation'),
    count(faults, 'fault'),
    count(nodes, 'node'),
    count(threads, 'client'),
    count(keys, 'key'),
    formatDuration(timeLimitMs),
  ].join(', ');
}

/** The smallest run, stored as a run of its own. */
async function store(
  from: StoredRun,
  { spec, signature }: Failure,
  shrunk: Shrunk,
  about: { readonly registry: Registry; readonly out: string; readonly wallMs: number },
): Promise<ShrinkReport> {
  const { registry, out, wallMs } = about;
  const directory = createRunDirectory(out, spec.system, hostTimestamp(), shrunk.spec.seed);
  const outcome = await simulateAndConfirm(shrunk.spec, {
    registry,
    directory,
    keepMessages: true,
  });
  const { attempts } = shrunk;
  const report = {
    signature: signatureOf(outcome.results) ?? signature,
    before: sizeOf(spec),
    after: sizeOf(shrunk.spec),
    attempts,
    wallMs,
  };
  writeRunFile(directory, RunFile.shrunk, { shrunkFrom: from.directory, ...report });
  return { ...report, outcome };
}

interface ShrinkReport {
  readonly outcome: RunOutcome;
  readonly signature: string;
  readonly before: RunSize;
  readonly after: RunSize;
  readonly attempts: number;
  readonly wallMs: number;
}

function print(
  output: Output,
  report: ShrinkReport,
  { json, config }: Pick<ShrinkOptions, 'json' | 'config'>,
): ExitCode {
  const { outcome, signature, before, after, attempts, wallMs } = report;
  const { verdict } = outcome.results;
  const exitCode = exitCodeOfStatus(verdict);
  const directory = shownPath(outcome.directory);
  if (json) {
    output.json({ exitCode, verdict, signature, before, after, attempts, wallMs, directory });
    return exitCode;
  }
  const history = readHistoryFile(join(outcome.directory, RunFile.history));
  output.result([
    [span(verdict, verdict), `  ${signature}`],
    ['  before  ', sizeText(before)],
    ['  after   ', sizeText(after)],
    [span('dim', `  ${count(attempts, 'run')} tried in ${formatDuration(wallMs)}`)],
    [],
    [span('heading', 'Timeline')],
    ...storyLines(history, outcome.results).map((line): Line => ['  ', ...line]),
    [],
    [span('heading', 'Files'), `   ${directory}`],
    [
      span('heading', 'Repeat'),
      '  ',
      span('command', replayCommand(outcome.spec, directory, config)),
    ],
  ]);
  return exitCode;
}
