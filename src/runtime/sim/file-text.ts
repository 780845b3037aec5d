// What a file of a simulated disk holds. Most of a journal is replaced before anybody reads it, so
// a text that a node leaves for later is made only where a tear, damage or the node needs it.

import type { LazyText } from '../../node/types.ts';

export type Text = string | LazyText;

export function textOf(text: Text): string {
  return typeof text === 'string' ? text : text.text();
}

/** It never changes: what is appended makes another one. */
export class FileText {
  /** In characters. Text that is made on demand does not count. */
  readonly length: number;
  #before: FileText | null;
  #last: Text;

  constructor(before: FileText | null, last: Text) {
    this.length = (before?.length ?? 0) + (typeof last === 'string' ? last.length : 0);
    this.#before = before;
    this.#last = last;
  }

  read(): string {
    let text = textOf(this.#last);
    for (let part = this.#before; part !== null; part = part.#before) {
      text = textOf(part.#last) + text;
    }
    this.#before = null;
    this.#last = text;
    return text;
  }

  /** Null where some of it is text already. */
  parts(): LazyText[] | null {
    const parts: LazyText[] = [];
    for (let part: FileText | null = this; part !== null; part = part.#before) {
      if (typeof part.#last === 'string') return null;
      parts.push(part.#last);
    }
    return parts.reverse();
  }
}
