// Pairs calls and returns that have no process, as in Elle's examples. Each operation becomes a
// process of its own, because the file does not say which operations share a client.

import { badInput } from '../place.ts';
import type { ImportedEvent } from './event.ts';

/** Names the events that have no process. */
export class UnnamedProcesses {
  readonly #file: string;
  #count = 0;
  #outstanding: ImportedEvent | undefined;

  constructor(file: string) {
    this.#file = file;
  }

  /**
   * The process name for `event`; `undefined` for an `info` that ends no operation. Throws
   * `InputError` if operations overlap, because their returns could then belong to either call.
   */
  nameOf(event: ImportedEvent): string | undefined {
    const call = this.#outstanding;
    if (event.type === 'info' && event.f !== call?.f) return undefined;
    if (event.type === 'invoke' && call !== undefined) {
      throw badInput(
        { file: this.#file, line: event.line },
        `"process" is missing, and the operation on line ${call.line} has not returned yet`,
        'give each event a "process", so that concurrent calls can be paired with their returns',
      );
    }
    if (call === undefined) this.#count++;
    this.#outstanding = event.type === 'invoke' ? event : undefined;
    return `unnamed-${this.#count}`;
  }
}
