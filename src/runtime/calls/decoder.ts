// The interface of a protocol decoder, which divides one connection's bytes into calls.

import type { CallError, CallRequest, ReplyStatus } from '../abilities/points.ts';

/** How a request is made to fail without desynchronising its connection. */
export interface Rejection {
  /** Sent to the callee instead of the request. The decoder turns its reply into the error. */
  readonly toCallee?: Buffer;
  /** Sent to the caller, after the replies to all earlier requests. */
  readonly toCaller?: Buffer;
  /** The connection ends afterwards. */
  readonly closes?: boolean;
}

export interface DecodedCall extends CallRequest {
  /** Set when the rejection of an earlier request extends to this one. Deliver it instead. */
  readonly substitute?: Buffer;
  /** Text of the request that its bytes do not show. It is only searched for request ids. */
  readonly compressedText?: () => string;
  /** With `tlsOfferBy`. Returns bytes for the caller. The call's status is then that of the login. */
  readonly declineTls?: () => Buffer;
  /**
   * Set if a login may need TLS. Call it instead of `declineTls`, and deliver the offer. If a `tls`
   * piece follows, the decoder expects decrypted data from then on.
   */
  readonly decryptTls?: () => void;
  /** Needs `canFail`. Call it instead of delivering the request; it updates the decoder's state. */
  reject(error?: CallError): Rejection;
}

/**
 * In each direction, the bytes of all pieces and then those of `flush` are exactly the input. The
 * one exception is the reply to `toCallee`, which the decoder rewrites. A piece may have no bytes.
 */
export type Piece =
  /** The start of a request or a delivery. A request with `canFail` is complete. */
  | { readonly type: 'request'; readonly bytes: Buffer; readonly call: DecodedCall }
  /** A part of a reply. Only the last part has a status. */
  | {
      readonly type: 'reply';
      readonly bytes: Buffer;
      readonly call: DecodedCall;
      readonly status?: ReplyStatus;
    }
  /** The callee refused `toCallee`. It must get `request` after all, and no error is injected. */
  | {
      readonly type: 'refusal';
      readonly bytes: Buffer;
      readonly call: DecodedCall;
      readonly request: Buffer;
    }
  /** The caller's last unencrypted message, and the start of its handshake that came with it. */
  | { readonly type: 'tls'; readonly bytes: Buffer; readonly handshakeAt: number }
  /** The rest of a long request, a heartbeat, a greeting. */
  | { readonly type: 'other'; readonly bytes: Buffer };

export interface Decoder {
  /** Never throws. Keeps back at most a bounded part of an incomplete message. */
  push(from: 'caller' | 'callee', chunk: Buffer): readonly Piece[];
  /** Whether bytes are kept back. */
  isWaiting(from: 'caller' | 'callee'): boolean;
  /** Gives up those bytes, because the stream ended or the rest of the message did not come. */
  flush(from: 'caller' | 'callee'): readonly Piece[];
}
