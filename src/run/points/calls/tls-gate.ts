// Declines optional database TLS, so that the calls on a link can be decoded. Only an attempt shows
// whether TLS is optional. A sweep's first run makes it, and all other runs follow its result.
// If a login may need TLS, the first attempt decrypts it, and only the second declines it.

import { pointOf } from '../../../../nemeses/index.ts';
import type { NodeId } from '../../../node/types.ts';
import type { Learned } from '../../../results/explored.ts';
import type { HeldCall } from '../../../runtime/abilities/points.ts';
import type { Link } from '../../../runtime/faults.ts';
import type { RunSpec } from '../../types.ts';
import type { Exploration } from '../types.ts';

type PlaintextLink = NonNullable<Learned['plaintext']>[number];

/** What the earlier attempts have ruled out. */
export type TlsAttempts = Pick<Exploration, 'tlsServers' | 'undecryptable'>;

export const NO_TLS_ATTEMPTS: TlsAttempts = { tlsServers: [], undecryptable: [] };

export function afterTlsRefusal(
  attempts: TlsAttempts,
  server: NodeId,
  wasDecrypting: boolean,
): TlsAttempts {
  const list = wasDecrypting ? 'undecryptable' : 'tlsServers';
  return { ...attempts, [list]: [...(attempts[list] ?? []), server] };
}

export class TlsGate {
  /** The links that work without TLS, or with Ordeal's certificate. */
  readonly plaintext: PlaintextLink[];
  /** Absent if this run makes no attempts. */
  readonly #tlsServers: readonly NodeId[] | undefined;
  readonly #undecryptable: readonly NodeId[] | undefined;
  readonly #decrypted = new Set<NodeId>();
  readonly #onRefusal: (server: NodeId, wasDecrypting: boolean) => void;
  readonly #note: (text: string) => void;

  constructor(
    { exploration, plan }: Pick<RunSpec, 'exploration' | 'plan'>,
    onRefusal: (server: NodeId, wasDecrypting: boolean) => void,
    note: (text: string) => void,
  ) {
    const planned = (plan ?? []).flatMap((fault) => pointOf(fault)?.plaintext ?? []);
    this.plaintext = [...(exploration?.learned?.plaintext ?? planned)];
    this.#tlsServers = exploration?.tlsServers;
    this.#undecryptable = exploration?.undecryptable;
    this.#onRefusal = onRefusal;
    this.#note = note;
  }

  /** Returns whether it has dealt with the call. */
  take(call: HeldCall): boolean {
    if (call.tlsOfferBy === undefined) return false;
    const { from, to } = call;
    // A caller that has already left was only probing the port.
    const isAttempt = this.#tlsServers?.includes(to) === false && call.isOpen();
    const known = this.#find(call);
    if (isAttempt || known !== undefined) {
      const decrypt =
        known === undefined
          ? call.canDecrypt === true && this.#undecryptable?.includes(to) === false
          : known.decrypt === true;
      call.declineTls((login) => {
        if (login?.isDecrypted) this.#noteDecrypted(to);
        if (!isAttempt) return;
        if (login?.status !== 'ok') this.#onRefusal(to, decrypt);
        else if (!this.#find(call)) this.plaintext.push({ from, to, ...(decrypt && { decrypt }) });
      }, decrypt);
      return true;
    }
    // A client's request for TLS is a point like any other handshake. A server's greeting is not.
    if (call.tlsOfferBy === 'caller') return false;
    call.send(false, () => undefined);
    return true;
  }

  #noteDecrypted(server: NodeId): void {
    if (this.#decrypted.has(server)) return;
    this.#decrypted.add(server);
    this.#note(
      `Ordeal decrypts TLS connections to ${server} to name their statements; the client accepted a self-signed certificate, and Ordeal does not verify that of ${server}`,
    );
  }

  #find({ from, to }: Link): PlaintextLink | undefined {
    return this.plaintext.find((link) => link.from === from && link.to === to);
  }
}
