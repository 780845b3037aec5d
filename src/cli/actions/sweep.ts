// The action of `ordeal sweep [SYSTEM] [-- COMMAND]`.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { policyOf } from '../../campaign/applied-known.ts';
import { isYaml } from '../../config/find-config.ts';
import type { RecordedSweep } from '../../record/record-sweep.ts';
import { nodeKindOf } from '../../registry/node-kind.ts';
import { registryOfSystem } from '../../registry/open.ts';
import { projectFolder } from '../../registry/registry.ts';
import { span } from '../../report/line.ts';
import { chooseRuntime } from '../../runtime/choose-runtime.ts';
import { chooseParts } from '../../spec/choose-parts.ts';
import { RECORDED_CONFIG } from '../../sweep/recorded-files.ts';
import type { SweepRequest } from '../../sweep/request.ts';
import { openResumed } from '../../sweep/stored/resumed-sweep.ts';
import { runSweep } from '../../sweep/sweep.ts';
import type { SweepSettings } from '../../sweep/types.ts';
import type { CommandContext } from '../command.ts';
import { continueInside } from '../continue-inside.ts';
import type { ExitCode } from '../exit-codes.ts';
import type { SweepOptions } from '../options/sweep.ts';
import type { Output } from '../output.ts';
import { announcements } from '../run/announcements.ts';
import { requestOf } from '../run/request.ts';
import { shownPath } from '../shown-path.ts';
import { interruptible } from '../signals.ts';
import { readOperands } from '../sweep/operands.ts';
import { printSweep } from '../sweep/report.ts';
import { prepareReporting } from '../sweep/reporting.ts';
import { startSweepView } from '../sweep/view.ts';

export async function run(
  { output }: CommandContext,
  [named]: readonly string[],
  options: SweepOptions,
  trailing: readonly string[] = [],
): Promise<ExitCode> {
  if (options.acceptChanges && options.resume === undefined)
    throw new UsageError({
      message: '--accept-changes needs --resume',
      hint: 'add --resume, or omit --accept-changes',
    });
  const operands = await readOperands(named, trailing, options);
  if (operands.words.length === 0) return sweep(output, operands.named, options);
  const { record } = await import('../sweep/record.ts');
  const { level, points, bail, only, shard, resume, acceptChanges, jobs, ...forStack } = options;
  const { system, seed, remainingMs, ...recorded } = await record(output, operands, forStack);
  const config = recordedConfigIn(recorded.directory);
  try {
    return await sweep(
      output,
      system,
      { ...options, config, seed, timeLimit: remainingMs },
      recorded,
    );
  } finally {
    // A sweep that has begun removes the snapshot itself, and reports what is left.
    await recorded.snapshot?.remove().catch(() => undefined);
  }
}

function recordedConfigIn(directory: string): string | null {
  const path = join(directory, RECORDED_CONFIG);
  return existsSync(path) ? shownPath(path) : null;
}

async function sweep(
  output: Output,
  named: string | undefined,
  { known, junit, reporter, urlVariable: _, ...given }: SweepOptions,
  recorded?: RecordedSweep & Pick<SweepRequest, 'snapshot'>,
): Promise<ExitCode> {
  const { level, points, timeLimit, bail, only, shard, resume, acceptChanges, jobs, ...options } =
    given;
  const selection = {
    points,
    only,
    shard: shard === null ? undefined : { index: shard.index, count: shard.total },
  };
  const resumed = openResumed({
    ...options,
    seed: options.seed ?? undefined,
    ...selection,
    resume,
  });
  const settings: SweepSettings = {
    ...selection,
    levels: level,
    timeLimitMs: timeLimit ?? undefined,
    bail,
    jobs,
    acceptChanges,
    resume: resumed?.directory,
  };
  const file = options.config ?? (resumed && recordedConfigIn(resumed.directory));
  const { systemName, registry } = await registryOfSystem(named ?? resumed?.results.system, file);
  const config = isYaml(systemName) ? systemName : file;
  const reporting = prepareReporting(
    { known, junit, reporter },
    registry.config?.path,
    projectFolder(registry),
  );
  const runtime = resumed?.results.runtime ?? options.runtime;
  // A sweep has no such flag, and unlike a run, it reads no metrics by default.
  const { metrics, ...runRequest } = requestOf(systemName, { ...options, config, runtime });
  const chosen = chooseParts(runRequest, registry);
  const note = (text: string): void => output.progress([span('dim', 'note  '), ` ${text}`]);
  const kind = nodeKindOf(chosen.system, chosen);
  if (kind.kind === 'server' && kind.attachment?.kind === 'kubernetes')
    throw new UsageError({
      message: `a sweep needs fresh clusters, and ${chosen.system.name} attaches to running pods`,
      hint: 'replace attach with kubernetes and a deploy command (docs/clusters/kubernetes.md), or use `ordeal run --runtime attach`',
    });
  const choice = await chooseRuntime(runtime, [kind], {
    progress: note,
    continueInside,
  });
  for (const text of announcements(chosen, choice)) note(text);
  const request = {
    chosen,
    runtime: choice.runtime,
    settings,
    policy: policyOf(reporting),
    ignoredFiles: reporting.files,
  };
  const view = startSweepView(output);
  const outcome = await interruptible(
    output,
    (signal) => runSweep({ ...request, ...recorded, signal }, view.observer),
    { doing: 'checking the faults so far, stopping nodes and saving the sweep' },
  ).finally(view.close);
  if (recordedConfigIn(outcome.directory) !== null) {
    const { writeRegressions } = await import('../../record/regressions.ts');
    for (const path of writeRegressions(outcome))
      note(`for a regression test, copy ${shownPath(path)} and its plan.json into your project`);
  }
  return printSweep(output, outcome, chosen.request, { ...options, jobs, reporting });
}
