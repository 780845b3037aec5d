// The motor of a simulation: takes one event after the other, moves virtual time to it, lets it
// happen, and drains all microtasks before the next. It runs in slices of a few milliseconds so
// that the host's event loop (Ctrl-C, live views, files) gets its turns; nothing virtual depends on
// when those are.

import { type Clock, type ClockTimer, hostMonotonicMs, onNextTurn } from '../../base/clock.ts';
import { HarnessError } from '../../base/errors.ts';
import { EventQueue, type SimEvent } from './event-queue.ts';
import { FloodGuard } from './flood-guard.ts';
import { checkDrains, createDrain } from './microtasks.ts';

/** How long the host waits for its turn, in milliseconds. */
const SLICE_MS = 16;
/** Events between two looks at the host's clock. */
const EVENTS_PER_LOOK = 1_024;
/** So many events without time going by are a loop that never ends. */
const EVENTS_PER_INSTANT_MAX = 2_000_000;
/**
 * Once such a loop was found, everything takes so long at least, so that those who wait get their
 * turn.
 */
const FORCED_DELAY_NS = 1_000;

export interface SliceRunner {
  /** Calls `slice` in a later turn of the host's event loop. */
  schedule(slice: () => void): void;
}

export class Scheduler {
  readonly queue = new EventQueue();
  readonly floods = new FloodGuard(this.queue);
  slices: SliceRunner = { schedule: onNextTurn };
  readonly drain = createDrain();
  /** Events that happened so far. */
  events = 0;
  /**
   * Changes with the time and kind of every event: equal fingerprints mean equal simulations, up to
   * now.
   */
  fingerprint = 0;
  /**
   * Calls into the simulation from code that the simulation did not wake. Their virtual time
   * depends on the host.
   */
  outsideCalls = 0;
  readonly #onFailure: (error: Error) => void;
  readonly #onIdle = (): void => this.#idle();
  #delayNsMin = 0;
  #running = false;
  #scheduled = false;
  #inside = false;
  #isDrained = false;
  #instant = 0;
  #instantEvents = 0;
  #eventsPerLook = EVENTS_PER_LOOK;
  #isWaiting = false;
  /** Continues a `waitFor`, before any other event. */
  #continuation: (() => void) | null = null;

  constructor(onFailure: (error: Error) => void) {
    this.#onFailure = onFailure;
  }

  /** Virtual nanoseconds since the start of the run. */
  get now(): number {
    return this.queue.now;
  }

  /** Lets `event` happen `delayNs` (a whole number) nanoseconds from now. */
  after(delayNs: number, event: SimEvent): void {
    this.queue.push(this.queue.now + Math.max(delayNs, this.#delayNsMin), event);
    if (!this.#scheduled) this.#wake();
  }

  /**
   * Does real asynchronous work, such as a request to a real database, while virtual time stands
   * still. `work` starts in an event of its own and must not touch the simulation. `done` runs before
   * any other event. A rejection fails the run.
   */
  waitFor<T>(work: () => Promise<T>, done: (result: T) => void): void {
    scheduleForHarness(this, 0, () => this.hold(Promise.resolve().then(work), done));
  }

  /**
   * Extends the current event until `work` has settled, and then calls `done`. Unlike `waitFor`, it
   * adds no event, so its use may depend on the host's timing.
   */
  hold<T>(work: Promise<T>, done: (result: T) => void): void {
    const proceed = (continuation: () => void): void => {
      this.#continuation = continuation;
      this.#isWaiting = false;
      this.#wake();
    };
    this.#isWaiting = true;
    work.then(
      (result) => proceed(() => done(result)),
      (error: Error) => proceed(() => this.#onFailure(error)),
    );
  }

  /** Checks the host's clock after every event, because one event may take milliseconds. */
  expectSlowEvents(): void {
    this.#eventsPerLook = 1;
    this.floods.hasSlowEvents = true;
  }

  /** Begins to let events happen, from the host's next turn on. */
  run(): void {
    this.#running = true;
    process.once('beforeExit', this.#onIdle);
    this.#wake();
  }

  /** Nothing happens any more. */
  stop(): void {
    this.#running = false;
    process.off('beforeExit', this.#onIdle);
    this.queue.clear();
  }

  /** To be called where the harness acts upon the simulation. */
  noteCall(): void {
    if (!this.#inside) this.outsideCalls++;
  }

  /** The event that is happening has drained its microtasks itself, and does nothing more. */
  noteDrained(): void {
    this.#isDrained = true;
  }

  /** Continues with the next event, after the watchdog has terminated a slice. */
  resumeAfterTermination(): void {
    this.#inside = false;
    this.#scheduled = false;
    this.#wake();
  }

  #wake(): void {
    if (!this.#running || this.#scheduled || this.#isWaiting) return;
    this.#scheduled = true;
    this.slices.schedule(() => this.#slice());
  }

  #slice(): void {
    checkDrains(this.drain);
    this.#inside = true;
    try {
      this.#work(hostMonotonicMs() + SLICE_MS);
    } finally {
      this.#inside = false;
      this.#scheduled = false;
    }
    if (this.queue.size > 0 || this.#continuation !== null) this.#wake();
  }

  #work(until: number): void {
    const { queue, drain } = this;
    let look = this.#eventsPerLook;
    while (this.#running && !this.#isWaiting) {
      if (this.#continuation !== null) {
        const continuation = this.#continuation;
        this.#continuation = null;
        continuation();
        drain();
        continue;
      }
      const event = queue.pop();
      if (event === null) return;
      this.events++;
      this.fingerprint = (Math.imul(this.fingerprint ^ queue.now, 0x01000193) ^ event.code) | 0;
      this.#isDrained = false;
      event.happen();
      if (!this.#isDrained) drain();
      if (--look > 0) continue;
      look = this.#eventsPerLook;
      this.#watchTime(look);
      if (hostMonotonicMs() >= until) return;
    }
  }

  /** Makes sure that virtual time goes by. */
  #watchTime(events: number): void {
    if (this.queue.now !== this.#instant) {
      this.#instant = this.queue.now;
      this.#instantEvents = 0;
      return;
    }
    this.#instantEvents += events;
    if (this.#instantEvents < EVENTS_PER_INSTANT_MAX) return;
    this.#instantEvents = 0;
    this.#delayNsMin = FORCED_DELAY_NS;
    this.#report(
      `virtual time is stuck at ${this.#instant} ns: ${EVENTS_PER_INSTANT_MAX} events ran without it advancing`,
      'a node or client is probably in an endless loop of 0 ms timers or messages to itself',
    );
  }

  /** The host has nothing left to do, and neither have we: everybody waits for somebody else. */
  #idle(): void {
    this.#report(
      `no events are pending at ${this.now} ns of virtual time, but the run has not finished`,
      'the harness is waiting for something outside the simulated cluster, or is deadlocked',
    );
  }

  /**
   * In an event of its own: what is told wakes the harness, whose code must not run in a node's
   * turn.
   */
  #report(message: string, hint: string): void {
    scheduleForHarness(this, 0, () => this.#onFailure(new HarnessError({ message, hint })));
  }
}

/** A timer of the harness on the virtual clock. */
class HarnessTimer implements SimEvent, ClockTimer {
  readonly code = 1;
  cancelled = false;
  readonly #queue: EventQueue;
  #callback: (() => void) | null;

  constructor(queue: EventQueue, callback: () => void) {
    this.#queue = queue;
    this.#callback = callback;
  }

  happen(): void {
    const callback = this.#callback;
    this.#callback = null;
    callback?.();
  }

  cancel(): void {
    if (this.#callback === null) return;
    this.#callback = null;
    this.cancelled = true;
    this.#queue.noteCancelled();
  }
}

/** Lets the harness do something as an event of its own. */
export function scheduleForHarness(
  scheduler: Scheduler,
  delayNs: number,
  callback: () => void,
): ClockTimer {
  const timer = new HarnessTimer(scheduler.queue, callback);
  scheduler.after(delayNs, timer);
  return timer;
}

/** The run's timeline, as the harness sees it. */
export function createVirtualClock(scheduler: Scheduler): Clock {
  return {
    now: () => scheduler.now,
    setTimer(delayMs, callback) {
      scheduler.noteCall();
      return scheduleForHarness(scheduler, durationNs(delayMs), callback);
    },
  };
}

/**
 * Milliseconds as whole nanoseconds; like the host's timers, what is not a positive number counts
 * as 0. What is positive takes a nanosecond at least: whoever sleeps for the rest of a time must
 * one day find it over.
 */
export function durationNs(ms: number): number {
  return ms > 0 ? Math.max(1, Math.round(ms * 1e6)) : 0;
}
