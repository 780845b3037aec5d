// `ordeal shrink RUN` of a run of containers or processes. What is left of it fails now and then,
// so the result says how often.

import { rmSync } from 'node:fs';
import { hostMonotonicMs } from '../../base/clock.ts';
import { formatDuration, formatElapsed } from '../../base/duration.ts';
import { InterruptedError, type OrdealError, UsageError } from '../../base/errors.ts';
import { intervalOf, intervalText } from '../../base/proportion.ts';
import { expectedError } from '../../base/system-error.ts';
import { count } from '../../base/text.ts';
import { fitsCluster } from '../../faults/plan/changes.ts';
import { systemNamed } from '../../registry/named.ts';
import type { Registry } from '../../registry/registry.ts';
import { span } from '../../report/line.ts';
import { replayCommand } from '../../report/repeat-command.ts';
import { violationsOf } from '../../run/signature.ts';
import { pointLatest, RunFile, type StoredRun, writeRunFile } from '../../run/stored-run.ts';
import type { RunSpec } from '../../run/types.ts';
import { type RealRun, shrinkReal, type Tally } from '../../search/shrink/shrink-real.ts';
import { withoutSpareTime } from '../../search/shrink/time-passes.ts';
import { nodeNames } from '../../system/node-names.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { type Standing, showWork } from '../long-work.ts';
import type { Output } from '../output.ts';
import { shownPath } from '../shown-path.ts';
import { interruptible } from '../signals.ts';
import { type Again, prepareAgain } from './again.ts';
import { storeReport } from './report.ts';

interface RealShrinkOptions {
  readonly registry: Registry;
  readonly config: string | null;
  readonly out: string;
  readonly budgetMs: number;
  readonly json: boolean;
}

/** `signature` is how the run failed. */
export async function shrinkRealRun(
  context: CommandContext,
  run: StoredRun,
  signature: string,
  { registry, config, out, budgetMs, json }: RealShrinkOptions,
): Promise<ExitCode> {
  const { output } = context;
  const again = await prepareAgain(context, run, { registry, out });
  const system = systemNamed(again.spec.system, registry);
  const overheadMs = overheadOf(run);
  const first = withoutSpareTime(again.spec, run.results);
  refuseShortBudget(budgetMs, first.timeLimitMs + overheadMs);
  const search = async (signal: AbortSignal): Promise<ExitCode> => {
    const began = hostMonotonicMs();
    const attempts = new Attempts(output, again, signature, signal);
    let standing: Omit<Standing, 'share'> = { done: '0 runs tried' };
    const work = showWork(output, 'shrink', () => {
      return { ...standing, share: Math.min(1, (hostMonotonicMs() - began) / budgetMs) };
    });
    const { original, smallest, runs } = await shrinkReal({
      ...{ spec: first, signature, budgetMs, overheadMs, now: hostMonotonicMs },
      isPossible: (spec) => fitsCluster(spec.plan ?? [], { system, nodes: nodeNames(spec) }),
      run: (spec) => attempts.run(spec),
      onProgress({ pass, best, runs }) {
        standing = {
          done: `${count(runs, 'run')} tried`,
          detail: `${pass}; ${sizeText(sizeOf(best))}`,
        };
      },
    }).finally(work.close);
    const directory = smallest?.failing?.directory ?? null;
    attempts.keepOnly(directory ?? run.directory);
    if (smallest === null || directory === null) {
      if (attempts.failure !== null) throw attempts.failure;
      return printSeldom(output, signature, original, json);
    }
    const sizes = { before: measured(original), after: measured(smallest) };
    const wallMs = Math.round(hostMonotonicMs() - began);
    const report = { signature, ...sizes, attempts: runs, wallMs };
    writeRunFile(directory, RunFile.shrunk, { shrunkFrom: run.directory, ...report });
    storeReport(output, directory);
    const exitCode = signal.aborted ? exitCodes.interrupted : exitCodes.invalid;
    print(
      output,
      { exitCode, ...report, directory: shownPath(directory) },
      json,
      replayCommand(run.test.spec, shownPath(directory), config),
    );
    return exitCode;
  };
  return interruptible(output, search, { doing: 'keeping the smallest run so far' });
}

/** How long the run took beside its main phase. */
function overheadOf({ test, results }: StoredRun): number {
  const wholeMs = Object.values(results?.durationsMs ?? {}).reduce((sum, ms) => sum + ms, 0);
  const mainMs = results?.scenarios && results.durationsMs.main;
  return Math.max(0, wholeMs - (mainMs ?? test.spec.timeLimitMs));
}

function refuseShortBudget(budgetMs: number, runMs: number): void {
  if (budgetMs >= runMs) return;
  throw new UsageError({
    message: `--budget: the run takes longer than ${formatDuration(budgetMs)}`,
    hint: `one run takes ${Math.ceil(runMs / 1000)}s, and shrinking needs dozens of runs`,
  });
}

interface Attempt extends RealRun {
  readonly directory: string;
}

/** Makes the runs of a search, and keeps the folders of those that fail until it is over. */
class Attempts {
  readonly #output: Output;
  readonly #again: Again;
  readonly #signature: string;
  readonly #signal: AbortSignal;
  readonly #kept: string[] = [];
  /** Why no more runs can be made; null while they can. */
  failure: OrdealError | null = null;

  constructor(output: Output, again: Again, signature: string, signal: AbortSignal) {
    this.#output = output;
    this.#again = again;
    this.#signature = signature;
    this.#signal = signal;
  }

  /** Null where it was interrupted, or could not be made twice in a row. */
  async run(spec: RunSpec): Promise<Attempt | null> {
    let made = await this.#attempt(spec);
    if (made === null && !this.#signal.aborted) made = await this.#attempt(spec);
    if (made !== null) this.failure = null;
    return made;
  }

  async #attempt(spec: RunSpec): Promise<Attempt | null> {
    const warning = (text: string): void =>
      this.#output.progress([span('unknown', 'note  '), ` ${text}`]);
    try {
      const options = { observer: { warning }, signal: this.#signal, onlyWhole: true };
      const { results, directory } = await this.#again.perform(spec, options);
      const signatures = violationsOf(results).map((violation) => violation.signature);
      if (signatures.includes(this.#signature)) this.#kept.push(directory);
      else rmSync(directory, { recursive: true, force: true });
      return { signatures, directory };
    } catch (thrown) {
      if (this.#signal.aborted) {
        const message = 'interrupted before the failure rate was measured';
        this.failure = new InterruptedError({ message, cause: thrown });
        return null;
      }
      this.failure = expectedError(thrown);
      if (this.failure === null) throw thrown;
      warning(`a run could not be completed: ${this.failure.message}`);
      return null;
    }
  }

  /** Removes the others, and lets `latest` point to this one. */
  keepOnly(directory: string): void {
    for (const each of this.#kept) {
      if (each !== directory) rmSync(each, { recursive: true, force: true });
    }
    pointLatest(directory);
  }
}

interface Size {
  readonly faults: number;
  readonly timeLimitMs: number;
  readonly threads: number;
  readonly keys: number;
}

function sizeOf({ plan, timeLimitMs, concurrency, keys }: RunSpec): Size {
  return { faults: plan?.length ?? 0, timeLimitMs, threads: concurrency, keys };
}

function sizeText({ faults, timeLimitMs, threads, keys }: Size): string {
  const load = [count(threads, 'client'), count(keys, 'key')];
  return [count(faults, 'fault'), formatDuration(timeLimitMs), ...load].join(', ');
}

/** How big a run is, and how often it fails. */
interface Measured extends Size {
  readonly failed: number;
  readonly runs: number;
  /** Of the share that fails, with 95 % confidence. */
  readonly interval: readonly [low: number, high: number];
}

function measured({ spec, hits, of }: Tally<Attempt>): Measured {
  return { ...sizeOf(spec), failed: hits, runs: of, interval: intervalOf({ hits, of }) };
}

/** `fails 7 of 10 (95 %: 40–89 %), 1 fault, 12s, 2 clients, 1 key`. */
function measuredText(run: Measured): string {
  const { failed, runs } = run;
  const interval = intervalText({ hits: failed, of: runs });
  return `fails ${failed} of ${runs} ${interval}, ${sizeText(run)}`;
}

interface RealShrinkReport {
  readonly exitCode: ExitCode;
  readonly signature: string;
  readonly before: Measured;
  readonly after: Measured;
  readonly attempts: number;
  readonly wallMs: number;
  readonly directory: string;
}

function print(output: Output, report: RealShrinkReport, asJson: boolean, replay: string): void {
  if (asJson) {
    output.json({ verdict: 'invalid', ...report });
    return;
  }
  const { signature, before, after, attempts, wallMs, directory } = report;
  output.result([
    [span('invalid', 'invalid'), `  ${signature}`],
    ['  before  ', measuredText(before)],
    ['  after   ', measuredText(after)],
    [span('dim', `  ${count(attempts, 'run')} tried in ${formatElapsed(wallMs)}`)],
    [],
    [span('heading', 'Files'), `   ${directory}`],
    [span('heading', 'Repeat'), '  ', span('command', `${replay} --times 10`)],
  ]);
}

/** What fails too seldom cannot be told from what does not fail. */
function printSeldom(
  output: Output,
  signature: string,
  original: Tally<Attempt>,
  asJson: boolean,
): ExitCode {
  const exitCode = exitCodes.unknown;
  const before = measured(original);
  if (asJson) {
    output.json({ exitCode, verdict: 'unknown', signature, before, after: null });
    return exitCode;
  }
  output.result([
    [span('unknown', 'unknown'), `  ${signature} reproduces too rarely to shrink the run`],
    ['  before  ', measuredText(before)],
    ['  Raise the failure rate with a longer --time-limit, a higher --rate or more faults.'],
    ['  Or search with --runtime sim --seeds 1000, where runs are deterministic.'],
  ]);
  return exitCode;
}
