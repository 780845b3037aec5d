// What is still to happen in a simulated world, ordered by (virtual time, order of scheduling). The
// order is total, so that two simulations of one seed pop the same events in the same order.
//
// Most events come soon after they were scheduled, but most of those that wait are time-outs. So
// they wait apart: the far ones, the near ones, and in a plain queue those for the very instant
// that is being simulated (client messages have no latency). Of events at one time a far one was
// scheduled before a near one, and that before the instant began: in this order they come.

import { EventHeap } from './event-heap.ts';

/** Something that happens at one instant of virtual time. */
export interface SimEvent {
  /**
   * True once it must not happen any more; it stays in the queue until its time or the next sweep.
   */
  cancelled: boolean;
  /** Tells kinds of events apart in the fingerprint of a simulation. */
  readonly code: number;
  happen(): void;
}

/** More than messages and syncs mostly take. */
const NEAR_NS = 8_000_000;
/** Nearly all time-outs are cancelled, and to sweep one out takes less than to pop it. */
const SWEEP_MIN = 24;

export class EventQueue {
  /** Virtual time of the last popped event, in nanoseconds. */
  now = 0;
  /** Events that were cancelled while they wait. */
  #cancelled = 0;
  #nextSequence = 0;
  readonly #far = new EventHeap<SimEvent>();
  readonly #near = new EventHeap<SimEvent>();
  readonly #present: (SimEvent | null)[] = [];
  #presentHead = 0;
  #presentEnd = 0;

  /** Events that wait, the cancelled ones included. */
  get size(): number {
    return this.#far.size + this.#near.size + this.#presentEnd - this.#presentHead;
  }

  /** Schedules an event; `time` is in nanoseconds, a whole number, and not before `now`. */
  push(time: number, event: SimEvent): void {
    if (time <= this.now) {
      this.#present[this.#presentEnd++] = event;
      return;
    }
    const heap = time - this.now > NEAR_NS ? this.#far : this.#near;
    heap.push(time, this.#nextSequence++, event);
  }

  /**
   * Takes the next event that was not cancelled and moves `now` to its time; null where nothing is
   * left.
   */
  pop(): SimEvent | null {
    const { now } = this;
    for (;;) {
      const event = this.#popAny();
      // Else the time would depend on whether cancelled events were swept out.
      if (event === null) this.now = now;
      if (event === null || !event.cancelled) return event;
      if (this.#cancelled > 0) this.#cancelled--;
    }
  }

  /**
   * To be told of every event that is cancelled while it waits, so that cancelled ones cannot pile
   * up.
   */
  noteCancelled(): void {
    this.#cancelled++;
    const waiting = this.#far.size + this.#near.size;
    if (waiting <= SWEEP_MIN || this.#cancelled * 2 <= waiting) return;
    this.#far.keep(isWanted);
    this.#near.keep(isWanted);
    this.#cancelled = 0;
  }

  clear(): void {
    this.#cancelled = 0;
    this.#far.keep(() => false);
    this.#near.keep(() => false);
    this.#present.fill(null);
    this.#presentEnd = 0;
    this.#presentHead = 0;
  }

  #popAny(): SimEvent | null {
    const heap = this.#far.firstTime <= this.#near.firstTime ? this.#far : this.#near;
    const time = heap.firstTime;
    if (time > this.now && this.#presentHead < this.#presentEnd) return this.#popPresent();
    if (heap.size === 0) return null;
    this.now = time;
    return heap.pop();
  }

  #popPresent(): SimEvent {
    const event = this.#present[this.#presentHead] as SimEvent;
    this.#present[this.#presentHead++] = null;
    if (this.#presentHead === this.#presentEnd) {
      this.#presentEnd = 0;
      this.#presentHead = 0;
    }
    return event;
  }
}

function isWanted(event: SimEvent): boolean {
  return !event.cancelled;
}
