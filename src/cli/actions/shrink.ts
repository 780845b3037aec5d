// `ordeal shrink RUN` reduces a failing simulation to a few operations and faults. Real clusters
// have their own search (src/cli/run/shrink-real.ts).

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
import { storyLines } from '../../report/terminal/terminal-story.ts';
import { findingsOfRun } from '../../run/findings/findings.ts';
import { writeShrunk } from '../../run/findings/shrunk-finding.ts';
import { signatureOf } from '../../run/findings/signature.ts';
import { createRunDirectory, RunFile, type StoredRun } from '../../run/stored/stored-run.ts';
import type { RunOutcome, RunSpec } from '../../run/types.ts';
import { simulateAndConfirm } from '../../search/confirm.ts';
import { SeedPool } from '../../search/seed-pool.ts';
import type { ShrinkProgress } from '../../search/shrink/attempts.ts';
import { type CandidateTest, candidateTest, keepsId } from '../../search/shrink/candidate-test.ts';
import { observe } from '../../search/shrink/observe.ts';
import type { Observed } from '../../search/shrink/operation-passes.ts';
import { type Shrunk, shrink } from '../../search/shrink/shrink.ts';
import { type RunSize, sizeOf } from '../../search/shrink/size.ts';
import { writtenOut } from '../../search/shrink/written-out.ts';
import type { StoredFinding } from '../../search/trials/stored-finding.ts';
import { readPlanFile } from '../../spec/plan-file.ts';
import { nodeNames } from '../../system/node-names.ts';
import { type Finding, idOf } from '../../verdict/outcome.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodeOfStatus, exitCodes } from '../exit-codes.ts';
import { showWork } from '../long-work.ts';
import { type ShrinkOptions, shrinkDefaults } from '../options/shrink.ts';
import type { Output } from '../output.ts';
import { chooseFinding } from '../run/choose-finding.ts';
import {
  noteChangedSource,
  noteOtherBuild,
  refuseChanged,
  registryForRun,
} from '../run/repeatable-run.ts';
import { storeReport } from '../run/report.ts';
import { requireMemory } from '../run/require-memory.ts';
import { shrinkRealRun } from '../run/shrink-real.ts';
import { idLines, nextStepLines } from '../run/shrink-report.ts';
import { shownPath } from '../shown-path.ts';
import { interruptible } from '../signals.ts';

export async function run(
  context: CommandContext,
  [name = '']: readonly string[],
  options: ShrinkOptions,
): Promise<ExitCode> {
  const { out, id, config } = options;
  const registryOf = (directory: string): Promise<Registry> =>
    registryForRun(out, directory, config);
  const stored = await chooseFinding({ out, name, id, registryOf });
  const { run, registry, finding, otherIds } = stored;
  noteOtherBuild(context.output, run);
  noteChangedSource(context.output, run, registry);
  if (id === null && otherIds.length > 0) {
    const text = ` shrinking ${idOf(finding)}; --id selects another finding: ${otherIds.join(', ')}`;
    context.output.progress([span('dim', 'note  '), text]);
  }
  const { runtime } = run.test.spec;
  const { budget, attempts, jobs } = options;
  if (runtime === 'sim') {
    refuseMeaningless({ budget }, runtime);
    requireMemory(run.directory, {
      task: 'shrinking this run',
      factors: { [RunFile.history]: 10 },
      alternative: 'find a shorter failing run with ordeal hunt or ordeal run --stop-on-violation',
    });
    return shrinkSimulated(context, stored, options);
  }
  refuseMeaningless({ attempts, ...(runtime === 'attach' && { jobs }) }, runtime);
  return shrinkRealRun(context, stored, options);
}

/** Throws a `UsageError` where an option was given that has no meaning for this runtime. */
function refuseMeaningless(given: Readonly<Record<string, number | null>>, runtime: string): void {
  const name = Object.keys(given).find((each) => given[each] !== null);
  if (name === undefined) return;
  throw new UsageError({
    message: `--${name} does not apply to a run on ${runtime}`,
    hint:
      name === 'jobs'
        ? 'an attached system has only one cluster; omit --jobs'
        : 'use --budget to limit Docker and process runs, and --attempts to limit simulated runs',
  });
}

async function shrinkSimulated(
  { output }: CommandContext,
  { run, registry, finding }: StoredFinding,
  options: ShrinkOptions,
): Promise<ExitCode> {
  const jobs = options.jobs ?? shrinkDefaults.jobs;
  const isExpensive = hasOrdinaryPrograms(systemNamed(run.test.spec.system, registry));
  const attempts =
    options.attempts ?? (isExpensive ? shrinkDefaults.expensiveAttempts : shrinkDefaults.attempts);
  const failure = {
    spec: specOf(run, registry),
    finding,
    isSame: candidateTest(finding, findingsOfRun(run.results)),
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
      const what = `${idOf(finding)}: ${sizeText(sizeOf(failure.spec))}`;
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
      const exitCode = print(output, report, finding, options);
      return signal.aborted ? exitCodes.interrupted : exitCode;
    },
    { doing: 'keeping the smallest run so far' },
  );
}

/** A run that failed, with everything written out, and how it failed. */
interface Failure {
  readonly spec: RunSpec;
  readonly original: Observed | undefined;
  readonly finding: Finding;
  readonly isSame: CandidateTest;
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
  const { finding, isSame } = failure;
  return shrink({
    ...failure,
    signature: finding.signature,
    isExpensive: limits.isExpensive,
    nodesMin: system.nodes.minimum,
    isPossible: (spec) => fitsCluster(spec.plan ?? [], { system, nodes: nodeNames(spec) }),
    jobs,
    attemptsMax,
    signal,
    onProgress,
    async run(spec) {
      const result = await pool.attempt(spec);
      return result && isSame(result.signature, result.outcome?.violations ?? [])
        ? finding.signature
        : null;
    },
    keepsId: ({ results }) => finding.id === undefined || keepsId(finding, findingsOfRun(results)),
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

function sizeText(size: RunSize): string {
  const { operations, faults, steps, nodes, threads, keys, timeLimitMs } = size;
  return [
    count(operations, 'operation'),
    count(faults, steps === undefined ? 'fault' : 'scenario'),
    count(nodes, 'node'),
    count(threads, 'client'),
    count(keys, 'key'),
    // A scenario ends long before its time limit.
    steps === undefined ? formatDuration(timeLimitMs) : count(steps, 'step'),
  ].join(', ');
}

/** The smallest run, stored as a run of its own. */
async function store(
  from: StoredRun,
  { spec, finding }: Failure,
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
  const findings = findingsOfRun(outcome.results);
  const { signature, id } = finding;
  // Without an id, only the signature names the finding that the run was shrunk for.
  const own = id === undefined ? signature : undefined;
  const report = {
    signature: own ?? signatureOf(outcome.results) ?? signature,
    ...(id !== undefined && { id }),
    before: sizeOf(spec),
    after: sizeOf(shrunk.spec),
    attempts,
    wallMs,
  };
  writeShrunk(directory, { shrunkFrom: from.directory, ...report }, findings);
  return { ...report, outcome };
}

interface ShrinkReport extends Pick<Finding, 'signature' | 'id'> {
  readonly outcome: RunOutcome;
  readonly before: RunSize;
  readonly after: RunSize;
  readonly attempts: number;
  readonly wallMs: number;
}

function print(
  output: Output,
  report: ShrinkReport,
  finding: Finding,
  { json, config }: Pick<ShrinkOptions, 'json' | 'config'>,
): ExitCode {
  const { outcome, signature, id, before, after, attempts, wallMs } = report;
  const { verdict } = outcome.results;
  const exitCode = exitCodeOfStatus(verdict);
  const directory = shownPath(outcome.directory);
  if (json) {
    output.json({ exitCode, verdict, signature, id, before, after, attempts, wallMs, directory });
    return exitCode;
  }
  const history = readHistoryFile(join(outcome.directory, RunFile.history));
  output.result([
    [span(verdict, verdict), `  ${signature}`],
    ...idLines(report),
    ['  before  ', sizeText(before)],
    ['  after   ', sizeText(after)],
    [span('dim', `  ${count(attempts, 'run')} tried in ${formatDuration(wallMs)}`)],
    ...(sizeText(before) === sizeText(after)
      ? [['  Nothing was removed: no smaller run that was tried had the finding.']]
      : []),
    [],
    [span('heading', 'Timeline')],
    ...storyLines(history, outcome.results).map((line): Line => ['  ', ...line]),
    ...nextStepLines(outcome.directory, finding, config),
  ]);
  return exitCode;
}
