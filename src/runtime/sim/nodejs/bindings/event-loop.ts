// The event loop, in place of libuv's: timers, then I/O, then immediates. Node's own code runs the
// timer lists and the task queues, so their order is the real one.

import type { EventSource } from '../protocol.ts';
import { type BusyTime, COST } from './busy-time.ts';
import type { Channel } from './channel.ts';
import { wrap } from './determinism/patching.ts';
import { binding, type Internal, load, replace } from './internals.ts';
import { RealLoop, type Steps } from './real-loop.ts';

const NEVER = Number.POSITIVE_INFINITY;
const { AsyncResource } = load('async_hooks');
const { getTimerCallbacks, immediateQueue } = load('internal/timers');
const { timeoutInfo } = binding('timers');
const runTicks: () => void = (process as Internal)._tickCallback;
const { processTimers, processImmediate } = getTimerCallbacks(runTicks);

interface Job {
  readonly atNs: number;
  readonly run: () => void;
}

export class EventLoop {
  readonly real: RealLoop;
  readonly #channel: Channel;
  readonly #busy: BusyTime;
  readonly #handlers = new Map<EventSource, (event: Internal) => void>();
  readonly #handles = new Set<object>();
  /** Sorted by time, then by creation. */
  readonly #jobs: Job[] = [];
  #timersAtNs = NEVER;

  constructor(channel: Channel, busy: BusyTime) {
    this.#channel = channel;
    this.#busy = busy;
    this.real = new RealLoop(channel);
    replace(binding('timers'), {
      getLibuvNow: () => this.#timerMs(),
      scheduleTimer: (delayMs: number) => this.#scheduleTimers(this.#timerMs() + delayMs),
      toggleTimerRef: () => undefined,
      toggleImmediateRef: () => undefined,
    });
    // Node.js 22 and 24 would report the exception of a microtask twice in this loop.
    wrap(globalThis, 'queueMicrotask', (call, [callback]) =>
      typeof callback === 'function' ? call([() => attempt(callback)]) : call(),
    );
  }

  on<Event>(source: EventSource, handler: (event: Event) => void): void {
    this.#handlers.set(source, handler);
  }

  later(delayNs: number, callback: () => void): void {
    const scope = new AsyncResource('SIMULATEDJOB');
    const atNs = this.#channel.nowNs + Math.ceil(delayNs);
    const index = this.#jobs.findLastIndex((job) => job.atNs <= atNs) + 1;
    this.#jobs.splice(index, 0, { atNs, run: () => scope.runInAsyncScope(callback) });
  }

  keepAlive(handle: object, isOn: boolean): void {
    if (isOn) this.#handles.add(handle);
    else this.#handles.delete(handle);
  }

  isAlive(): boolean {
    return this.#handles.size > 0 || this.#jobs.length > 0 || timeoutInfo[0] > 0 || hasImmediate();
  }

  /** Runs a callback, then its ticks and promises. */
  enter(callback: () => void): void {
    attempt(callback);
    while (!attempt(runTicks));
  }

  /** Returns when nothing keeps the process alive. */
  *run(): Steps {
    for (;;) {
      if (this.real.hasWork()) yield;
      if (!this.isAlive()) return;
      this.#wait();
      if (this.#timersAtNs <= this.#channel.nowNs) this.#complete(() => this.#runTimers());
      if (this.real.hasWork()) yield;
      this.#poll();
      if (this.real.hasWork()) yield;
      if (immediateQueue.head !== null) this.#complete(processImmediate);
    }
  }

  #wait(): void {
    const { nowNs, events } = this.#channel;
    const isImmediate = hasImmediate();
    const nextNs = Math.min(this.#timersAtNs, this.#jobs[0]?.atNs ?? NEVER);
    if (!isImmediate && events.length === 0 && nextNs > nowNs) {
      this.#busy.rest();
      this.#channel.yield(['idle', nextNs]);
      // A device may answer within the same instant, again and again.
      if (this.#channel.nowNs === nowNs) this.#busy.spin(COST.job);
      return;
    }
    const delayNs = this.#busy.iterate(isImmediate ? COST.immediate : COST.job);
    if (delayNs === 0) return;
    const untilNs = Math.min(nowNs + delayNs, nextNs > nowNs ? nextNs : this.#timersAtNs);
    this.#channel.yield(['idle', untilNs]);
  }

  #poll(): void {
    const { nowNs, events } = this.#channel;
    const firstLater = this.#jobs.findIndex((job) => job.atNs > nowNs);
    const due = this.#jobs.splice(0, firstLater < 0 ? this.#jobs.length : firstLater);
    for (const job of due) this.enter(job.run);
    for (const [source, event] of events.splice(0)) {
      this.enter(() => this.#handlers.get(source)?.(event));
    }
  }

  /** After a handled exception, Node's lists continue with their next entry. */
  #complete(runList: () => void): void {
    while (!attempt(runList));
    while (!attempt(runTicks));
  }

  #runTimers(): void {
    const nextMs = Math.abs(processTimers(this.#timerMs()));
    this.#scheduleTimers(nextMs === 0 ? NEVER : nextMs);
  }

  /** Starts at 1, because Node's library treats a start time of 0 as missing. */
  #timerMs(): number {
    return Math.floor(this.#channel.nowNs / 1e6) + 1;
  }

  #scheduleTimers(timerMs: number): void {
    this.#timersAtNs = (Math.ceil(timerMs) - 1) * 1e6;
  }
}

/** Node's own count includes native immediates, which the real loop runs. */
function hasImmediate(): boolean {
  for (let each = immediateQueue.head; each !== null; each = each._idleNext) {
    if (each.hasRef()) return true;
  }
  return false;
}

/** Returns false if the callback threw an exception that the program handled. */
function attempt(callback: () => void): boolean {
  try {
    callback();
    return true;
  } catch (error) {
    (process as Internal)._fatalException(error, false);
    return false;
  }
}
