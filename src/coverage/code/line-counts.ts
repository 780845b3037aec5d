// How often each source line ran, summed over runs. Versions of a file are counted separately,
// because their line numbers differ.

export interface FileCounts {
  /** Absolute. */
  readonly path: string;
  readonly sha256: string;
  /** By line number, from 1. Lines without code are absent. */
  readonly lines: Readonly<Record<string, number>>;
}

export class LineCounts {
  readonly #files = new Map<string, FileCounts & { readonly lines: Record<string, number> }>();

  /** The most recently added version of a file comes last. */
  get files(): readonly FileCounts[] {
    return [...this.#files.values()];
  }

  add(files: readonly FileCounts[]): this {
    for (const { path, sha256, lines: added } of files) {
      const key = `${sha256} ${path}`;
      const lines = this.#files.get(key)?.lines ?? {};
      for (const [line, count] of Object.entries(added)) lines[line] = (lines[line] ?? 0) + count;
      this.#files.delete(key);
      this.#files.set(key, { path, sha256, lines });
    }
    return this;
  }
}

export function reachedLines({ lines }: FileCounts): number {
  return Object.values(lines).filter((count) => count > 0).length;
}

/** Inclusive. A range continues across lines without code. */
export type LineRange = readonly [first: number, last: number];

export function unreachedRanges({ lines }: FileCounts): readonly LineRange[] {
  const ranges: LineRange[] = [];
  let isOpen = false;
  for (const [line, count] of Object.entries(lines)) {
    if (count === 0) {
      const previous = isOpen ? ranges.pop() : undefined;
      ranges.push([previous?.[0] ?? Number(line), Number(line)]);
    }
    isOpen = count === 0;
  }
  return ranges;
}
