// `ordeal check RUN`: checks a stored run again.

import { workloads } from '../../../workloads/index.ts';
import { InputError } from '../../base/errors.ts';
import { inconclusiveResults } from '../../check/history-results.ts';
import { rejudgeRun, storeFirstVerdict } from '../../check/rejudge.ts';
import { openRegistry, registryFor } from '../../registry/open.ts';
import { bundled, type Registry, sourceOf } from '../../registry/registry.ts';
import { shellQuote } from '../../report/repeat-command.ts';
import { readShownEvents } from '../../report/stored/shown-events.ts';
import { summaryLine } from '../../report/terminal/terminal.ts';
import type { RunResults } from '../../results/run.ts';
import { workloadOf } from '../../run/parts.ts';
import { readStoredTest, requireHistory, type StoredTest } from '../../run/stored/stored-run.ts';
import type { RunSpec } from '../../run/types.ts';
import { workloadSettings } from '../../spec/workload-settings.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import type { CheckOptions } from '../options/check.ts';
import type { Output } from '../output.ts';
import { noteChangedSource } from '../run/repeatable-run.ts';
import { printRun, runDocument, storeReport } from '../run/report.ts';
import { printNotes } from './notes.ts';
import type { CheckPlan, TaskContext } from './tasks/task.ts';

/** The task prints its own report and returns the exit code, unless it is abandoned. */
export function planRunCheck(
  directory: string,
  options: CheckOptions,
): CheckPlan<ExitCode | RunResults> {
  // First, because a damaged or newer test.json may explain a missing history.
  const { spec, source } = readStoredTest(directory);
  const printAbandoned = (output: Output, results: RunResults): void => {
    const document = runDocument({ spec, results, directory }, options.config ?? source?.config);
    if (options.json) output.json(document);
    else output.result([summaryLine(document.directory, results)]);
  };
  return {
    unit: 'run',
    resolvedNames: [directory],
    tasks: [
      {
        name: directory,
        paths: [requireHistory(directory)],
        run: (context) => checkRun(directory, options, context),
        abandoned: inconclusiveResults,
      },
    ],
    async print(output, results) {
      for await (const result of results) {
        if (typeof result === 'number') return result;
        printAbandoned(output, result);
        if (result.verdict === 'invalid') return exitCodes.invalid;
      }
      return exitCodes.unknown;
    },
  };
}

async function checkRun(
  path: string,
  options: CheckOptions,
  { output, budget, observer, checkpoints }: TaskContext<RunResults>,
): Promise<ExitCode> {
  const warn = (sentence: string): void => printNotes(output, [sentence]);
  const test = readStoredTest(path);
  const registry = await registryOfWorkload(test, options.config);
  if (registry !== bundled) noteChangedSource(output, { test }, registry);
  const { spec, results, storedVerdict } = await rejudgeRun(
    path,
    registry,
    budget,
    { warn, observer, checkpoints },
    (stored) => judgedBy(stored, options.consistency, registry),
  );
  budget.signal?.throwIfAborted();
  // A result for other consistency models is not the run's result.
  if (options.consistency === null && storeFirstVerdict(path, results)) {
    warn('the run had no verdict; storing this result with the run');
    storeReport(output, path, results);
  } else if (
    storedVerdict !== null &&
    storedVerdict !== results.verdict &&
    options.consistency === null
  ) {
    warn(`the stored verdict is ${storedVerdict}; this check does not replace it`);
  }
  const outcome = { spec, results, directory: path };
  return printRun(output, outcome, () => readShownEvents(path, results), {
    ...options,
    config: options.config ?? test.source?.config ?? null,
  });
}

/** A config is code, so the path that a run recorded is only suggested, and never loaded. */
export async function registryOfWorkload(
  { spec, source }: StoredTest,
  config: string | null,
): Promise<Registry> {
  const { system, workload } = spec;
  if (config === null && bundled.workloads.has(workload)) return bundled;
  const registry = await registryFor([system], config, { areJudged: true });
  // A suite and a config may each define a workload of this name. Neither checks the other's runs.
  const ofSuite = [...registry.suites.values()]
    .flatMap(({ optInWorkloads = [] }) => optInWorkloads)
    .find(({ name }) => name === workload);
  if (source === undefined)
    return ofSuite ? openRegistry({ ...sourceOf(registry), config: null }) : registry;
  const found = registry.workloads.get(workload);
  const isListed = registry.systems.get(system)?.workloads.includes(workload);
  const isInConfig = found !== undefined && (found !== ofSuite || isListed);
  // The nearest config may define other checks under the same name.
  const isOtherFile =
    config === null && source.config !== undefined && registry.config?.sha256 !== source.sha256;
  if (isInConfig && !isOtherFile) return registry;
  throw new InputError({
    message: `the run's workload '${workload}' was defined in ${source.file}`,
    hint: `pass that file, as in --config ${shellQuote(source.config ?? source.file)}`,
  });
}

/**
 * The spec, with the models that are asked for now. Throws a `UsageError` where its workload knows
 * none.
 */
function judgedBy(spec: RunSpec, consistency: readonly string[] | null, known: Registry): RunSpec {
  const settings = workloadSettings(workloadOf(spec, known), { consistency }, workloads);
  return settings === undefined ? spec : { ...spec, settings: { ...spec.settings, ...settings } };
}
