// What `ordeal replay RUN` does: does a stored run again. A simulation that this build made must
// come out the same, event by event.

import { buildText, otherBuildOf } from '../../base/build.ts';
import { hostTimestamp } from '../../base/clock.ts';
import type { JsonObject } from '../../base/json.ts';
import { count } from '../../base/text.ts';
import { type Line, span } from '../../report/line.ts';
import { readShownEvents } from '../../report/stored/shown-events.ts';
import {
  cleanUpFailedStart,
  createRunDirectory,
  type StoredRun,
} from '../../run/stored/stored-run.ts';
import type { RunOutcome } from '../../run/types.ts';
import type { Comparison } from '../../search/compare-histories.ts';
import { runsOrdinaryPrograms } from '../../search/confirm.ts';
import { type Replayed, replaySimulated } from '../../search/replay.ts';
import type { SimulateOptions } from '../../search/simulate.ts';
import { softwareChanges } from '../../search/software-changes.ts';
import { refuseUnseenMessages } from '../../spec/make-spec.ts';
import { wasEndedByValidate } from '../../verdict/run-facts.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import type { Output } from '../output.ts';
import { type Again, prepareAgain } from '../run/again.ts';
import { type InspectFlags, inspectionOf } from '../run/inspection.ts';
import {
  noteChangedSource,
  noteOtherBuild,
  readRepeatableRun,
  registryForRun,
} from '../run/repeatable-run.ts';
import { replayTimes } from '../run/replay-times.ts';
import { printRun, runDocument, storeReport } from '../run/report.ts';
import { startRunView } from '../run/view.ts';
import { shownPath } from '../shown-path.ts';
import { interruptible } from '../signals.ts';

interface ReplayOptions extends InspectFlags {
  readonly times: number;
  readonly jobs: number;
  readonly config: string | null;
  readonly out: string;
  readonly messages: boolean;
  readonly verbose: boolean;
  readonly json: boolean;
}

export async function run(
  context: CommandContext,
  [name = '']: readonly string[],
  options: ReplayOptions,
): Promise<ExitCode> {
  const registry = await registryForRun(options.out, name, options.config);
  const run = readRepeatableRun(options.out, name, registry);
  noteOtherBuild(context.output, run);
  noteChangedSource(context.output, run, registry);
  const { runtime } = run.test.spec;
  if (options.messages) refuseUnseenMessages(runtime);
  const inspect = inspectionOf(context.output, run, registry, options);
  if (runtime === 'sim') return replaySimulation(context, run, { registry, inspect }, options);
  const again = await prepareAgain(context, run, { registry, out: options.out });
  context.output.progress([
    span('dim', 'note  '),
    ` ${runtime} runs are not deterministic: the spec, plan and seed are the same, but timing differs`,
  ]);
  const replay = options.times === 1 ? replayOnce : replayTimes;
  return replay(context.output, run, again, options);
}

async function replaySimulation(
  { output }: CommandContext,
  run: StoredRun,
  { registry, inspect }: Pick<SimulateOptions, 'registry' | 'inspect'>,
  { times, out, messages, verbose, json, config }: ReplayOptions,
): Promise<ExitCode> {
  const { spec } = run.test;
  if (times > 1) {
    const text = ' simulated runs are deterministic: replaying once';
    output.progress([span('dim', 'note  '), text]);
  }
  const directory = createRunDirectory(out, spec.system, hostTimestamp(), spec.seed);
  const onFacts = (facts: JsonObject): void => {
    for (const change of softwareChanges(run.test.facts, facts)) {
      output.progress([span('unknown', 'note  '), ` ${change}`]);
    }
  };
  const { outcome, comparison, changes } = await interruptible(output, (signal) => {
    const view = startRunView(output, spec);
    const { observer } = view;
    const options = {
      registry,
      inspect,
      onFacts,
      directory,
      signal,
      observer,
      keepMessages: messages,
    };
    return replaySimulated(run, options).finally(view.close);
  }).finally(() => {
    cleanUpFailedStart(directory);
  });
  storeReport(output, directory, outcome?.results);
  const otherBuild = otherBuildOf(run.test);
  const isOrdinary = runsOrdinaryPrograms(spec, registry);
  const mayDiffer = otherBuild !== null || isOrdinary;
  if (json) {
    const exitCode = comparison.same ? exitCodes.valid : exitCodeOfDifference(outcome, mayDiffer);
    const results = outcome?.results ?? null;
    const verdict = results?.verdict ?? 'unknown';
    if (comparison.same && verdict !== 'valid') {
      output.progress([
        span('unknown', 'warning'),
        ` the replay is ${verdict}, but --json exits 0 because it matches the stored run; read results.verdict, or omit --json`,
      ]);
    }
    output.json({
      exitCode,
      comparison,
      otherBuild,
      changes,
      directory: shownPath(directory),
      results,
    });
    return exitCode;
  }
  const exitCode =
    outcome === null ? exitCodes.unknown : printOutcome(output, outcome, { verbose, config });
  if (outcome === null) {
    const text = ' the replay was stopped: it ran far past the end of the stored run';
    output.progress([span('unknown', 'note  '), text]);
  }
  output.result([...(outcome === null ? [] : [[]]), ...comparisonLines(comparison)]);
  if (comparison.same) return exitCode;
  if (otherBuild !== null) {
    const text = `  the stored run is from Ordeal ${buildText(otherBuild)}: only that build reproduces it exactly`;
    output.result([[text]]);
  } else if (run.results !== null && wasEndedByValidate(run.results)) {
    output.result([['  validate ended the stored run before its faults, but a replay continues']]);
  } else if (isOrdinary && changes.length === 0) {
    const text = 'unless the config or its environment variables changed, this is nondeterminism';
    output.result([[`  Node.js and the programs are unchanged: ${text}`]]);
  }
  if (changes.length > 0) output.result(changes.map((change) => [`  ${change}`]));
  return exitCodeOfDifference(outcome, mayDiffer);
}

/**
 * A build that cannot reproduce its own simulation has a bug. Another build's run may differ, and
 * so may an ordinary program's. Then a replay without a violation says nothing about the stored run.
 */
function exitCodeOfDifference(outcome: Replayed['outcome'], mayDiffer: boolean): ExitCode {
  if (!mayDiffer) return exitCodes.harness;
  return outcome?.results.verdict === 'invalid' ? exitCodes.invalid : exitCodes.unknown;
}

function comparisonLines(comparison: Comparison): Line[] {
  if (comparison.same) {
    return [[span('valid', 'same'), `  ${count(comparison.events, 'event')}, byte for byte`]];
  }
  const { index, stored, replayed } = comparison;
  return [
    [span('invalid', 'not the same'), `  first difference at event ${index}`],
    [span('dim', '  stored    '), stored ?? '(end of history)'],
    [span('dim', '  replayed  '), replayed ?? '(end of history)'],
  ];
}

function printOutcome(
  output: Output,
  outcome: RunOutcome,
  options: Pick<ReplayOptions, 'verbose' | 'config'>,
): ExitCode {
  const history = () => readShownEvents(outcome.directory, outcome.results);
  return printRun(output, outcome, history, { ...options, json: false });
}

/** When what happens depends on real time, nobody can promise more than a likeness. */
async function replayOnce(
  output: Output,
  run: StoredRun,
  again: Again,
  { messages, verbose, json, config }: ReplayOptions,
): Promise<ExitCode> {
  const outcome = await interruptible(output, (signal) => {
    const view = startRunView(output, again.spec);
    const options = { observer: view.observer, signal, keepMessages: messages };
    return again.perform(again.spec, options).finally(view.close);
  });
  storeReport(output, outcome.directory, outcome.results);
  if (json) {
    const { exitCode, ...document } = runDocument(outcome, config);
    const replayOf = shownPath(run.directory);
    const verdictBefore = run.results?.verdict ?? null;
    const otherBuild = otherBuildOf(run.test);
    output.json({ exitCode, exact: false, replayOf, otherBuild, verdictBefore, ...document });
    return exitCode;
  }
  const exitCode = printOutcome(output, outcome, { verbose, config });
  output.result([[], ...likenessLines(run, outcome)]);
  return exitCode;
}

/** How close a run in real time came to the one that it repeats. */
function likenessLines({ directory, results }: StoredRun, outcome: RunOutcome): Line[] {
  const { verdict, faults } = outcome.results;
  const before = results?.verdict ?? 'none';
  const effective = faults.filter(({ evidence }) => evidence.effective).length;
  return [
    [span('heading', 'Replay'), `  of ${shownPath(directory)}`],
    [
      `  same    spec, seed, and plan: ${effective} of ${count(faults.length, 'fault')} took effect`,
    ],
    ['  varies  timing, the nodes that targets such as the leader resolve to, and responses'],
    ['  verdict before ', before, ', now ', span(verdict, verdict)],
  ];
}
