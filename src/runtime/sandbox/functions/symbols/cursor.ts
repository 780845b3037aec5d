// A position in a mangled name. After a failure, nothing matches and every list ends.

export class Cursor {
  position: number;
  hasFailed = false;
  readonly #text: string;

  constructor(text: string, position: number) {
    this.#text = text;
    this.position = position;
  }

  /** Consumes a literal text, or the match of a sticky pattern. Empty if it is not next. */
  take(pattern: string | RegExp): string {
    if (this.hasFailed) return '';
    const start = this.position;
    if (typeof pattern !== 'string') {
      pattern.lastIndex = start;
      if (pattern.test(this.#text)) this.position = pattern.lastIndex;
    } else if (this.#text.startsWith(pattern, start)) this.position += pattern.length;
    return this.#text.slice(start, this.position);
  }

  characters(count: number): string {
    if (this.position + count > this.#text.length) return this.fail();
    this.position += count;
    return this.#text.slice(this.position - count, this.position);
  }

  /** Reads items up to the closing `E`. */
  list(item: (cursor: Cursor) => unknown): void {
    while (!this.hasFailed && !this.take('E')) item(this);
  }

  fail(): string {
    this.hasFailed = true;
    return '';
  }
}
