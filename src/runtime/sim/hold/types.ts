// The contract between the simulated transports and the hold fault.

import type { Body } from '../../../node/types.ts';
import type { Held } from '../../observation/message-trace.ts';

export interface Envelope {
  /** The message's number in the trace. */
  readonly id: number;
  readonly src: string;
  readonly dest: string;
  readonly body: Body;
}

/** A message that may be reordered, duplicated, and delivered to a later incarnation. */
export interface Datagram extends Envelope {
  /** Delivers `body` now. Returns false if the receiver is down. */
  deliver(body: Body, held: Held): boolean;
}

/** Continues a held connection. Returns false if the connection has ended in the meantime. */
export type Resume = (held: Held) => boolean;

/** Transports report neither the harness's own traffic nor a node's messages to itself. */
export interface MessageHolder {
  sent(message: Envelope): void;
  /** A datagram has arrived. If this returns true, the transport must not deliver it. */
  holdsDatagram(message: Datagram): boolean;
  /** If this returns true, the message and all that follow it must wait for `resume`. */
  holdsConnection(message: Envelope, resume: Resume): boolean;
  /** From now on, copies of this message may arrive. */
  offerCopy(message: Datagram): void;
  restarted(node: string): void;
}
