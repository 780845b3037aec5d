// Divides unknown or encrypted traffic into exchanges: a burst from the caller, and the first data
// that the callee sends after it.

import {
  type Call,
  createCall,
  label,
  other,
  type Parser,
  reply,
  request,
  type Span,
} from './parser.ts';

export class OpaqueParser implements Parser {
  readonly #unanswered: ReadonlySet<Call>;
  #isInBurst = false;

  /** The decoder maintains `unanswered`. It includes the calls of a parser that gave up. */
  constructor(unanswered: ReadonlySet<Call>) {
    this.#unanswered = unanswered;
  }

  caller({ length }: Buffer): Span {
    if (this.#isInBurst) return other(length);
    this.#isInBurst = true;
    return request(length, createCall('opaque', label('write', 'exchange')));
  }

  callee({ length }: Buffer): Span | Span[] {
    this.#isInBurst = false;
    if (this.#unanswered.size === 0) return other(length);
    return [...this.#unanswered].map((call, index) => reply(index === 0 ? length : 0, call, 'ok'));
  }
}
