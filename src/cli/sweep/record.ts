// The part of `ordeal sweep -- COMMAND` that precedes the ordinary sweep.

import { createRealClock } from '../../base/clock.ts';
import { formatDuration } from '../../base/duration.ts';
import { InterruptedError, UsageError } from '../../base/errors.ts';
import { randomSeed } from '../../base/random.ts';
import { findConfig } from '../../config/find-config.ts';
import type { Snapshot } from '../../launch/snapshot.ts';
import { recordFrom, snapshotOf } from '../../record/first-start.ts';
import {
  chooseStack,
  type RecordedSweep,
  type RecordingRequest,
  recordSweep,
} from '../../record/record-sweep.ts';
import { readBaseSystem } from '../../record/recorded-config.ts';
import { requireProgram } from '../../record/test-command.ts';
import { systemNamed } from '../../registry/named.ts';
import { nodeKindOf } from '../../registry/node-kind.ts';
import { registryOfSystem } from '../../registry/open.ts';
import { span } from '../../report/line.ts';
import { chooseRuntime } from '../../runtime/choose-runtime.ts';
import { TIME_LIMIT_MS } from '../../sweep/plan-sweep.ts';
import { continueInside } from '../continue-inside.ts';
import type { ReportOptions } from '../options/sweep-report.ts';
import type { Output } from '../output.ts';
import type { RunOptions } from '../run/options.ts';
import { requestOf } from '../run/request.ts';
import { interruptible } from '../signals.ts';
import type { SweepOperands } from './operands.ts';
import { prepareReporting } from './reporting.ts';

interface RecordOptions extends Partial<RunOptions>, ReportOptions {
  readonly urlVariable: readonly string[];
}

export interface Recording extends RecordedSweep {
  readonly system: string;
  readonly seed: number;
  /** The part of the time limit that is left for the sweep. */
  readonly remainingMs: number;
  /** The caller must remove it. */
  readonly snapshot: Snapshot | null;
}

export async function record(
  output: Output,
  { named, words }: SweepOperands,
  { urlVariable, timeLimit, known, junit, reporter, ...options }: RecordOptions,
): Promise<Recording> {
  const { config = null, runtime: wanted = 'auto' } = options;
  const limitMs = timeLimit ?? TIME_LIMIT_MS;
  const command = { words, urlVariables: urlVariable, timeoutMs: limitMs / 2 };
  requireProgram(command);
  if ((named ?? config ?? findConfig(process.cwd())) === null) {
    const hint = 'run this in the directory of your Compose file, or pass it with --config';
    throw new UsageError({ message: 'found no Compose file or ordeal.yaml', hint });
  }
  const { systemName, registry } = await registryOfSystem(named, config, { isForRecording: true });
  const base = readBaseSystem({ system: systemNamed(systemName, registry), registry });
  // A mistake in these options must not cost a recording.
  prepareReporting({ known, junit, reporter }, registry.config?.path, base.folder);
  const chosen = chooseStack(base, requestOf(systemName, { ...options, nemesis: [] }));
  const progress = (text: string): void => output.progress([span('dim', 'record'), ` ${text}`]);
  const warn = (text: string): void => output.progress([span('unknown', 'note  '), ` ${text}`]);
  const kinds = [nodeKindOf(chosen.system, chosen)];
  const { runtime } = await chooseRuntime(wanted, kinds, { progress, continueInside });
  const seed = options.seed ?? randomSeed();
  const work = async (signal: AbortSignal): Promise<Omit<Recording, 'system' | 'seed'>> => {
    const launch = { base, chosen, runtime, signal, progress, warn };
    return recordFrom(await snapshotOf(launch, seed), launch, (each) =>
      recordWithin(limitMs, { ...each, command, seed }),
    );
  };
  const doing = 'ending the command and removing the stack';
  return { ...(await interruptible(output, work, { doing })), system: base.name, seed };
}

async function recordWithin(
  limitMs: number,
  request: RecordingRequest,
): Promise<RecordedSweep & Pick<Recording, 'remainingMs'>> {
  const clock = createRealClock();
  const deadline = new AbortController();
  const timer = clock.setTimer(limitMs, () => deadline.abort());
  const signal = AbortSignal.any([request.signal, deadline.signal]);
  try {
    const recorded = await recordSweep({ ...request, signal });
    return { ...recorded, remainingMs: Math.max(1, Math.round(limitMs - clock.now() / 1e6)) };
  } catch (error) {
    if (request.signal.aborted) throw new InterruptedError({ message: 'interrupted' });
    if (!signal.aborted) throw error;
    throw new UsageError({
      message: `the time limit of ${formatDuration(limitMs)} ended before the first fault`,
      hint: 'raise --budget, which includes recording and replaying the command',
    });
  } finally {
    timer.cancel();
  }
}
