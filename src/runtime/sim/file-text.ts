// What a file of a simulated disk holds. Most of a journal is replaced before anybody reads it, so
// a text that a node leaves for later is made only where a restart, a tear or damage needs it.

/** A text, or what makes it: the same each time. */
export type Text = string | (() => string);

export function textOf(text: Text): string {
  return typeof text === 'string' ? text : text();
}

/** It never changes: what is appended makes another one. */
export class FileText {
  #before: FileText | null;
  #last: Text;

  constructor(before: FileText | null, last: Text) {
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
}
