// What `ordeal sweep SYSTEM` does.

import { isYaml } from '../../config/find-config.ts';
import { openResumed } from '../../launch/resumed-sweep.ts';
import { nodeKindOf } from '../../registry/node-kind.ts';
import { registryOfSystem } from '../../registry/open.ts';
import { span } from '../../report/line.ts';
import { chooseRuntime } from '../../runtime/choose-runtime.ts';
import { chooseParts } from '../../spec/choose-parts.ts';
import { runSweep } from '../../sweep/sweep.ts';
import type { SweepSettings } from '../../sweep/types.ts';
import type { CommandContext } from '../command.ts';
import { continueInside } from '../continue-inside.ts';
import type { ExitCode } from '../exit-codes.ts';
import type { SweepOptions } from '../options/sweep.ts';
import { announcements } from '../run/announcements.ts';
import { requestOf } from '../run/request.ts';
import { interruptible } from '../signals.ts';
import { printSweep } from '../sweep/report.ts';
import { startSweepView } from '../sweep/view.ts';

export async function run(
  { output }: CommandContext,
  [named]: readonly string[],
  { level, points, timeLimit, bail, only, shard, resume, jobs, ...options }: SweepOptions,
): Promise<ExitCode> {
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
    resume: resumed?.directory,
  };
  const { systemName, registry } = await registryOfSystem(
    named ?? resumed?.results.system,
    options.config,
  );
  const config = isYaml(systemName) ? systemName : options.config;
  const runtime = resumed?.results.runtime ?? options.runtime;
  const chosen = chooseParts(requestOf(systemName, { ...options, config, runtime }), registry);
  const note = (text: string): void => output.progress([span('dim', 'note  '), ` ${text}`]);
  const choice = await chooseRuntime(runtime, [nodeKindOf(chosen.system, chosen)], {
    progress: note,
    continueInside,
  });
  for (const text of announcements(chosen, choice)) note(text);
  const view = startSweepView(output);
  const outcome = await interruptible(
    output,
    (signal) => runSweep({ chosen, runtime: choice.runtime, settings, signal }, view.observer),
    { doing: 'checking the faults so far, stopping nodes and saving the sweep' },
  ).finally(view.close);
  return printSweep(output, outcome, chosen.request, { ...options, jobs });
}
