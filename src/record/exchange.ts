// A recorded request with its response. It may contain secrets, so it is never stored.

import type { IncomingHttpHeaders } from 'node:http';

/** A write during a request, or just after its response. */
export interface SeenWrite {
  /** Identifies the statement, without its values. */
  readonly key: string;
  readonly to: string;
  readonly name: string;
  /** It may also write tables that its name does not show. */
  readonly writesOthers?: true;
  /** It goes to a cache, a queue or another service, and not to a database. */
  readonly isOutside?: true;
  /** Whether this request, and no other, was in progress. */
  readonly isSole: boolean;
  /** It came after the response. */
  readonly isLate?: true;
}

export interface Exchange {
  /** `WEBSOCKET` stands for the messages that a client sent after an upgrade. */
  readonly method: string;
  /** The path and query. */
  readonly target: string;
  readonly headers: IncomingHttpHeaders;
  /** Null if it is too large. */
  readonly body: Buffer | null;
  /** 0 if there was no response. */
  readonly status: number;
  readonly responseHeaders: IncomingHttpHeaders;
  /** Decompressed; empty if it is binary or too large. */
  readonly responseBody: string;
  /** By key. */
  readonly writes?: ReadonlyMap<string, SeenWrite> | undefined;
}
