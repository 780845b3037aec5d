// Declines optional database TLS, so that the calls on a link can be decoded. Only an attempt shows
// whether TLS is optional. A sweep's first run makes it, and all other runs follow its result.

import { pointOf } from '../../../../nemeses/index.ts';
import type { NodeId } from '../../../node/types.ts';
import type { HeldCall } from '../../../runtime/abilities/points.ts';
import type { Link } from '../../../runtime/faults.ts';
import type { RunSpec } from '../../types.ts';

export class TlsGate {
  /** The links that work without TLS. */
  readonly plaintext: Link[];
  /** Absent if this run makes no attempts. */
  readonly #tlsServers: readonly NodeId[] | undefined;
  readonly #onRefusal: (server: NodeId) => void;

  constructor(
    { exploration, plan }: Pick<RunSpec, 'exploration' | 'plan'>,
    onRefusal: (server: NodeId) => void,
  ) {
    const planned = (plan ?? []).flatMap((fault) => pointOf(fault)?.plaintext ?? []);
    this.plaintext = [...(exploration?.learned?.plaintext ?? planned)];
    this.#tlsServers = exploration?.tlsServers;
    this.#onRefusal = onRefusal;
  }

  /** Returns whether it has dealt with the call. */
  take(call: HeldCall): boolean {
    if (call.tlsOfferBy === undefined) return false;
    const { from, to } = call;
    // A caller that has already left was only probing the port.
    const isAttempt = this.#tlsServers?.includes(to) === false && call.isOpen();
    if (isAttempt || this.#isPlaintext(call)) {
      call.declineTls((login) => {
        if (!isAttempt) return;
        if (login?.status !== 'ok') this.#onRefusal(to);
        else if (!this.#isPlaintext(call)) this.plaintext.push({ from, to });
      });
      return true;
    }
    // A client's request for TLS is a point like any other handshake. A server's greeting is not.
    if (call.tlsOfferBy === 'caller') return false;
    call.send(false, () => undefined);
    return true;
  }

  #isPlaintext({ from, to }: Link): boolean {
    return this.plaintext.some((link) => link.from === from && link.to === to);
  }
}
