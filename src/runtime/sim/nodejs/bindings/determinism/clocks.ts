// Makes every clock of a process read virtual time.

import { binding, type Internal, load, replace, replaceIfPresent } from '../internals.ts';
import type { Kernel } from '../kernel.ts';
import { localTimeZone, withTimeZone } from './locale.ts';
import {
  afterLoad,
  beforeLoad,
  hasBuiltin,
  overridePrimordials,
  type Realm,
  wrap,
} from './patching.ts';

/** They read the wall clock for the `Date` header, `lastModified`, `crlfDelay`, UUIDv7 and ZIP. */
const WALL_CLOCK_MODULES = [
  'internal/http',
  'internal/file',
  'internal/readline/interface',
  'internal/crypto/random',
  'internal/zip/entry',
];

/** Replaces `Date` with a constructor whose clock is virtual and whose local time is UTC. */
export function installDate(kernel: Kernel, realm: Realm): void {
  const HostDate = realm.Date;
  if (!HostDate) return;
  const now = (): number => Math.floor(kernel.wallMs());
  const hostParse = HostDate.parse;
  const asLocal = (time: number): number => {
    if (!Number.isNaN(time)) localTimeZone(kernel);
    return time;
  };
  const parse = (text: string): number => {
    const zoned = withTimeZone(text);
    return zoned === text ? hostParse(text) : asLocal(hostParse(zoned));
  };
  const timeOf = (args: unknown[]): unknown => {
    if (args.length === 0) return now();
    if (args.length > 1) return asLocal(Reflect.apply(HostDate.UTC, HostDate, args));
    return typeof args[0] === 'string' ? parse(args[0]) : args[0];
  };
  const VirtualDate: DateConstructor = new Proxy(HostDate, {
    apply: () => new HostDate(now()).toString(),
    construct: (_, args, target) =>
      Reflect.construct(HostDate, [timeOf(args)], target === VirtualDate ? HostDate : target),
  });
  replace(HostDate, { now });
  wrap(HostDate, 'parse', (_call, [text]) => parse(`${text}`));
  replace(HostDate.prototype, { constructor: VirtualDate });
  replace(realm, { Date: VirtualDate });
}

export function installClocks(kernel: Kernel): void {
  const { Date: VirtualDate } = globalThis;
  for (const id of WALL_CLOCK_MODULES.filter(hasBuiltin)) {
    overridePrimordials(id, { Date: VirtualDate, DateNow: VirtualDate.now });
  }
  installProcessClocks(kernel);
  installPerformance(kernel);
  installHistograms(kernel);

  // The constructor stores the host's time in a private field, so the first read sets the value.
  const stamps = new WeakMap<object, number>();
  Object.defineProperty(Event.prototype, 'timeStamp', {
    get(this: object): number | undefined {
      if (!stamps.has(this)) stamps.set(this, kernel.monotonicMs());
      return stamps.get(this);
    },
  });
}

function installProcessClocks(kernel: Kernel): void {
  // Containers share the host's clock, so it does not go back at a restart.
  const nowNs = (): number => kernel.startNs + Math.round(kernel.monotonicMs() * 1e6);
  const hrtime = ([seconds, nanoseconds]: [number, number] = [0, 0]): [number, number] => {
    const elapsedNs = nowNs() - seconds * 1e9 - nanoseconds;
    const whole = Math.floor(elapsedNs / 1e9);
    return [whole, elapsedNs - whole * 1e9];
  };
  hrtime.bigint = (): bigint => BigInt(nowNs());
  replace(process, { hrtime, uptime: () => kernel.monotonicMs() / 1000 });
}

function installPerformance(kernel: Kernel): void {
  const now = (): number => kernel.monotonicMs();
  const originMs = kernel.wallMs() - now();
  const native = binding('performance');
  replace(load('internal/perf/utils'), {
    now,
    getTimeOriginTimestamp: () => originMs,
    getMilestoneTimestamp: (milestone: number) =>
      milestone === native.constants.NODE_PERFORMANCE_MILESTONE_LOOP_EXIT ? -1 : 0,
  });
  beforeLoad('internal/perf/observe', () =>
    replaceIfPresent(native, {
      updateGarbageCollectionTracking: () => undefined,
      installGarbageCollectionTracking: () => undefined,
      removeGarbageCollectionTracking: () => undefined,
    }),
  );
  // Computation takes no virtual time, so the event loop is always idle.
  replace(native, { now, loopIdleTime: now });
  // Releases expect an object, an array, or the values in a shared buffer, which stays zero.
  const metrics = native.uvMetricsBuffer ? undefined : native.uvMetricsInfo?.();
  for (const name of Object.keys(metrics ?? {})) metrics[name] = 0;
  replaceIfPresent(native, { uvMetricsInfo: () => metrics });
  afterLoad('internal/perf/event_loop_utilization', (exports) =>
    replace(exports, {
      eventLoopUtilization: (first?: { idle: number }, second?: { idle: number }) => ({
        idle: first && second ? first.idle - second.idle : now() - (first?.idle ?? 0),
        active: 0,
        utilization: 0,
      }),
    }),
  );
}

function installHistograms(kernel: Kernel): void {
  replace(binding('performance'), { createELDHistogram: createDelayHistogram });
  afterLoad('internal/histogram', ({ RecordableHistogram }) => {
    const previousMs = new WeakMap<object, number>();
    wrap(RecordableHistogram.prototype, 'recordDelta', (_call, _args, histogram) => {
      const nowMs = kernel.monotonicMs();
      const sinceMs = previousMs.get(histogram);
      if (sinceMs !== undefined) histogram.record(Math.max(1, Math.round((nowMs - sinceMs) * 1e6)));
      previousMs.set(histogram, nowMs);
    });
  });
}

/**
 * Reports an event loop without delay. A sampling timer would cost 100 turns a second, and the mean
 * of an empty histogram is NaN, which a load shedder can mistake for overload.
 */
function createDelayHistogram(resolutionMs: number): Internal {
  const { createHistogram, kHandle } = load('internal/histogram');
  const handle = createHistogram()[kHandle];
  let isEnabled = false;
  handle.start = (): void => {
    isEnabled = true;
    handle.record(resolutionMs * 1e6);
  };
  handle.stop = (): void => {
    isEnabled = false;
  };
  wrap(handle, 'reset', (call) => {
    call();
    if (isEnabled) handle.start();
  });
  return handle;
}
