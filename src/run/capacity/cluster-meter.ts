// Measures the memory and processor time of a sweep's first cluster, which runs alone until then.

import { totalmem } from 'node:os';
import { hostMonotonicMs } from '../../base/clock.ts';
import { sumOf, type Usage, usageOfProcessTree } from '../../base/host/process-usage.ts';
import type { Runtime } from '../../runtime/types.ts';
import type { RunObserver } from '../types.ts';
import { type ClusterSize, type Host, localHost } from './jobs.ts';

/** An engine reports only its machine's total memory, of which its system needs about this much. */
const ENGINE_BYTES = 2 ** 30;

export interface Measurement {
  readonly size: ClusterSize;
  readonly host: Host;
  /** Whether the cluster runs on this machine. */
  readonly isLocal?: boolean;
}

/** Measures from now until `end`. Null if the runtime reports no usage. */
export type ClusterMeter = (end: Promise<void>) => Promise<Measurement | null>;

interface Reading extends Usage {
  readonly atMs: number;
  readonly isLocal: boolean;
  readonly host: Host;
}

/** Call it before the first cluster starts. It measures only once, which may be in a regression test. */
export function createMeter(runtime: Runtime, local: Host = localHost()): ClusterMeter {
  let result: ReturnType<ClusterMeter> | undefined;
  const measure: ClusterMeter = async (end) => {
    const first = await read(runtime, local);
    await end;
    const last = await read(runtime, local);
    if (first === null || last === null) return null;
    const memoryBytes = Math.max(first.memoryBytes, last.memoryBytes);
    // The counter of a container that has restarted begins at zero.
    const cpuMs = last.cpuMs - (last.cpuMs < first.cpuMs ? 0 : first.cpuMs);
    const { host, isLocal } = last;
    return { size: { memoryBytes, cores: cpuMs / (last.atMs - first.atMs) }, host, isLocal };
  };
  return (end) => (result ??= measure(end));
}

export interface MeasuredRun {
  readonly observer: RunObserver;
  /** Resolves when the measurement has been reported, if one has begun. */
  end(): Promise<void>;
}

/** Measures from the beginning of the load until the first fault or the load has ended. */
export function measureRun(
  meter: ClusterMeter | undefined,
  observer: RunObserver,
  onMeasured: (found: Measurement | null) => void,
): MeasuredRun {
  let stop = (): void => undefined;
  let measured: Promise<void> | undefined;
  const stopped = new Promise<void>((resolve) => {
    stop = resolve;
  });
  const end = async (): Promise<void> => {
    stop();
    await measured;
  };
  const phase: RunObserver['phase'] = (name, detail) => {
    if (name === 'main') measured ??= meter?.(stopped).then(onMeasured);
    else if (measured !== undefined) stop();
    observer.phase?.(name, detail);
  };
  const faultHealed: RunObserver['faultHealed'] = (record) => {
    stop();
    observer.faultHealed?.(record);
  };
  const nextScenario: RunObserver['nextScenario'] = (soFar) =>
    end().then(() => observer.nextScenario?.(soFar));
  return {
    observer: { ...observer, phase, faultHealed, ...(observer.nextScenario && { nextScenario }) },
    end,
  };
}

async function read(runtime: Runtime, local: Host): Promise<Reading | null> {
  const engine = await runtime.usage?.().catch(() => null);
  const [own, atMs] = [usageOfProcessTree(), hostMonotonicMs()];
  if (engine === undefined) return own && { ...own, atMs, host: local, isLocal: true };
  // A rootless engine may have no counters.
  if (engine === null || engine.memoryBytes === 0) return null;
  const { cores, totalBytes } = engine;
  const isLocal = totalBytes === totalmem();
  // An engine in a container reports the whole machine, but shares the limits of that container.
  const host = isLocal
    ? { cores: Math.min(cores, local.cores), freeBytes: local.freeBytes }
    : { cores, freeBytes: totalBytes - ENGINE_BYTES };
  return { ...sumOf(own && isLocal ? [own, engine] : [engine]), atMs, host, isLocal };
}
