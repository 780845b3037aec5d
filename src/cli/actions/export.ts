// What `ordeal export kubernetes|slurm FILE` does: a campaign as a job of an engine that is there
// already. `ordeal export traces RUN`: a run as OpenTelemetry has it.

import { readFileSync } from 'node:fs';
import { InputError, UsageError } from '../../base/errors.ts';
import { hintFor } from '../../base/suggest.ts';
import { count } from '../../base/text.ts';
import { slurmJob } from '../../campaign/export-slurm.ts';
import { planCampaign } from '../../campaign/plan.ts';
import { bundled } from '../../registry/registry.ts';
import { shellQuote } from '../../report/repeat-command.ts';
import { readTraced } from '../../report/stored/read-traces.ts';
import { tracesOf } from '../../report/traces.ts';
import { findRun, RunFile } from '../../run/stored-run.ts';
import { planContext } from '../campaign/spec.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { requireMemory } from '../run/require-memory.ts';

const targets = ['kubernetes', 'slurm', 'traces'] as const;

interface ExportOptions {
  readonly shards: number;
  readonly image: string;
  readonly attempts: number;
  readonly deadline: number;
  readonly out: string;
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
  if (target === 'traces') {
    const directory = findRun(options.out, path);
    requireMemory(directory, {
      task: 'exporting the traces of this run',
      factors: { [RunFile.history]: 10, [RunFile.messages]: 4 },
      alternative: 'export a shorter run',
    });
    output.json(tracesOf(readTraced(directory)));
    return exitCodes.valid;
  }
  const { readCampaignFile } = await import('../../campaign/read-file.ts');
  const { plan } = planCampaign(readCampaignFile(path), planContext(version, bundled));
  const { shards, deadline: deadlineMs, image, attempts } = options;
  if (shards > plan.cells.length) {
    throw new UsageError({
      message: `--shards: ${count(shards, 'shard')} for ${count(plan.cells.length, 'cell')}`,
      hint: `use at most ${count(plan.cells.length, 'shard')}`,
    });
  }
  const kubernetes = await import('../../campaign/export-kubernetes.ts');
  const { KUBERNETES_FILE_BYTES_MAX, kubernetesJob } = kubernetes;
  const file = readFileSync(path, 'utf8');
  if (target === 'kubernetes' && Buffer.byteLength(file) > KUBERNETES_FILE_BYTES_MAX) {
    const message = `${path}: too large for a ConfigMap: expected at most ${KUBERNETES_FILE_BYTES_MAX} bytes, got ${Buffer.byteLength(file)}`;
    const hint = 'use seed ranges instead of lists, or split the campaign';
    throw new InputError({ message, hint });
  }
  const text =
    target === 'slurm'
      ? slurmJob({ plan, path, shards, deadlineMs, quote: shellQuote })
      : kubernetesJob({
          plan,
          shards,
          image,
          deadlineMs,
          attempts,
          file,
        });
  output.text(text);
  return exitCodes.valid;
}
