// The processors that this process may use, and how busy they are.

import { availableParallelism, cpus, loadavg } from 'node:os';
import { type Clock, createRealClock } from '../../base/clock.ts';
import { cpuQuota, readOrEmpty } from '../../base/host/group-limits.ts';
import { processorShare } from '../../base/host/processor-share.ts';

/** Less idle time than this also occurs on a fully loaded host. */
export const IDLE_CORES_MIN = 0.25;

export interface Processors {
  readonly clock: Clock;
  /** A quota can make it a fraction. */
  readonly cores: number;
  /** The result returns how many cores have been idle on average since this call. */
  watchIdle(): () => number;
  /** The share of a processor that each of the host's runnable threads gets at this moment. */
  queueShare(): number;
  /** The share that this process gets within its quota or its set of processors. It may block for 0.1 s. */
  limitedShare(): number;
}

export function localProcessors(): Processors {
  const clock = createRealClock();
  const quota = cpuQuota();
  const cores = Math.min(availableParallelism(), quota?.cores ?? Infinity);
  const hostCores = cpus().length || cores;
  const allowed = allowedProcessors(readOrEmpty('/proc/self/status'), hostCores);
  const idleMs = (): number =>
    cpus().reduce((sum, { times }, index) => sum + (allowed(index) ? times.idle : 0), 0);
  return {
    clock,
    cores,
    watchIdle() {
      const [from, idleBeforeMs, usedBeforeMs] = [clock.now(), idleMs(), quota?.usedMs() ?? 0];
      return () => {
        const elapsedMs = (clock.now() - from) / 1e6;
        const unused = quota ? quota.cores - (quota.usedMs() - usedBeforeMs) / elapsedMs : Infinity;
        return Math.min((idleMs() - idleBeforeMs) / elapsedMs, unused);
      };
    },
    queueShare: () => Math.min(1, hostCores / runnableThreads()),
    limitedShare: () => (cores < hostCores ? processorShare() : 1),
  };
}

/** A container may renumber the processors that it shows, and then shows only those that it may use. */
export function allowedProcessors(status: string, count: number): (index: number) => boolean {
  const ranges = (/^Cpus_allowed_list:\s*(\S+)/m.exec(status)?.[1]?.split(',') ?? [])
    .map((range) => range.split('-').map(Number))
    .map(([first = 0, last = first]) => ({ first, last }));
  if (ranges.length === 0 || ranges.some(({ last }) => last >= count)) return () => true;
  return (index) => ranges.some(({ first, last }) => first <= index && index <= last);
}

/** Includes this one. Only Linux reports the current number, and its load average also counts waits for disks. */
function runnableThreads(): number {
  const [, current] = /(\d+)\/\d+/.exec(readOrEmpty('/proc/loadavg')) ?? [];
  return current === undefined ? (loadavg()[0] ?? 0) + 1 : Number(current);
}
