// Repeats the final reads on each node until all nodes agree, or the recovery limit has passed.

import { finalErrands } from '../../../workloads/final-reads.ts';
import { sleep } from '../../base/clock.ts';
import { any } from '../../generator/any.ts';
import type { Generator } from '../../generator/generator.ts';
import { onThreads } from '../../generator/on-threads.ts';
import { done } from '../../generator/step.ts';
import { createRecorder } from '../../history/recorder.ts';
import type { NodeId } from '../../node/types.ts';
import type { LiveRun } from '../live/live-run.ts';
import { Starvation } from '../recovery/starvation.ts';
import { type FinalRead, fromMostBehind, type ReplicaReads } from './replica-reads.ts';

const PAUSE_MS = { minimum: 100, maximum: 2_000 };
/** After this many errors in a row, a node gets no more requests in a pass. */
const ERRORS_MAX = 3;
/** A pass that takes longer is continued by the next one. */
const PASS_MS = 600_000;

export interface CatchUpSettings {
  readonly limitMs: number;
  readonly isRealTime: boolean;
  /** Whether to wait for a node that returns errors. */
  readonly isAwaited: (node: NodeId) => boolean;
  /**
   * Reads each node's own copy. Regular operations never see that copy, so it may lag under any
   * guarantee, and only the reads after the wait enter the history.
   */
  readonly onHome?: boolean;
  /** The copies may all lag alike, so those that agree stay out of the history. */
  readonly mayAllLag?: boolean;
  /** Called once if the nodes keep differing. If it resolves to true, the wait ends. */
  readonly findConflict?: () => Promise<boolean>;
}

/** Resolves to the evidence that the host was starved meanwhile; null if there is none. */
export async function awaitAgreement(
  live: LiveRun,
  reads: ReplicaReads,
  { limitMs, isRealTime, isAwaited, onHome, mayAllLag, findConflict }: CatchUpSettings,
): Promise<string | null> {
  const { clock } = live.cluster;
  const signal = live.signals.work;
  const deadline = clock.now() + limitMs * 1e6;
  const starvation = isRealTime
    ? new Starvation(limitMs, live.cluster.remote?.processorShare)
    : null;
  // A comparison after a scenario has already waited for that node in vain.
  const isSettled = (read: FinalRead): boolean =>
    live.replicas?.hasDiverged(fromMostBehind(read)[0] as NodeId) === true;
  for (let pauseMs = PAUSE_MS.minimum, disputes = 0; !signal.aborted;) {
    const [before, isOverdue] = [reads.results, clock.now() >= deadline];
    const recorder = onHome
      ? createRecorder(clock, null, () => undefined)
      : live.recording.recorder;
    await readOnce(live, reads, { onHome, recorder }, (node) => reads.due(node));
    const silent = [...reads.replicas.keys()].filter((node) => reads.unanswered(node).length > 0);
    if (silent.length > 0 && reads.results > before) continue;
    if (isOverdue || (reads.disputed.every(isSettled) && !silent.some(isAwaited))) break;
    // Most differences are gone in the second pass.
    if (reads.disputed.length > 0 && ++disputes === 2 && (await findConflict?.())) return null;
    const pausedAt = clock.now();
    await sleep(clock, pauseMs, signal);
    starvation?.paused(pauseMs, (clock.now() - pausedAt) / 1e6);
    pauseMs = Math.min(2 * pauseMs, PAUSE_MS.maximum);
  }
  const evidence = starvation?.evidence ?? null;
  if (onHome && evidence !== null) return evidence;
  if (onHome && !mayAllLag) await readOnce(live, reads, { onHome }, (node) => reads.servedBy(node));
  // Checkers that allow stale reads take the last read for the final state. That must be the read of
  // the node that is behind, unless the host is at fault.
  const { disputed } = reads;
  await readOnce(live, reads, { onHome }, (node) =>
    disputed.filter((read) => fromMostBehind(read).at(evidence === null ? 0 : -1) === node),
  );
  return evidence;
}

async function readOnce(
  { clients }: LiveRun,
  reads: ReplicaReads,
  overrides: Parameters<LiveRun['clients']['interpret']>[3],
  dueOn: (node: NodeId) => readonly FinalRead[],
): Promise<void> {
  const generators = [...reads.replicas.keys()].map((node) => {
    let errors = 0;
    const errands = finalErrands(
      dueOn(node).map((read) => ({
        op: read.request,
        after(completion) {
          const isHealthy = reads.note(node, read, completion);
          errors = isHealthy ? 0 : errors + 1;
          return null;
        },
      })),
    );
    return onThreads(
      clients.threadsOn(node),
      until(errands, () => errors >= ERRORS_MAX),
    );
  });
  await clients.interpret(any(generators), PASS_MS, undefined, overrides);
}

function until(generator: Generator, isOver: () => boolean): Generator {
  return {
    next(context) {
      const step = isOver() ? done : generator.next(context);
      return step.kind === 'done' ? step : { ...step, rest: until(step.rest, isOver) };
    },
    update: (context, event) => until(generator.update(context, event), isOver),
  };
}
