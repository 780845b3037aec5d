// A recorded request with its response. It may contain secrets, so it is never stored.

import type { IncomingHttpHeaders } from 'node:http';

export interface Exchange {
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
}
