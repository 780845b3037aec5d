// `ordeal export kubernetes|slurm FILE`: a campaign as a job of an engine that is there already.
// `ordeal export traces RUN`: a run for a viewer of traces.

import { defineCommand, valueRow } from '../command.ts';
import { duration, wholeNumber } from '../option-values.ts';
import { withBudget } from '../options/budget.ts';
import { outRow } from '../options/common.ts';
import { podOptions } from '../options/kubernetes.ts';

export const exportCommand = defineCommand({
  name: 'export',
  summary: 'export a campaign to Kubernetes or Slurm, or a run as traces',
  operands: [
    {
      name: 'engine',
      summary: 'kubernetes, slurm or traces',
      required: true,
      choices: () => ['kubernetes', 'slurm', 'traces'],
    },
    { name: 'file', summary: 'the campaign file, or a run for traces', required: true },
  ],
  options: withBudget(
    {
      shards: valueRow({
        placeholder: 'n',
        summary: 'number of shards, one task each',
        parse: wholeNumber(1, 10_000),
        initial: 8,
        shown: '8',
      }),
      attempts: valueRow({
        placeholder: 'n',
        summary: 'kubernetes: maximum attempts per shard',
        parse: wholeNumber(1, 100),
        initial: 3,
        shown: '3',
      }),
      deadline: valueRow({
        placeholder: 'duration',
        summary: 'time limit of the job',
        parse: duration,
        initial: 3_600_000,
        shown: '1h',
      }),
      out: outRow,
      ...podOptions,
    },
    'deadline',
  ),
  mainOptions: ['shards', 'budget', 'image', 'secret', 'config', 'out'],
  examples: [
    {
      line: 'export kubernetes ordeal.campaign.yaml --shards 8 --image registry.example.org/ordeal:1',
      what: 'an Indexed Job for kubectl apply',
    },
    { line: 'export slurm ordeal.campaign.yaml --shards 100', what: 'an array job for sbatch' },
    {
      line: 'export traces latest',
      what: 'OpenTelemetry traces for Jaeger, Tempo or another OTLP backend',
    },
  ],
  load: async () => (await import('../actions.ts')).exportAction,
});
