// What `ordeal export kubernetes|slurm FILE` does: a campaign as a job of an engine that is there
// already. `ordeal export traces RUN`: a run as OpenTelemetry has it.

import { UsageError } from '../../base/errors.ts';
import { LIMITS } from '../../base/input/limits.ts';
import { readText } from '../../base/input/read-file.ts';
import { hintFor } from '../../base/suggest.ts';
import { count } from '../../base/text.ts';
import { slurmJob } from '../../campaign/export-slurm.ts';
import type { PodSettings } from '../../campaign/kubernetes/pod-settings.ts';
import { shellQuote } from '../../report/repeat-command.ts';
import { readTraced } from '../../report/stored/read-traces.ts';
import { tracesOf } from '../../report/traces.ts';
import { findRun, RunFile, requireHistory } from '../../run/stored/stored-run.ts';
import { type CommandContext, flagName } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { podOptions } from '../options/kubernetes.ts';
import { requireMemory } from '../run/require-memory.ts';
import { type JobOptions, planJob, requireEngine } from '../submit/plan-job.ts';

const targets = ['kubernetes', 'slurm', 'traces'] as const;

interface ExportOptions extends JobOptions {
  readonly shards: number;
  readonly attempts: number;
  readonly deadline: number;
}

export async function run(
  { output, version }: CommandContext,
  [engine = '', path = '']: readonly string[],
  options: ExportOptions,
): Promise<ExitCode> {
  const target = targets.find((each) => each === engine);
  if (target === undefined) {
    const message = `unknown export target '${engine}'`;
    throw new UsageError({ message, hint: hintFor(engine, targets) });
  }
  if (target !== 'kubernetes') refusePodOptions(target, options);
  if (target === 'traces') {
    const directory = findRun(options.out, path);
    requireHistory(directory);
    requireMemory(directory, {
      task: 'exporting the traces of this run',
      factors: { [RunFile.history]: 10, [RunFile.messages]: 4 },
      alternative: 'export a shorter run',
    });
    output.json(tracesOf(readTraced(directory)));
    return exitCodes.valid;
  }
  const { plan, project } = await planJob(target, path, version, options);
  for (const { text } of plan.limits ?? []) output.progress([`note   ${text}`]);
  const { shards, deadline: deadlineMs } = options;
  if (shards > plan.cells.length) {
    throw new UsageError({
      message: `--shards: ${count(shards, 'shard')} for ${count(plan.cells.length, 'cell')}`,
      hint: `use at most ${count(plan.cells.length, 'shard')}`,
    });
  }
  if (target === 'slurm') {
    output.text(slurmJob({ plan, path, shards, deadlineMs, quote: shellQuote }));
    return exitCodes.valid;
  }
  // Released versions export the Docker cells of bundled systems, for users who add an engine.
  if (project !== null) requireEngine(plan, path, options);
  const { kubernetesJob } = await import('../../campaign/export-kubernetes.ts');
  const file = readText(path, LIMITS.configMap);
  output.text(kubernetesJob({ ...options, plan, project, deadlineMs, file }));
  return exitCodes.valid;
}

function refusePodOptions(target: string, options: PodSettings): void {
  for (const [key, { initial }] of Object.entries(podOptions)) {
    // Released versions accepted --image for every target.
    if (key === 'image' || options[key as keyof PodSettings] === initial) continue;
    throw new UsageError({
      message: `${flagName(key)} does not apply to ${target}`,
      hint: 'omit it',
    });
  }
}
