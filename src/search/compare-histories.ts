// Finds the first event at which two histories differ.

import { isRedactionOf } from '../base/secrets/secrets.ts';

const NODE_FIELD = /,"node":"[^"]*"\}$/;
const REQUEST_NOTE = /,"notes":\{"request":"(?:[^"\\]|\\.)*"\}(?=(?:,"node":"[^"]*")?\}$)/;

/** How a replayed history compares with the stored one. */
export type Comparison =
  | { readonly same: true; readonly events: number }
  /** `stored` or `replayed` is null where that history is over already. */
  | {
      readonly same: false;
      readonly index: number;
      readonly stored: string | null;
      readonly replayed: string | null;
    };

/** Compares two histories line by line. */
export function compareHistories(
  stored: readonly string[],
  replayed: readonly string[],
): Comparison {
  const comparer = new HistoryComparer(stored.values());
  for (const line of replayed) comparer.push(line);
  return comparer.finish();
}

/** Compares each replayed line as it arrives, so that neither history has to be in memory. */
export class HistoryComparer {
  readonly #stored: Iterator<string>;
  #events = 0;
  #difference: Comparison | null = null;

  constructor(stored: Iterator<string>) {
    this.#stored = stored;
  }

  push(replayed: string): void {
    this.#compare(replayed);
    this.#events++;
  }

  finish(): Comparison {
    this.#compare(null);
    return this.#difference ?? { same: true, events: this.#events };
  }

  #compare(replayed: string | null): void {
    if (this.#difference !== null) return;
    const next = this.#stored.next();
    const stored = next.done ? null : next.value;
    if (!isSameEvent(stored, replayed))
      this.#difference = { same: false, index: this.#events, stored, replayed };
  }
}

/** A stored event was redacted at the end of its run, when more secrets were known. */
function isSameEvent(stored: string | null, replayed: string | null): boolean {
  if (stored === replayed) return true;
  if (stored === null || replayed === null) return false;
  // Older releases recorded neither nodes nor the requests of errors.
  const noted = REQUEST_NOTE.test(stored) ? replayed : replayed.replace(REQUEST_NOTE, '');
  const event = NODE_FIELD.test(stored) ? noted : noted.replace(NODE_FIELD, '}');
  return stored === event || isRedactionOf(stored, event) || isRedactionOf(event, stored);
}
