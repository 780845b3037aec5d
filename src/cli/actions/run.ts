// What `ordeal run SYSTEM` does: one test, from start to verdict.

import { hostMonotonicMs } from '../../base/clock.ts';
import { UsageError } from '../../base/errors.ts';
import { isYaml } from '../../config/find-config.ts';
import { attemptSeeds } from '../../launch/attempts.ts';
import { reserveRun } from '../../launch/preparing.ts';
import { nodeKindOf } from '../../registry/node-kind.ts';
import { registryOfSystem } from '../../registry/open.ts';
import { span } from '../../report/line.ts';
import { invalidOutcomeOf } from '../../run/interruption.ts';
import type { RunOutcome } from '../../run/types.ts';
import { chooseRuntime } from '../../runtime/choose-runtime.ts';
import type { RecordMessage } from '../../runtime/observation/message-trace.ts';
import { type Chosen, chooseParts } from '../../spec/choose-parts.ts';
import type { CommandContext } from '../command.ts';
import { continueInside } from '../continue-inside.ts';
import type { ExitCode } from '../exit-codes.ts';
import { holdAgainst } from '../finding.ts';
import type { GateOptions } from '../gate/options.ts';
import { prepareGate, type Reporting } from '../gate/prepare.ts';
import type { Output } from '../output.ts';
import { announcements } from '../run/announcements.ts';
import { dryRun } from '../run/dry-run.ts';
import type { RunOptions } from '../run/options.ts';
import { performCoveredRun, performRun } from '../run/perform.ts';
import { reportRun } from '../run/report.ts';
import { requestOf } from '../run/request.ts';
import { search } from '../run/search.ts';
import { listUnhealedAtExit } from '../run/unhealed.ts';
import { interruptible } from '../signals.ts';

export async function run(
  { output }: CommandContext,
  [named]: readonly string[],
  {
    dryRun: isDry,
    known,
    reporter,
    ...options
  }: RunOptions & GateOptions & { readonly dryRun: boolean },
): Promise<ExitCode> {
  const runtime = options.codeCoverage && options.runtime === 'auto' ? 'sim' : options.runtime;
  const { systemName, registry } = await registryOfSystem(named, options.config);
  const config = isYaml(systemName) ? systemName : options.config;
  const chosen = chooseParts(requestOf(systemName, { ...options, config, runtime }), registry);
  const reporting = prepareGate({ known, reporter }, [registry.config?.path, options.plan]);
  if (isDry) return dryRun(output, chosen, options.json);
  return (await runChosen(output, chosen, { ...options, reporting })).exitCode;
}

/** Runs a request and prints the result. `outcome` is null after a search over many seeds. */
export async function runChosen(
  output: Output,
  chosen: Chosen,
  options: Pick<RunOptions, 'json' | 'verbose' | 'codeCoverage'> & {
    readonly reporting?: Reporting;
  },
  onMessage?: RecordMessage,
): Promise<{ readonly exitCode: ExitCode; readonly outcome: RunOutcome | null }> {
  const { request, system, finding } = chosen;
  const { json, verbose, reporting = prepareGate({}) } = options;
  if (options.codeCoverage && request.runtime !== 'sim') {
    throw new UsageError({
      message: `--code-coverage: expected --runtime sim, got ${request.runtime}`,
      hint: 'code coverage is recorded only in simulation',
    });
  }
  const perform = options.codeCoverage ? performCoveredRun : performRun;
  const note = (text: string): void => output.progress([span('dim', 'note  '), ` ${text}`]);
  const choice = await chooseRuntime(request.runtime ?? 'auto', [nodeKindOf(system, chosen)], {
    progress: note,
    continueInside,
    mayAttach: true,
  });
  const { runtime } = choice;
  if (runtime.name === 'attach') listUnhealedAtExit(output);
  const prepared = await reserveRun(chosen, runtime);
  for (const text of [...announcements(chosen, choice), ...prepared.planned.notes]) note(text);
  if (request.seeds !== undefined) {
    return {
      exitCode: await search(output, chosen, prepared.planned, { ...options, reporting }),
      outcome: null,
    };
  }
  const began = hostMonotonicMs();
  const runs: RunOutcome[] = [];
  const outcome = await interruptible(output, (signal) =>
    attemptSeeds(chosen, prepared, {
      execute: (planned, directory) =>
        perform(output, { chosen, planned, runtime, directory, signal, onMessage }).then((run) => {
          runs.push(run);
          return run;
        }),
      onRetry: ({ spec, results: { verdict } }, next, total) =>
        output.progress([
          span('dim', 'note  '),
          ` seed ${spec.seed}: `,
          span(verdict, verdict),
          `; trying the next (${next} of ${total})`,
        ]),
    }),
  ).catch(invalidOutcomeOf);
  if (finding !== null) note(`${finding.name}: ${holdAgainst(finding, outcome.results).text}`);
  const settings = { json, verbose, config: request.config ?? null, reporting };
  const others = runs.filter((run) => run !== outcome);
  const durationMs = Math.round(hostMonotonicMs() - began);
  return { exitCode: reportRun(output, { outcome, others, durationMs }, settings), outcome };
}
