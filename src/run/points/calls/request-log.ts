// Keeps the calls of a plan's run in order, so that a report can follow one request through its action,
// the jobs that continue it, and the recovery from its fault.

import type { RequestCalls } from '../../../faults/vocabulary/point.ts';
import type { Strand, Traced } from './strand.ts';

/** A plan's run has only a few requests, but its services may poll many times a second. */
const ENTRIES_MAX = 20_000;
/** A diagram shows far fewer. */
const CALLS_MAX = 200;
/** A fault at a batch concerns many requests. */
const REQUESTS_MAX = 3;

export interface LoggedCall {
  readonly traced: Traced;
  /** The ids in its request and its reply. */
  readonly ids: string[];
  /** Set if a call without ids belongs to the requests of this strand. */
  strand: Strand | null;
}

export class RequestLog {
  readonly #entries: LoggedCall[] = [];

  add(traced: Traced, ids: readonly string[], strand: Strand | null): LoggedCall {
    const entry = { traced, ids: [...ids], strand };
    if (this.#entries.length < ENTRIES_MAX) this.#entries.push(entry);
    return entry;
  }

  callsOf(requests: ReadonlySet<string>): readonly RequestCalls[] {
    return [...requests].slice(0, REQUESTS_MAX).map((id) => {
      const belongs = ({ traced, ids, strand }: LoggedCall): boolean =>
        ids.includes(id) ||
        (strand?.requests.has(id) === true &&
          (strand.phase === 'action' || ids.length === 0 || traced.fault !== undefined));
      const calls = this.#entries.filter(belongs).slice(0, CALLS_MAX);
      return { id, calls: calls.map(({ traced: { shape, ...call } }) => call) };
    });
  }
}
