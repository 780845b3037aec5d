// What `ordeal run SYSTEM` does: one test, from start to verdict.

import { join } from 'node:path';
import { hostTimestamp } from '../../base/clock.ts';
import { randomSeed } from '../../base/random.ts';
import { isYaml } from '../../config/find-config.ts';
import { readHistoryFile } from '../../history/jsonl.ts';
import { registryOfSystem } from '../../registry/open.ts';
import { BUNDLED, isBundled } from '../../registry/registry.ts';
import { span } from '../../report/line.ts';
import { createRunDirectory, RunFile } from '../../run/stored-run.ts';
import type { RunOutcome } from '../../run/types.ts';
import { type ChosenRuntime, chooseRuntime } from '../../runtime/choose-runtime.ts';
import type { RecordMessage } from '../../runtime/message-trace.ts';
import type { CommandContext } from '../command.ts';
import { continueInside } from '../continue-inside.ts';
import { type ExitCode, exitCodeOfVerdict, worstExitCode } from '../exit-codes.ts';
import { FINDING_TRIES, holdAgainst } from '../finding.ts';
import type { Output } from '../output.ts';
import type { RunOptions } from '../run/options.ts';
import { performRun, planRun } from '../run/perform.ts';
import { planListed } from '../run/preparing.ts';
import { printRun } from '../run/report.ts';
import { search } from '../run/search.ts';
import { type Chosen, chooseParts, type PlannedRun, roughnessOf } from '../run/spec.ts';
import { interruptible } from '../signals.ts';

export async function run(
  context: CommandContext,
  [named]: readonly string[],
  options: RunOptions,
): Promise<ExitCode> {
  const { systemName, registry } = await registryOfSystem(named, options.config);
  const chosen = chooseParts(systemName, options, registry);
  const config = isYaml(systemName) ? systemName : options.config;
  return (await runChosen(context, chosen, { ...options, config })).exitCode;
}

/**
 * What was chosen may come from other words than those of `ordeal run`. `outcome` is null where
 * many seeds were tried.
 */
export async function runChosen(
  { output, version }: CommandContext,
  chosen: Chosen,
  options: RunOptions,
  onMessage?: RecordMessage,
): Promise<{ readonly exitCode: ExitCode; readonly outcome: RunOutcome | null }> {
  const { registry } = chosen;
  const kinds = [chosen.system.implementation];
  const runtime = await chooseRuntime(options.runtime, kinds, {
    progress: (text) => output.progress([span('dim', 'note  '), ` ${text}`]),
    continueInside,
  });
  const seed = options.seed ?? randomSeed();
  const planning = () => planRun(chosen, options, runtime, seed);
  const { name } = runtime.runtime;
  // A simulation takes its folder when it begins, which is at once; of many, few are kept.
  const { planned, directory: prepared } =
    name === 'sim'
      ? { planned: await planning(), directory: null }
      : await planListed(chosen, options, { runtime: name, version, seed }, planning);
  announce(output, chosen, planned, runtime);
  if (options.seeds !== null) {
    const roughness = roughnessOf(options, runtime.runtime.name);
    const { spec, open } = planned;
    const exitCode = await search(output, registry, { spec, roughness, open }, options);
    return { exitCode, outcome: null };
  }
  const tries = seedsToTry(chosen, options);
  const outcomes = await interruptible(output, (signal) =>
    untilInvalid(
      output,
      tries,
      (seed) => {
        const { spec } = planned;
        const { system } = spec;
        const isFirst = seed === spec.seed;
        const directory =
          (isFirst ? prepared : null) ??
          createRunDirectory(options.out, system, hostTimestamp(), seed);
        const seeded = { ...planned, spec: { ...spec, seed } };
        const { messages: keepMessages, metricsPort, metrics } = options;
        const common = {
          ...{ output, version, chosen, runtime, directory, signal, keepMessages, metricsPort },
          readMetrics: metrics === 'on',
          watchClients: options.watchClients,
          ...(onMessage === undefined ? {} : { onMessage }),
        };
        return performRun({ ...common, planned: seeded });
      },
      planned.spec.seed,
    ),
  );
  const codes = outcomes.map(({ results }) => exitCodeOfVerdict(results.verdict));
  const telling = outcomes[codes.indexOf(worstExitCode(codes))] as RunOutcome;
  if (chosen.finding !== null) {
    const { text } = holdAgainst(chosen.finding, telling.results);
    output.progress([span('dim', 'note  '), ` ${chosen.finding.name}: ${text}`]);
  }
  const history = join(telling.directory, RunFile.history);
  const exitCode = printRun(output, telling, () => readHistoryFile(history), options);
  return { exitCode, outcome: telling };
}

/** Beyond this nobody wants to wait in real time. */
const TRIES_MAX = 20;

/**
 * A planted bug does not show with every seed, nor does a finding. Where none is given, as many are
 * tried as the bug's entry allows.
 */
function seedsToTry({ bugs, finding }: Chosen, { seed }: RunOptions): number {
  if (seed !== null) return 1;
  if (finding !== null) return finding.violation === null ? 1 : FINDING_TRIES;
  if (bugs.length === 0) return 1;
  return Math.min(TRIES_MAX, Math.max(...bugs.map((bug) => bug.seedsMax)));
}

/**
 * Tries seeds in a row until a run is invalid. At least one outcome; the last is the invalid one,
 * if any is.
 */
async function untilInvalid(
  output: Output,
  tries: number,
  attempt: (seed: number) => Promise<RunOutcome>,
  firstSeed: number,
): Promise<readonly RunOutcome[]> {
  const outcomes: RunOutcome[] = [];
  for (let position = 0; position < tries; position++) {
    const seed = firstSeed + position;
    const outcome = await attempt(seed);
    outcomes.push(outcome);
    const { verdict } = outcome.results;
    if (verdict === 'invalid') break;
    if (position + 1 < tries) {
      output.progress([
        span('dim', 'note  '),
        ` seed ${seed}: `,
        span(verdict, verdict),
        `; trying the next (${position + 2} of ${tries})`,
      ]);
    }
  }
  return outcomes;
}

/** What was chosen for the user, so that nothing happens behind their back. */
function announce(
  output: Output,
  { system: { name, source, notes = [] }, finding }: Chosen,
  { spec, taken }: PlannedRun,
  { why }: ChosenRuntime,
): void {
  const note = (text: string): void => output.progress([span('dim', 'note  '), ` ${text}`]);
  if (source !== undefined && isBundled(name)) {
    note(`${name} is that of ${source.file}; the one that comes with Ordeal is ${BUNDLED}${name}`);
  }
  for (const text of notes) note(text);
  if (why !== null) note(`runtime ${spec.runtime}: ${why}`);
  if (finding !== null) note(`${finding.name}: ${finding.shows} (${finding.source})`);
  const bugs = spec.bugs.length === 0 ? name : `planted bug ${spec.bugs.join(', ')}`;
  const entry = finding === null ? bugs : finding.name;
  if (taken.length > 0) note(`${entry} sets ${taken.join(' ')}`);
}
