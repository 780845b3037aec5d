// Events by (time, sequence number): a 4-ary heap in typed arrays, of times and of the slots in
// which events wait. Moving them touches no objects, and four children share a cache line.

/** Enough for most runs: when the first heap grows, the engine compiles all its callers anew. */
const CAPACITY_FIRST = 512;

export class EventHeap<Event> {
  size = 0;
  #times = new Float64Array(CAPACITY_FIRST);
  /** Those of the heap, and behind them the free ones. */
  #slots = inOrder(CAPACITY_FIRST);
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
    const last = --this.size;
    if (last > 0) this.#siftDown(0, last);
    this.#slots[last] = slot;
    return event;
  }

  /** Throws out all others, in linear time (Floyd 1964). */
  keep(isKept: (event: Event) => boolean): void {
    const slots = this.#slots;
    let kept = 0;
    for (let index = 0; index < this.size; index++) {
      const slot = slots[index] as number;
      if (isKept(this.#events[slot] as Event)) {
        slots[index] = slots[kept] as number;
        slots[kept] = slot;
        this.#times[kept++] = this.#times[index] as number;
      } else this.#events[slot] = null;
    }
    this.size = kept;
    for (let index = (kept - 2) >> 2; index >= 0; index--) this.#siftDown(index, index);
  }

  /** What lies at `from` goes to `top`, or as far below it as it belongs. */
  #siftDown(top: number, from: number): void {
    const times = this.#times;
    const slots = this.#slots;
    const { size } = this;
    const time = times[from] as number;
    const slot = slots[from] as number;
    let index = top;
    for (let first = index * 4 + 1; first < size; first = index * 4 + 1) {
      const end = first + 4 < size ? first + 4 : size;
      let least = first;
      let leastTime = times[first] as number;
      for (let child = first + 1; child < end; child++) {
        const childTime = times[child] as number;
        if (childTime > leastTime) continue;
        if (childTime === leastTime && this.#isOlder(slots[least] as number, child)) continue;
        least = child;
        leastTime = childTime;
      }
      if (time < leastTime || (time === leastTime && this.#isOlder(slot, least))) break;
      times[index] = leastTime;
      slots[index] = slots[least] as number;
      index = least;
    }
    times[index] = time;
    slots[index] = slot;
  }

  /** Whether the event in `slot` was scheduled before the one at `index` of the heap. */
  #isOlder(slot: number, index: number): boolean {
    const other = this.#slots[index] as number;
    return (this.#sequences[slot] as number) < (this.#sequences[other] as number);
  }

  #grow(): void {
    const times = new Float64Array(this.#times.length * 2);
    const slots = inOrder(times.length);
    const sequences = new Float64Array(times.length);
    times.set(this.#times);
    slots.set(this.#slots);
    sequences.set(this.#sequences);
    this.#times = times;
    this.#slots = slots;
    this.#sequences = sequences;
  }
}

function inOrder(length: number): Int32Array {
  const numbers = new Int32Array(length);
  for (let index = 0; index < length; index++) numbers[index] = index;
  return numbers;
}
