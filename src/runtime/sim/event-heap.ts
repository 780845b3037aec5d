// Events by (time, sequence number): a 4-ary heap in typed arrays, of times and of the slots in
// which events wait. Moving them touches no objects, and four children share a cache line.

const CAPACITY_FIRST = 64;

export class EventHeap<Event> {
  size = 0;
  #times = new Float64Array(CAPACITY_FIRST);
  /** Those of the heap, and behind them the free ones. */
  #slots = Int32Array.from(this.#times.keys());
  /** By slot, both. */
  #sequences = new Float64Array(CAPACITY_FIRST);
  readonly #events: (Event | null)[] = [];

  /** When the first one happens; never where there is none. */
  get firstTime(): number {
    return this.size === 0 ? Number.POSITIVE_INFINITY : (this.#times[0] as number);
  }

  /** `sequence` must be the highest so far, so that only an earlier time moves it up. */
  push(time: number, sequence: number, event: Event): void {
    if (this.size === this.#times.length) this.#grow();
    const times = this.#times;
    const slots = this.#slots;
    let index = this.size++;
    const slot = slots[index] as number;
    this.#sequences[slot] = sequence;
    this.#events[slot] = event;
    while (index > 0) {
      const parent = (index - 1) >> 2;
      const parentTime = times[parent] as number;
      if (parentTime <= time) break;
      times[index] = parentTime;
      slots[index] = slots[parent] as number;
      index = parent;
    }
    times[index] = time;
    slots[index] = slot;
  }

  /** There must be one. */
  pop(): Event {
    const slot = this.#slots[0] as number;
    const event = this.#events[slot] as Event;
    this.#events[slot] = null;
    if (--this.size > 0) this.#siftDownLast();
    this.#slots[this.size] = slot;
    return event;
  }

  /** Throws out all others. */
  keep(isKept: (event: Event) => boolean): void {
    const kept: { time: number; sequence: number; event: Event }[] = [];
    while (this.size > 0) {
      const [time, sequence, event] = [this.firstTime, this.#sequenceAt(0), this.pop()];
      if (isKept(event)) kept.push({ time, sequence, event });
    }
    // In this order none has to move up.
    for (const { time, sequence, event } of kept) this.push(time, sequence, event);
  }

  /** What lies just behind the heap takes the place of its first. */
  #siftDownLast(): void {
    const times = this.#times;
    const slots = this.#slots;
    const { size } = this;
    let index = 0;
    for (let first = 1; first < size; first = index * 4 + 1) {
      const end = first + 4 < size ? first + 4 : size;
      let least = first;
      for (let child = first + 1; child < end; child++) {
        if (this.#isBefore(child, least)) least = child;
      }
      if (this.#isBefore(size, least)) break;
      times[index] = times[least] as number;
      slots[index] = slots[least] as number;
      index = least;
    }
    times[index] = times[size] as number;
    slots[index] = slots[size] as number;
  }

  #isBefore(one: number, other: number): boolean {
    const time = this.#times[one] as number;
    const otherTime = this.#times[other] as number;
    return time === otherTime ? this.#sequenceAt(one) < this.#sequenceAt(other) : time < otherTime;
  }

  #sequenceAt(index: number): number {
    return this.#sequences[this.#slots[index] as number] as number;
  }

  #grow(): void {
    const times = new Float64Array(this.#times.length * 2);
    const slots = Int32Array.from(times.keys());
    const sequences = new Float64Array(times.length);
    times.set(this.#times);
    slots.set(this.#slots);
    sequences.set(this.#sequences);
    this.#times = times;
    this.#slots = slots;
    this.#sequences = sequences;
  }
}
