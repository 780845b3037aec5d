// What `ordeal check RUN|FILE…` does: judges a stored run, or histories by themselves, once more.

import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { CheckBudget } from '../../../checkers/checker.ts';
import { workloads } from '../../../workloads/index.ts';
import { hostMonotonicMs } from '../../base/clock.ts';
import { InputError, UsageError } from '../../base/errors.ts';
import { findEtcdReports } from '../../check/etcd-reports.ts';
import { readRecordedResults } from '../../check/jepsen-results.ts';
import { findStoredTests, type StoredTest } from '../../check/jepsen-store.ts';
import { judgeEtcdReport } from '../../check/judge-etcd-report.ts';
import { rejudgeRun, storeFirstVerdict } from '../../check/rejudge.ts';
import type { CheckObserver } from '../../check/watched-source.ts';
import { isLogFolder } from '../../history/import/cobra.ts';
import { registryFor } from '../../registry/open.ts';
import { bundled, type Registry } from '../../registry/registry.ts';
import { span } from '../../report/line.ts';
import { workloadOf } from '../../run/parts.ts';
import { findRun, isRun, RunFile, readStoredRun } from '../../run/stored-run.ts';
import type { RunSpec } from '../../run/types.ts';
import { workloadSettings } from '../../spec/workload-settings.ts';
import { checkApart, isLarge } from '../check/apart.ts';
import { checkFiles } from '../check/check-files.ts';
import {
  type CheckHistoriesOptions,
  checkHistories,
  printChecks,
} from '../check/check-histories.ts';
import { judgeSettings } from '../check/check-options.ts';
import { checkStore, recordedText } from '../check/check-store.ts';
import { ignoredFlagNotes, withoutAliases } from '../check/elle-cli.ts';
import { judgingBy } from '../check/judge-named.ts';
import { judgingOfStored } from '../check/judge-stored.ts';
import { refuseMeaningless, refuseOtherThanModel } from '../check/meaningful.ts';
import type { CommandContext } from '../command.ts';
import type { ExitCode } from '../exit-codes.ts';
import type { CheckOptions } from '../options/check.ts';
import type { Output } from '../output.ts';
import { printRun, storeReport } from '../run/report.ts';
import { interruptible } from '../signals.ts';

export function run(
  context: CommandContext,
  names: readonly string[],
  options: CheckOptions,
): Promise<ExitCode> {
  const { output, version } = context;
  const check = async (signal: AbortSignal): Promise<ExitCode> => {
    const { paths, judge } = prepareCheck(context, names, options, { signal });
    if (!paths.some(isLarge)) return judge();
    return checkApart(output, { version, names, options }, paths, signal);
  };
  return interruptible(output, check, CHECKING);
}

/** Nothing was started that would have to be healed or removed. */
const CHECKING = { doing: 'cancelling the check', left: 'no verdict' } as const;

/** A check that is about to begin. */
export interface PreparedCheck {
  /** The histories that it reads. */
  readonly paths: readonly string[];
  judge(): Promise<ExitCode>;
}

/** Who may end a check, and who hears of it. */
export interface CheckWatch {
  readonly signal?: AbortSignal;
  readonly observer?: CheckObserver;
}

/** Throws where names or options make no sense. */
export function prepareCheck(
  context: CommandContext,
  names: readonly string[],
  options: CheckOptions,
  watch: CheckWatch,
): PreparedCheck {
  const { paths, judge } = prepare(context, names, withoutAliases(options), watch);
  return {
    paths,
    judge() {
      for (const sentence of ignoredFlagNotes(options)) note(context.output, sentence);
      return judge();
    },
  };
}

function note(output: Output, sentence: string): void {
  output.progress([span('dim', 'note  '), ` ${sentence}`]);
}

function prepare(
  context: CommandContext,
  names: readonly string[],
  options: CheckOptions,
  { signal, observer }: CheckWatch,
): PreparedCheck {
  const { output } = context;
  const { model, budget: timeMsMax, memory: memoryBytesMax, jobs, json: asJson } = options;
  const aborting = signal === undefined ? {} : { signal };
  const budget: CheckBudget = { timeMsMax, memoryBytesMax, now: hostMonotonicMs, ...aborting };
  const reports = names.some((name) => isRun(name)) ? [] : findEtcdReports(names);
  if (reports.length > 0) {
    refuseMeaningless('etcd', options);
    const checks = reports.map((report) => () => judgeEtcdReport(report, budget));
    const how = { explains: options.explain, asJson };
    // No paths: reading and searching both yield to the event loop, so no thread is needed.
    return { paths: [], judge: () => printChecks(output, checks, how, budget) };
  }
  if (model !== null) {
    refuseMeaningless('model', options);
    refuseOtherThanModel(model);
    const paths = names.flatMap((name) => historiesOf(name, options.out));
    const settings = judgeSettings(model, timeMsMax, options, paths.length);
    const tools = { now: hostMonotonicMs, signal, observer };
    return { paths, judge: () => checkFiles(output, paths, { settings, jobs, asJson }, tools) };
  }
  if (names.every((name) => storedTests(name).length > 0)) {
    return prepareStore(output, names, options, budget, observer);
  }
  const paths = histories(names);
  if (paths === null) {
    refuseMeaningless('run', options);
    const run = findRun(options.out, names[0] ?? '');
    const judge = () => checkRun(output, run, budget, { ...options, observer });
    return { paths: [join(run, RunFile.history)], judge };
  }
  refuseMeaningless('workload', options);
  const how = historiesOptions(options, observer);
  return { paths, judge: () => checkHistories(output, paths, how, budget) };
}

/** The folder of one test is checked as its history is; anything more gives a table. */
function prepareStore(
  output: Output,
  names: readonly string[],
  options: CheckOptions,
  budget: CheckBudget,
  observer: CheckObserver | undefined,
): PreparedCheck {
  refuseMeaningless('workload', options);
  const how = historiesOptions(options, observer);
  const settingsOf = (test: StoredTest): CheckHistoriesOptions => ({
    ...how,
    judging: judgingOfStored(test, options),
  });
  const tests = names.flatMap(storedTests);
  const paths = historiesIn(tests, names);
  const [first] = tests;
  if (tests.length > 1 || first === undefined || first.folder !== names[0]) {
    return {
      paths,
      judge: () => checkStore(output, tests, { settingsOf, asJson: options.json }, budget),
    };
  }
  const judge = (): Promise<ExitCode> => {
    if (first.results !== null)
      note(output, `results.edn: ${recordedText(readRecordedResults(first.results))}`);
    return checkHistories(output, paths, settingsOf(first), budget);
  };
  return { paths, judge };
}

function historiesOptions(
  options: CheckOptions,
  observer: CheckObserver | undefined,
): CheckHistoriesOptions {
  const { format, keyed, allowTruncated, explain: explains, json: asJson } = options;
  return {
    judging: judgingBy(options),
    format: format ?? undefined,
    isKeyed: keyed === 'auto' ? undefined : keyed === 'yes',
    allowTruncated,
    explains,
    asJson,
    observer,
  };
}

/** The tests of Jepsen or Maelstrom in a folder; none where it is a run of Ordeal. */
function storedTests(name: string): readonly StoredTest[] {
  return name === '-' || isRun(name) ? [] : findStoredTests(name);
}

/** Throws an `InputError` where no test has a history. */
function historiesIn(tests: readonly StoredTest[], names: readonly string[]): readonly string[] {
  const paths = tests.flatMap(({ history }) => history ?? []);
  if (paths.length > 0) return paths;
  throw new InputError({
    message: `${names.join(', ')}: found no history.edn or history.txt`,
    hint: 'to check a test that did not finish, give its jepsen.log or test.jepsen',
  });
}

/**
 * The paths, where histories are given; null where one run is. A run among several names is its
 * history.
 */
function histories(names: readonly string[]): readonly string[] | null {
  const [name = ''] = names;
  if (names.length === 1) return name === '-' || isFile(name) ? names : null;
  if (names.indexOf('-') !== names.lastIndexOf('-')) {
    throw new UsageError({
      message: 'standard input can be read only once',
      hint: 'pass - only once',
    });
  }
  for (const each of names) {
    if (each !== '-' && !isFile(each)) {
      throw new UsageError({
        message: `${each} is not a file`,
        hint: 'without --model, pass history files, store/ directories, or a single run',
      });
    }
  }
  return names;
}

/** The history of a run, or those in a `store/` folder; any other word is a path, or `-`. */
function historiesOf(name: string, out: string): readonly string[] {
  const tests = storedTests(name);
  if (tests.length > 0) return historiesIn(tests, [name]);
  if (name === '-' || isFile(name)) return [name];
  return [join(findRun(out, name), RunFile.history)];
}

/** A path that leads nowhere is not mistaken for the name of a run. */
function isFile(name: string): boolean {
  if (existsSync(name)) return statSync(name).isFile() || isLogFolder(name);
  if (!/\.(jsonl?|edn|log|txt)(\.gz)?$/.test(name)) return false;
  throw new InputError({
    message: `${name} does not exist`,
    hint: 'pass the path of a history file or a run directory',
  });
}

interface CheckRunOptions {
  readonly json: boolean;
  readonly verbose: boolean;
  readonly consistency: readonly string[] | null;
  readonly observer: CheckObserver | undefined;
}

async function checkRun(
  output: Output,
  path: string,
  budget: CheckBudget,
  options: CheckRunOptions,
): Promise<ExitCode> {
  const warn = (sentence: string): void => note(output, sentence);
  const watch = { warn, observer: options.observer };
  const { system, workload } = readStoredRun(path).test.spec;
  // Business rules and custom workloads are in the config, which is loaded only for them.
  const registry = bundled.workloads.has(workload)
    ? bundled
    : await registryFor([system], null, { areJudged: true });
  const { spec, results, history } = await rejudgeRun(path, registry, budget, watch, (stored) =>
    judgedBy(stored, options.consistency, registry),
  );
  // What is asked for now, or was not judged to its end, is not what the run came to.
  const isItsOwn = options.consistency === null && budget.signal?.aborted !== true;
  if (isItsOwn && storeFirstVerdict(path, results)) {
    warn('the run had no verdict; storing this result with the run');
    storeReport(output, path);
  }
  return printRun(output, { spec, results, directory: path }, () => history, options);
}

/**
 * The spec, with the models that are asked for now. Throws a `UsageError` where its workload knows
 * none.
 */
function judgedBy(spec: RunSpec, consistency: readonly string[] | null, known: Registry): RunSpec {
  const settings = workloadSettings(workloadOf(spec, known), { consistency }, workloads);
  return settings === undefined ? spec : { ...spec, settings: { ...spec.settings, ...settings } };
}
