// The only place that touches the host's clocks and timers. Everything else is passed a `Clock`, so
// that the same code runs in real and in virtual time.

import { performance } from 'node:perf_hooks';
import timers from 'node:timers';

/** The fakes of Vitest, Jest and Sinon refer to a clock that holds each original as `_name`. */
function unfaked<Owner, Name extends keyof Owner & string>(owner: Owner, name: Name): Owner[Name] {
  const { clock } = owner[name] as { readonly clock?: Record<string, Owner[Name]> };
  return clock?.[`_${name}`] ?? owner[name];
}

// A user's test may fake the timers before or after it imports Ordeal. A simulated process loads
// this module after its clocks have been replaced, so there these functions use virtual time.
const setTimeout = unfaked(timers, 'setTimeout');
const clearTimeout = unfaked(timers, 'clearTimeout');
const setImmediate = unfaked(timers, 'setImmediate');
const monotonicNs = unfaked(process, 'hrtime').bigint;
const wallMs = unfaked(globalThis, 'Date').now;

/** Node.js fires a longer timer at once. */
export const TIMER_MS_MAX = 2 ** 31 - 1;

/** A pending timer. */
export interface ClockTimer {
  /** After this the callback never runs. Cancelling twice, or after it ran, does nothing. */
  cancel(): void;
}

/** The timeline of one run. */
export interface Clock {
  /** Nanoseconds since the run started; monotonic. A whole number. */
  now(): number;
  /** Runs `callback` once, after `delayMs` milliseconds of this clock. */
  setTimer(delayMs: number, callback: () => void): ClockTimer;
  /** Only in real time. See `nextPoll`. */
  readonly setSharedTimer?: Clock['setTimer'];
}

/**
 * What a signal is aborted with whose reason nobody asks for. Without one Node makes an exception
 * with a stack each time, which took one percent of a simulation.
 */
export const OVER = 'over';

/**
 * Resolves after `delayMs` milliseconds of `clock`, or as soon as `signal` aborts (it never
 * rejects).
 */
export function sleep(
  clock: Pick<Clock, 'setTimer'>,
  delayMs: number,
  signal?: AbortSignal,
): Promise<void> {
  return new Promise((resolve) => {
    if (signal === undefined) {
      clock.setTimer(delayMs, resolve);
      return;
    }
    if (signal.aborted) {
      resolve();
      return;
    }
    const finish = (): void => {
      timer.cancel();
      signal.removeEventListener('abort', finish);
      resolve();
    };
    const timer = clock.setTimer(delayMs, finish);
    signal.addEventListener('abort', finish, { once: true });
  });
}

/**
 * The pause of a frequent poll, which lasts at most `intervalMs`. In real time, all polls of the
 * process share one timer, because waking up costs more than most polls do.
 */
export function nextPoll(clock: Clock, intervalMs: number, signal: AbortSignal): Promise<void> {
  return sleep(
    clock.setSharedTimer ? { setTimer: clock.setSharedTimer } : clock,
    intervalMs,
    signal,
  );
}

/** By interval, the callbacks that wait for its pending timer. */
const sharedTimers = new Map<number, Set<() => void>>();

function setSharedTimer(intervalMs: number, callback: () => void): ClockTimer {
  const callbacks = sharedTimers.get(intervalMs) ?? new Set();
  if (!sharedTimers.has(intervalMs)) {
    sharedTimers.set(intervalMs, callbacks);
    setTimeout(() => {
      sharedTimers.delete(intervalMs);
      for (const each of callbacks) each();
    }, intervalMs);
  }
  callbacks.add(callback);
  return { cancel: () => void callbacks.delete(callback) };
}

/** One `AbortError` for all work that finished in time, because capturing a stack is slow. */
let finishedReason: unknown;

/**
 * Work with an end: its signal comes in any case, at the latest then. Rejects where the work takes
 * longer, and once `outer` aborts.
 */
export async function within<T>(
  clock: Clock,
  timeoutMs: number,
  work: (signal: AbortSignal) => Promise<T>,
  outer?: AbortSignal,
): Promise<T> {
  const end = new AbortController();
  const signal = outer === undefined ? end.signal : AbortSignal.any([outer, end.signal]);
  let isInTime = false;
  const tooLate = sleep(clock, timeoutMs, signal).then(() => {
    if (isInTime) throw finishedReason;
    throw new Error(`it took longer than ${timeoutMs / 1_000} s`);
  });
  // Whoever was in time has nobody left to listen to this.
  tooLate.catch(() => undefined);
  try {
    const result = await Promise.race([work(signal), tooLate]);
    isInTime = true;
    finishedReason ??= AbortSignal.abort().reason;
    return result;
  } finally {
    end.abort(isInTime ? finishedReason : undefined);
  }
}

/** Real time, counted from the moment of the call. Timers keep the process alive. */
export function createRealClock(): Clock {
  const start = monotonicNs();
  return {
    now: () => Number(monotonicNs() - start),
    setSharedTimer,
    setTimer(delayMs, callback) {
      // Node.js rounds a delay down, and a caller whose timer fires early must set it again.
      const handle = setTimeout(callback, Math.ceil(Math.max(0, delayMs)));
      return { cancel: () => clearTimeout(handle) };
    },
  };
}

/** Monotonic milliseconds of the host, for budgets and deadlines outside a run's timeline. */
export function hostMonotonicMs(): number {
  return performance.now();
}

/**
 * Milliseconds since the Unix epoch on the host. For names of runs and for measuring the clocks of
 * nodes.
 */
export function hostWallMs(): number {
  // Not performance.timeOrigin + performance.now(): that would never see the clock being set, by
  // NTP or by a fault.
  return wallMs();
}

/** The host's wall clock as an ISO 8601 UTC timestamp. */
export function hostTimestamp(): string {
  return timestampOf(wallMs());
}

/** Milliseconds since the Unix epoch, from ISO 8601. */
export function epochMsOf(timestamp: string): number {
  return new Date(timestamp).getTime();
}

/** A moment in milliseconds since the Unix epoch, as an ISO 8601 UTC timestamp. */
export function timestampOf(epochMs: number): string {
  return new Date(epochMs).toISOString();
}

/** Runs `callback` in the next turn of the host's event loop, after whatever input is ready now. */
export function onNextTurn(callback: () => void): void {
  setImmediate(callback);
}

/** A fixed time as a `Date`, for libraries that take one. */
export function dateAt(epochMs: number): Date {
  return new Date(epochMs);
}
