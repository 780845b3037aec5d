// A history that leaves memory once it is long. Its events are then read back from `history.jsonl`
// in blocks, and only the position of each block is kept.

import { statSync } from 'node:fs';
import { InputError } from '../base/errors.ts';
import { openRanges, type ReadRange } from './file-bytes.ts';
import { historyEntries, type ReadHistoryOptions } from './jsonl.ts';
import {
  countEvents,
  type EventCounts,
  firstPosition,
  type IndexedHistory,
  type RecordedHistory,
} from './recorded-history.ts';
import type { History, Op } from './types.ts';

/** A stored history with more events than this is not held in memory. */
export const LONG_HISTORY_EVENTS = 100_000;

const BLOCK_EVENTS = 512;

/** The state of the history at the end of a block. */
interface BlockEnd extends EventCounts {
  readonly events: number;
  readonly bytes: number;
  readonly time: number;
}

const START: BlockEnd = { invoke: 0, ok: 0, fail: 0, info: 0, events: 0, bytes: 0, time: 0 };

/** Reading throws `InputError` if the file was changed. */
export class LongHistory implements IndexedHistory {
  readonly #path: string;
  readonly #eventsInMemoryMax: number;
  readonly #counts = { invoke: 0, ok: 0, fail: 0, info: 0 };
  /** Every `f`, `type` and named `process` so far. A search for another word reads nothing. */
  readonly #words = new Set<string>();
  readonly #ends: BlockEnd[] = [];
  /** The number of blocks that are only in the file. `#recent` acts as the block after them. */
  #released = 0;
  #recent: Op[] = [];
  #read: ReadRange | null = null;
  #lastRead: { readonly block: number; readonly events: History } | null = null;

  constructor(path: string, eventsInMemoryMax: number = LONG_HISTORY_EVENTS) {
    this.#path = path;
    this.#eventsInMemoryMax = eventsInMemoryMax;
  }

  get length(): number {
    return this.#startOf(this.#released).events + this.#recent.length;
  }

  /** All events, or null once the history is long. */
  get inMemory(): History | null {
    return this.#released === 0 ? this.#recent : null;
  }

  get isBlockDue(): boolean {
    const pending = this.length - this.#startOf(this.#ends.length).events;
    return pending >= Math.min(BLOCK_EVENTS, this.#eventsInMemoryMax);
  }

  push(op: Op): void {
    this.#recent.push(op);
    this.#words.add(op.f).add(op.type);
    if (op.process === 'nemesis') this.#words.add(op.process);
    else this.#counts[op.type]++;
  }

  /** Declares that the first `bytes` bytes of the file hold exactly the events so far. */
  endBlock(bytes: number): void {
    const { invoke, ok, fail, info } = this.#counts;
    const { time } = this.#recent.at(-1) as Op;
    this.#ends.push({ invoke, ok, fail, info, events: this.length, bytes, time });
    if (this.length <= this.#eventsInMemoryMax) return;
    if (this.#read === null) {
      // A pipe or a removed file cannot be read back.
      if (statSync(this.#path, { throwIfNoEntry: false })?.isFile() !== true) return;
      this.#read = openRanges(this.#path);
    }
    this.#released = this.#ends.length;
    this.#recent = [];
  }

  *[Symbol.iterator](): Generator<Op> {
    for (let block = 0; block <= this.#released; block++) yield* this.#eventsOf(block);
  }

  slice(from: number, to: number = this.length): History {
    const slice: Op[] = [];
    for (let block = this.#blockOf(from); block <= this.#released; block++) {
      if (this.#startOf(block).events >= to) break;
      for (const op of this.#eventsOf(block)) if (op.index >= from && op.index < to) slice.push(op);
    }
    return slice;
  }

  positionAt(time: number): number {
    const block = firstPosition(this.#released, (each) => this.#startOf(each + 1).time >= time);
    return this.#eventsOf(block).find((op) => op.time >= time)?.index ?? this.length;
  }

  countBefore(position: number): EventCounts {
    if (position >= this.length) return { ...this.#counts };
    const start = this.#startOf(this.#blockOf(position));
    const rest = countEvents(this.slice(start.events, position));
    return {
      invoke: start.invoke + rest.invoke,
      ok: start.ok + rest.ok,
      fail: start.fail + rest.fail,
      info: start.info + rest.info,
    };
  }

  *mentioning(word: string): Generator<Op> {
    if (!this.#words.has(word)) return;
    // A search is slow if its first character is as frequent as the opening quote.
    const ending = JSON.stringify(word).slice(1);
    for (let block = 0; block < this.#released; block++) {
      const text = this.#textOf(block);
      if (text.includes(ending)) yield* this.#parse(text, ending);
    }
    yield* this.#recent;
  }

  #startOf(block: number): BlockEnd {
    return block === 0 ? START : (this.#ends[block - 1] as BlockEnd);
  }

  #blockOf(position: number): number {
    return firstPosition(this.#released, (block) => this.#startOf(block + 1).events > position);
  }

  #eventsOf(block: number): History {
    if (block === this.#released) return this.#recent;
    if (this.#lastRead?.block === block) return this.#lastRead.events;
    const events = this.#parseAll(this.#textOf(block));
    const first = this.#startOf(block).events;
    const isIntact =
      events.length === this.#startOf(block + 1).events - first &&
      events.every(({ index }, offset) => index === first + offset);
    if (!isIntact) throw this.#changed();
    this.#lastRead = { block, events };
    return events;
  }

  #textOf(block: number): string {
    return (this.#read as ReadRange)(this.#startOf(block).bytes, this.#startOf(block + 1).bytes);
  }

  #parseAll(text: string): History {
    try {
      return JSON.parse(`[${text.trimEnd().replaceAll('\n', ',')}]`) as Op[];
    } catch {
      // A stored history may have blank lines.
      return this.#parse(text, '{');
    }
  }

  /** The lines were written or validated by this process, so their shape is not checked again. */
  #parse(text: string, wanted: string): History {
    const lines = text.split('\n').filter((line) => line.includes(wanted));
    try {
      return JSON.parse(`[${lines.join(',')}]`) as Op[];
    } catch {
      throw this.#changed();
    }
  }

  #changed(): InputError {
    return new InputError({ message: `${this.#path} was changed by another program` });
  }
}

/** Validates a stored history as `readHistoryFile` does, but loads it only if it is short. */
export function openHistory(
  path: string,
  options: ReadHistoryOptions = {},
  eventsInMemoryMax?: number,
): RecordedHistory {
  const history = new LongHistory(path, eventsInMemoryMax);
  for (const { op, end } of historyEntries(path, options)) {
    history.push(op);
    if (history.isBlockDue) history.endBlock(end);
  }
  return history.inMemory ?? history;
}
