// A set of byte offsets, stored as sorted ranges that neither overlap nor touch.

/** `end` is exclusive. */
export type Range = readonly [start: number, end: number];

export const WHOLE_FILE: Range = [0, Number.POSITIVE_INFINITY];
/** The size of a page, and of an ext4 block. */
export const PAGE_BYTES = 4096;

/** Extends a range to page boundaries. */
export function wholePages([start, end]: Range): Range {
  return [start - (start % PAGE_BYTES), Math.ceil(end / PAGE_BYTES) * PAGE_BYTES];
}

/** The pages that lie entirely within a range; null if there is none. */
export function innerPages([start, end]: Range): Range | null {
  const from = Math.ceil(start / PAGE_BYTES) * PAGE_BYTES;
  const to = Math.floor(end / PAGE_BYTES) * PAGE_BYTES;
  return from < to ? [from, to] : null;
}

export class Ranges {
  #ranges: Range[] = [];

  get all(): readonly Range[] {
    return this.#ranges;
  }

  get bytes(): number {
    return this.#ranges.reduce((sum, [start, end]) => sum + end - start, 0);
  }

  add(start: number, end: number): void {
    const [first, next] = this.#span(start - 1, end + 1);
    const merged = this.#ranges.slice(first, next);
    this.#ranges.splice(first, merged.length, [
      Math.min(start, merged[0]?.[0] ?? start),
      Math.max(end, merged.at(-1)?.[1] ?? end),
    ]);
  }

  remove(start: number, end: number): void {
    const [first, next] = this.#span(start, end);
    const cut = this.#ranges.slice(first, next);
    const rest: Range[] = [
      [cut[0]?.[0] ?? start, start],
      [end, cut.at(-1)?.[1] ?? end],
    ];
    this.#ranges.splice(first, cut.length, ...rest.filter(([from, to]) => from < to));
  }

  /** The parts of the set between two offsets. */
  within(start: number, end: number): Range[] {
    if (start >= end) return [];
    return this.#ranges
      .slice(...this.#span(start, end))
      .map(([from, to]) => [Math.max(from, start), Math.min(to, end)]);
  }

  /** The parts between two offsets that are not in the set. */
  gaps(start: number, end: number): Range[] {
    const gaps: Range[] = [];
    let offset = start;
    for (const [from, to] of this.within(start, end)) {
      if (from > offset) gaps.push([offset, from]);
      offset = to;
    }
    if (offset < end) gaps.push([offset, end]);
    return gaps;
  }

  /** Removes all offsets from `end` on. */
  truncate(end: number): void {
    this.#ranges = this.within(0, end);
  }

  /** The indexes of the ranges that overlap these offsets. */
  #span(start: number, end: number): [first: number, next: number] {
    const ranges = this.#ranges;
    let first = 0;
    for (let high = ranges.length; first < high;) {
      const middle = (first + high) >>> 1;
      if ((ranges[middle] as Range)[1] > start) high = middle;
      else first = middle + 1;
    }
    let next = first;
    while (next < ranges.length && (ranges[next] as Range)[0] < end) next++;
    return [first, next];
  }
}
