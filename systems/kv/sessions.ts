// Client sessions (dissertation 6.3): for each the sequence number and response of its last
// command. A client has one command outstanding at a time, so one response per session is enough.
//
// Their number is bounded: the session unused for longest in the log is forgotten first, which
// every replica decides alike because all see the same log. A session that was opened with a
// timeout is not among those: it lives until a command ends it.

import type { Json } from '../../src/base/json.ts';
import type { Lease } from '../replicated/lease-watch.ts';

export interface LastCommand<Response> {
  /** 0 before the first command; commands count from 1. */
  readonly sequence: number;
  readonly response: Response | null;
}

/** How long a session lives without a sign of life, and the place in the log of the last one. */
type Life = { readonly lengthMs: number; readonly heard: number };

interface Session<Response> extends LastCommand<Response> {
  sequence: number;
  response: Response | null;
  life: Life | null;
}

/**
 * Session, sequence, response and, where it has a timeout, its life; from the one unused for
 * longest to the latest.
 */
export type SessionsState = readonly (readonly [number, number, Json, ...Life[]])[];

export class Sessions<Response extends Json> {
  readonly #max: number;
  /** In order of use, the latest last: a `Map` keeps the order in which keys were added. */
  readonly #sessions = new Map<number, Session<Response>>();

  constructor(max: number) {
    this.#max = max;
  }

  get size(): number {
    return this.#sessions.size;
  }

  /**
   * Opens a session; `id` is the index of the entry that did it, hence never used before. Returns
   * the session that is forgotten for it.
   */
  open(id: number, lengthMs: number | null): number | null {
    const life = lengthMs === null ? null : { lengthMs, heard: id };
    this.#sessions.set(id, { sequence: 0, response: null, life });
    if (this.#sessions.size <= this.#max) return null;
    const forgettable = [...this.#sessions].filter(([, session]) => session.life === null);
    const oldest = forgettable.length > this.#max ? forgettable[0]?.[0] : undefined;
    if (oldest === undefined) return null;
    this.#sessions.delete(oldest);
    return oldest;
  }

  /**
   * The last command of a session, which counts as used by the entry at `place`; null where the
   * session is unknown.
   */
  use(id: number, place: number): LastCommand<Response> | null {
    const last = this.#sessions.get(id);
    if (last === undefined) return null;
    this.#sessions.delete(id);
    if (last.life !== null) last.life = { lengthMs: last.life.lengthMs, heard: place };
    this.#sessions.set(id, last);
    return last;
  }

  record(id: number, sequence: number, response: Response): void {
    const session = this.#sessions.get(id);
    if (session === undefined) return;
    session.sequence = sequence;
    session.response = response;
  }

  has(id: number): boolean {
    return this.#sessions.has(id);
  }

  /** Ends a session, unless it gave a sign of life after the one at `heard`. */
  end(id: number, heard: number): boolean {
    return this.#sessions.get(id)?.life?.heard === heard && this.#sessions.delete(id);
  }

  /** The sessions that end when their client is silent for too long. */
  *leases(): Generator<Lease> {
    for (const [id, { life }] of this.#sessions) {
      if (life !== null) yield { key: `${id}`, generation: `${life.heard}`, ...life };
    }
  }

  snapshot(): SessionsState {
    return [...this.#sessions].map(([id, { sequence, response, life }]) =>
      life === null ? [id, sequence, response] : [id, sequence, response, life],
    );
  }

  restore(state: SessionsState): void {
    this.#sessions.clear();
    for (const [id, sequence, response, life = null] of state) {
      this.#sessions.set(id, { sequence, response: response as Response | null, life });
    }
  }
}
