// Indexes the history of a grow-only set by element.

import { canonicalJson, type Json } from '../../../src/base/json.ts';
import { clip } from '../../../src/base/text.ts';
import type { History, Op } from '../../../src/history/types.ts';
import { type Operation, operationsOf } from '../../operations.ts';
import { finalStates, type Read, replicaReads } from '../replica-reads.ts';

export interface Element {
  readonly value: Json;
  readonly adds: Operation[];
  /** The reads that returned it, in the order in which they began. */
  readonly seenIn: Read[];
  /** The number of copies in each read that returned several. */
  copies?: Map<Read, number>;
  /** The first event that acknowledged or returned it. */
  known?: Op;
}

export interface SetIndex {
  readonly elements: readonly Element[];
  readonly reads: readonly Read[];
  readonly finalStates: readonly Read[];
  /** The `index` at which the add of each read's newest element began. */
  readonly newestAdd: ReadonlyMap<Read, number>;
}

/** Keeps a sentence readable if the elements are documents. */
const NAME_LENGTH_MAX = 40;

export function nameOf({ value }: Element): string {
  return clip(canonicalJson(value), NAME_LENGTH_MAX);
}

export function indexSet(history: History, isAdd: (f: string) => boolean): SetIndex {
  const elements = new Map<string | number, Element>();
  const elementOf = (value: Json): Element => {
    const id = typeof value === 'number' ? value : canonicalJson(value);
    if (!elements.has(id)) elements.set(id, { value, adds: [], seenIn: [] });
    return elements.get(id) as Element;
  };
  for (const add of operationsOf(history, isAdd)) {
    if (add.began.process === 'nemesis') continue;
    const element = elementOf(add.began.value ?? null);
    element.adds.push(add);
    if (add.ended?.type === 'ok') noteKnown(element, add.ended);
  }
  const reads = replicaReads(history).filter(({ ended }) => Array.isArray(ended.value));
  const newestAdd = new Map<Read, number>();
  for (const read of reads) {
    let newest = -1;
    for (const value of read.ended.value as readonly Json[]) {
      const element = elementOf(value);
      noteSeen(element, read);
      newest = Math.max(newest, element.adds[0]?.began.index ?? -1);
    }
    newestAdd.set(read, newest);
  }
  return { elements: [...elements.values()], reads, finalStates: finalStates(reads), newestAdd };
}

function noteSeen(element: Element, read: Read): void {
  if (element.seenIn.at(-1) === read) {
    element.copies ??= new Map();
    element.copies.set(read, (element.copies.get(read) ?? 1) + 1);
  } else element.seenIn.push(read);
  noteKnown(element, read.ended);
}

function noteKnown(element: Element, event: Op): void {
  if (event.index < (element.known?.index ?? Infinity)) element.known = event;
}

/** The reads that began after the element was known, and lack it. They must be in order. */
export function missesOf({ known, seenIn }: Element, reads: readonly Read[]): readonly Read[] {
  const misses: Read[] = [];
  let seen = seenIn.length - 1;
  for (let position = reads.length - 1; position >= 0; position--) {
    const read = reads[position] as Read;
    if (known === undefined || read.began.index < known.index) break;
    while (seen >= 0 && (seenIn[seen] as Read).began.index > read.began.index) seen--;
    if (seen < 0 || seenIn[seen] !== read) misses.push(read);
  }
  return misses.reverse();
}
