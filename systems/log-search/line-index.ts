// An inverted index of lines: by word those that have it, in the order in which they came (Zobel
// and Moffat, "Inverted Files for Text Search Engines", 2006, section 2). What is deleted is
// marked, and left out of answers.

import type { NodeEnv } from '../../src/node/types.ts';

export type Line = {
  readonly source: string;
  readonly id: number;
  readonly text: string;
};

/** Which line: `[source, id]`. */
export type Posting = readonly [source: string, id: number];

export type IndexState = {
  readonly postings: { readonly [word: string]: readonly Posting[] };
  readonly deleted: readonly string[];
};

export const EMPTY: IndexState = { postings: {}, deleted: [] };

export class LineIndex {
  readonly #bugs: NodeEnv['bugs'];
  readonly #postings = new Map<string, readonly Posting[]>();
  readonly #deleted = new Set<string>();

  constructor(bugs: NodeEnv['bugs']) {
    this.#bugs = bugs;
  }

  restore({ postings, deleted }: IndexState): void {
    for (const [word, lines] of Object.entries(postings)) this.#postings.set(word, lines);
    if (this.#bugs.has('forgotten-deletion')) return;
    for (const name of deleted) this.#deleted.add(name);
  }

  state(): IndexState {
    return { postings: Object.fromEntries(this.#postings), deleted: [...this.#deleted] };
  }

  add({ source, id, text }: Line): void {
    const words = new Set(text.toLowerCase().match(/[\p{L}\p{N}]+/gu));
    for (const word of words) {
      this.#postings.set(word, [...(this.#postings.get(word) ?? []), [source, id]]);
    }
  }

  /** A line may be deleted before it comes. */
  delete(line: Posting): void {
    this.#deleted.add(nameOf(line));
  }
}

/** The lines with this word that are not deleted. */
export function find({ postings, deleted }: IndexState, word: string): readonly Posting[] {
  const gone = new Set(deleted);
  const term = word.toLowerCase();
  // `constructor` is a word too.
  const lines = Object.hasOwn(postings, term) ? (postings[term] ?? []) : [];
  return lines.filter((line) => !gone.has(nameOf(line)));
}

const nameOf = ([source, id]: Posting): string => `${source} ${id}`;
