// What `ordeal submit swarm|kubernetes FILE` does: runs a campaign's shards on a cluster, and merges
// their results.

import { rmSync } from 'node:fs';
import { createRealClock, hostTimestamp } from '../../base/clock.ts';
import { UsageError } from '../../base/errors.ts';
import { hintFor } from '../../base/suggest.ts';
import { count } from '../../base/text.ts';
import { withKnown } from '../../campaign/applied-known.ts';
import { createSubmissionFolder } from '../../campaign/campaign-folder.ts';
import { Submission } from '../../campaign/submission.ts';
import { span } from '../../report/line.ts';
import { keepFoundRuns } from '../campaign/found-runs.ts';
import { reportCampaign, reportError } from '../campaign/report.ts';
import { type CommandContext, flagName } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { prepareGate, type Reporting } from '../gate/prepare.ts';
import { showWork } from '../long-work.ts';
import { kubernetesOptions } from '../options/kubernetes.ts';
import { type SubmitOptions, submitTargets, swarmOptions } from '../options/submit.ts';
import { shownPath } from '../shown-path.ts';
import { interruptible } from '../signals.ts';
import { prepareKubernetes } from '../submit/kubernetes.ts';
import { planJob } from '../submit/plan-job.ts';
import type { Scheduler, SubmitRequest } from '../submit/scheduler.ts';
import { prepareSwarm } from '../submit/swarm.ts';

const targets = {
  swarm: { prepare: prepareSwarm, refused: kubernetesOptions },
  kubernetes: { prepare: prepareKubernetes, refused: swarmOptions },
};

export async function run(
  { output, version }: CommandContext,
  [where = '', path = '']: readonly string[],
  options: SubmitOptions,
): Promise<ExitCode> {
  const target = submitTargets.find((each) => each === where);
  if (target === undefined) {
    const message = `unknown submit target '${where}'`;
    throw new UsageError({ message, hint: hintFor(where, submitTargets) });
  }
  const { prepare, refused } = targets[target];
  for (const [key, { initial }] of Object.entries(refused)) {
    if (options[key as keyof SubmitOptions] === initial) continue;
    throw new UsageError({
      message: `${flagName(key)} does not apply to ${target}`,
      hint: 'omit it',
    });
  }
  const reporting = prepareGate(options, [path, options.config]);
  const { plan, project } = await planJob(target, path, version, options);
  const note = (text: string): void => output.progress([span('dim', 'note  '), ` ${text}`]);
  for (const { text } of plan.limits ?? []) note(text);
  const shards = Math.min(options.shards, plan.cells.length);
  const request = { plan, project, path, options: { ...options, shards }, output, note };
  const scheduler = await prepare(request);
  if (shards < options.shards) note(`using ${count(shards, 'shard')}, one for each cell`);
  return submit(
    scheduler,
    request,
    reporting,
    createSubmissionFolder(options.out, `${plan.name}-${target}`),
  );
}

async function submit(
  scheduler: Scheduler,
  request: SubmitRequest,
  reporting: Reporting,
  folder: string,
): Promise<ExitCode> {
  const { plan, options, output } = request;
  const startedAt = hostTimestamp();
  const submission = await interruptible(
    output,
    (signal) => follow(scheduler, request, reporting, folder, signal),
    {
      doing: 'removing the job and reporting the finished shards',
      left: `the job may still be running; find it with: ${scheduler.listCommand}`,
    },
  );
  const { errors, signal, clock } = submission;
  const delivered = submission.results();
  if (delivered.length === 0 && errors.length > 0 && !signal.aborted) {
    rmSync(folder, { recursive: true });
    for (const error of errors.slice(0, -1)) reportError(output, error);
    throw errors.at(-1);
  }
  const codes = errors.map((error) => reportError(output, error));
  if (signal.aborted) codes.push(exitCodes.interrupted);
  if (submission.unfinished().length > 0) codes.push(exitCodes.unknown);
  const place = { out: options.out, version: plan.version, includeCells: !signal.aborted };
  const results = await keepFoundRuns({ plan, results: delivered }, place).catch((error) => {
    codes.push(reportError(output, error));
    return delivered;
  });
  const wallMs = clock.now() / 1e6;
  const outcome = { plan, cells: plan.cells, results, shard: null, startedAt, wallMs, codes };
  const { exitCode } = reportCampaign(output, outcome, {
    ...options,
    reporting,
    folder,
    runReports: true,
  });
  output.progress([span('dim', 'files  '), shownPath(folder)]);
  return exitCode;
}

/** Never rejects, so that an error cannot hide a violation that a shard has already delivered. */
async function follow(
  scheduler: Scheduler,
  { plan, options: { shards, out }, output, note }: SubmitRequest,
  reporting: Reporting,
  folder: string,
  signal: AbortSignal,
): Promise<Submission> {
  const clock = createRealClock();
  const submission = new Submission({
    plan,
    shards,
    out,
    folder,
    cells: withKnown(plan.cells, reporting),
    today: reporting.today,
    note,
    clock,
    signal,
  });
  const work = showWork(output, 'shards', () => {
    const done = shards - submission.unfinished().length;
    return {
      done: `${done} of ${shards}`,
      share: done / shards,
      detail: `${submission.running} running`,
    };
  });
  await scheduler.run(submission).catch((error: unknown) => submission.errors.push(error));
  work.close();
  return submission;
}
