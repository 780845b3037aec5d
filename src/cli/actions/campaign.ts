// What `ordeal campaign FILE` does: a matrix of runs, as a gate.

import { hostMonotonicMs, hostTimestamp } from '../../base/clock.ts';
import { UsageError } from '../../base/errors.ts';
import { count } from '../../base/text.ts';
import { withKnown } from '../../campaign/applied-known.ts';
import { isUnfinishedSweep } from '../../campaign/cell-gate.ts';
import { type PlannedCampaign, planCampaign, systemsIn } from '../../campaign/plan.ts';
import { carriedRuns, frameRuns } from '../../campaign/run-frames.ts';
import { runCells } from '../../campaign/runner.ts';
import { cellsOfShard, shardText } from '../../campaign/shard.ts';
import type { CampaignBudget, CellResult, PlannedCell } from '../../campaign/types.ts';
import { registryFor } from '../../registry/open.ts';
import type { Registry } from '../../registry/registry.ts';
import { type Line, span } from '../../report/line.ts';
import { createCellMaker } from '../campaign/cells.ts';
import { openFolder, softwareOptions } from '../campaign/open-folder.ts';
import type { CampaignOptions } from '../campaign/options.ts';
import { reportCampaign, reportError } from '../campaign/report.ts';
import { planContext } from '../campaign/spec.ts';
import { startCampaignView } from '../campaign/view.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { prepareGate, type Reporting } from '../gate/prepare.ts';
import type { Output } from '../output.ts';
import { shownPath } from '../shown-path.ts';
import { interruptible } from '../signals.ts';
import { openProject, planningRegistry } from '../submit/project.ts';

export async function run(
  { output, version }: CommandContext,
  [path = '']: readonly string[],
  options: CampaignOptions,
): Promise<ExitCode> {
  const { readCampaignFile } = await import('../../campaign/read-file.ts');
  const campaign = readCampaignFile(path);
  const project = options.submittedProject === null ? null : openProject(options.submittedProject);
  const config = project?.config ?? options.config;
  const registry = await registryFor(systemsIn(campaign), config, { areJudged: true });
  const planned = planCampaign(campaign, {
    ...planContext(version, planningRegistry(registry, project)),
    withRegressions: options.submitted === null || project !== null,
  });
  for (const { text } of planned.plan.limits ?? [])
    output.progress([span('unknown', 'note  '), ` ${text}`]);
  if (options.submitted !== null && options.submitted !== planned.plan.hash) {
    throw new UsageError({
      message: `plan mismatch: expected ${options.submitted.slice(0, 12)}, but the shard has Ordeal ${version}, which plans ${planned.plan.hash.slice(0, 12)}`,
      hint: 'run the shards with the same build of Ordeal as `ordeal submit`, and the same settings',
    });
  }
  const cells = cellsOfShard(planned.plan.cells, options.shard);
  if (cells.length === 0) {
    throw new UsageError({
      message: `--shard: this shard is empty; the campaign has ${count(planned.plan.cells.length, 'cell')}`,
      hint: 'use no more shards than there are cells',
    });
  }
  const reporting = prepareGate(options, [path, registry.config?.path]);
  if (options.dryRun) return printPlan(output, planned, cells, options);
  return perform({ output, version }, registry, planned, cells, {
    ...options,
    file: path,
    reporting,
  });
}

function printPlan(
  output: Output,
  { plan }: PlannedCampaign,
  cells: readonly PlannedCell[],
  { json, shard }: CampaignOptions,
): ExitCode {
  if (json) {
    const { hash, name, version } = plan;
    output.json({ name, version, hash, shard: shard === null ? null : shardText(shard), cells });
    return exitCodes.valid;
  }
  const part = shard === null ? '' : ` of shard ${shardText(shard)}`;
  output.result([
    [span('heading', 'plan'), `  ${plan.name}: ${count(cells.length, 'cell')}${part}`],
    [span('dim', `  hash ${plan.hash}`)],
    ...cells.map(
      ({ id, expect }): Line => [
        `  ${id}`,
        span('dim', expect === 'valid' ? '' : `  expected ${expect}`),
      ],
    ),
  ]);
  return exitCodes.valid;
}

async function perform(
  { output, version }: CommandContext,
  registry: Registry,
  { plan, budget, defaulted }: PlannedCampaign,
  cells: readonly PlannedCell[],
  { file, ...options }: CampaignOptions & { readonly file: string; readonly reporting: Reporting },
): Promise<ExitCode> {
  const note = (text: string): void => output.progress([span('dim', 'note  '), ` ${text}`]);
  const { corpus, clusterJobs } = options;
  const software = softwareOptions(options, file);
  // The runtimes come first, so that no folder is created if one is missing.
  const maker = await createCellMaker(cells, {
    registry,
    version,
    note,
    defaulted,
    corpus,
    clusterJobs,
    software,
  });
  const { runtimes } = maker;
  const folder = await openFolder(plan, cells, options, { registry, runtimes, software, note });
  const began = hostMonotonicMs();
  const startedAt = hostTimestamp();
  const codes: ExitCode[] = [];
  let results: readonly CellResult[] = [];
  const storeFailed = (error: unknown): void => {
    codes.push(reportError(output, error));
  };
  const jobs = { sim: options.jobs, cluster: options.clusterJobs ?? 1 };
  const { today } = options.reporting;
  const gated = withKnown(cells, options.reporting);
  const view = startCampaignView(output, { cells: gated, jobs, today });
  try {
    await interruptible(output, async (signal) => {
      results = await runCells({
        cells: gated,
        before: folder.before,
        budget: withTime(budget, options.timeBudget),
        jobs,
        retries: options.retries,
        bail: options.bail,
        today,
        store: folder,
        perform: maker.perform,
        observer: view.observer,
        storeFailed,
        signal,
      });
      if (signal.aborted) codes.push(exitCodes.interrupted);
    });
  } finally {
    view.close();
    await maker.close();
    try {
      folder.close();
    } catch (error) {
      storeFailed(error);
    }
  }
  // Before the blob, because a rotated log loses its beginning.
  if (options.submitted !== null) {
    for (const line of frameRuns(options.out, carriedRuns(cells, results, today)))
      output.text(line);
  }
  const shard = options.shard === null ? null : shardText(options.shard);
  const wallMs = hostMonotonicMs() - began;
  const { exitCode, isReported } = reportCampaign(
    output,
    { plan, cells, results, shard, startedAt, wallMs, codes },
    { ...options, folder: folder.path },
  );
  const isPartial = results.some(
    (result) => !result.ran || result.attempts.every(isUnfinishedSweep),
  );
  output.progress([span('dim', 'files  '), shownPath(folder.path)]);
  if (isPartial) note('use --resume to run the remaining cells');
  const isStored = isReported && codes.length === 0;
  return options.exitZero && isStored ? exitCodes.valid : exitCode;
}

function withTime(budget: CampaignBudget, timeMs: number | null): CampaignBudget {
  return timeMs === null ? budget : { ...budget, timeMs };
}
