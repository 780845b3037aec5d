// Faults of exchanges on TCP connections. An exchange is data from the caller, which opened the
// connection, and the first data that the callee sends after it. This needs no knowledge of the
// protocol, except for HTTP errors and `DECODED_EFFECTS`.

import type { Link } from '../faults.ts';

export type ExchangeEffect =
  /** The reply and all later ones are discarded. Healing resets the connection. */
  | { readonly type: 'lost-reply' }
  /** The reply is held for this long, or until the fault is healed. */
  | { readonly type: 'late-reply'; readonly delayMs: number }
  /** Both ends are reset in place of the reply. */
  | { readonly type: 'reset' }
  /** One end is reset. The other stays open and receives nothing, also after healing. */
  | { readonly type: 'half-open'; readonly gone: 'caller' | 'callee' }
  /** Both ends get the end of the stream in place of the reply. */
  | { readonly type: 'clean-close' }
  /** The connection is closed between two replies of a pipeline. */
  | { readonly type: 'partial-reply' }
  /** A connection that awaits no reply is reset. */
  | { readonly type: 'idle-drop' }
  /** From one write on, the connection refuses writes as a replica does. Healing resets it. */
  | { readonly type: 'read-only' }
  /** All open connections are reset, and new ones fail. */
  | { readonly type: 'outage' };

/** These need `decode-calls`, because a decoder must follow a connection from its first byte. */
export const DECODED_EFFECTS: readonly ExchangeEffect['type'][] = ['partial-reply', 'read-only'];

export interface HttpError {
  readonly status: 429 | 500 | 503 | 504;
  /** `before`: the callee never gets the request. `after`: the error replaces its response. */
  readonly when: 'before' | 'after';
}

export interface ExchangeFault {
  readonly effect: ExchangeEffect | (HttpError & { readonly type: 'http-error' });
  /** The share of exchanges that it hits, each chosen at random. */
  readonly percent: number;
}

/** Counted for one fault on one link, since the cluster started. */
export interface ExchangeCounts {
  /** Exchanges that it could have hit. */
  readonly seen: number;
  readonly hit: number;
  /** Of those hit, how many the caller gave up on by closing the connection. */
  readonly abandoned: number;
}

/** Counted on one link, since the cluster started. */
export interface CallCounts {
  /** Established connections, of any protocol. */
  connections: number;
  /** Plain HTTP requests, including those that a fault answered. */
  requests: number;
  /** Responses with status 501, which a stub sends if no reply matches. */
  notImplemented: number;
}

/** The totals of a link on which `from` has sent plain HTTP requests. */
export interface HttpCalls extends Link, Readonly<Omit<CallCounts, 'connections'>> {
  readonly failedConnections: number;
}
