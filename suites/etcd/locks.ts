// The locks of etcd: whose key below the name of a lock is the oldest has it, for as long as the
// lease of that key lasts.

import { attempt, type Call, fail, info, type LockOwner, type LockRequest, ok } from 'ordeal';
import { base64, NOT_FOUND, post, prefixed, rangeOf } from './gateway.ts';
import type { MemberLinks } from './transport.ts';

/** The shortest that etcd grants with its usual timeouts. */
const LEASE_S = 2;
const RENEWED_EVERY_MS = 500;

interface Held {
  readonly owner: string;
  readonly lease: string;
  /** It is there for as long as the lock is held. */
  readonly key: string;
  readonly token: number;
}

/** What a client is told; who renews its lease all along hears nothing of when it ends. */
type Told = { readonly token: number; readonly leaseMs: number };

/** The lock of one client, which never has two. */
export class Locks {
  readonly #links: MemberLinks;
  readonly #isRenewed: boolean;
  #renewing: NodeJS.Timeout | undefined;
  #held: Held | null = null;

  /** `isRenewed`: in the background, as sessions of etcd's own client are. */
  constructor(links: MemberLinks, { isRenewed }: { readonly isRenewed: boolean }) {
    this.#links = links;
    this.#isRenewed = isRenewed;
  }

  acquire(name: string, { owner, wait }: LockRequest, { signal }: Call) {
    return attempt(async () => {
      if (!wait) {
        const range = { ...rangeOf(this.#links, name), limit: 1 };
        const { kvs } = await post(this.#links, 'kv/range', range, signal);
        if (kvs !== undefined) return fail('held');
      }
      const { ID: lease = '' } = await post(this.#links, 'lease/grant', { TTL: LEASE_S }, signal);
      if (this.#isRenewed) this.#renew(lease);
      const request = { name: base64(prefixed(this.#links, name)), lease };
      const { key = '', header } = await post(this.#links, 'lock/lock', request, signal);
      // Who has it later has it at a later revision.
      this.#held = { owner, lease, key, token: Number(header.revision) };
      return this.#told(this.#held);
    });
  }

  async extend(_name: string, { owner }: LockOwner, { signal }: Call) {
    const held = this.#held;
    if (held?.owner !== owner) return fail('not-held');
    const request = { ID: held.lease };
    const { result } = await post(this.#links, 'lease/keepalive', request, signal);
    // Old gateways report the error of a stream, such as a timeout, with status 200.
    if (result === undefined) return info('no-result', 'the renewal ended without a result');
    return result.TTL === undefined ? fail('not-held') : this.#told(held);
  }

  /** The key goes with its lease. */
  release(_name: string, { owner }: LockOwner, { signal }: Call) {
    const held = this.#held;
    if (held?.owner !== owner) return fail('not-held');
    this.close();
    return attempt(async () => {
      try {
        await post(this.#links, 'lease/revoke', { ID: held.lease }, signal);
        return ok();
      } catch (error) {
        if ((error as { readonly grpc?: number }).grpc !== NOT_FOUND) throw error;
        return fail('not-held');
      }
    });
  }

  /** A condition of transactions: that whoever has this token still has the lock. */
  stillHeld(token: number) {
    const key = this.#held?.token === token ? this.#held.key : '';
    return { key, target: 'CREATE', result: 'GREATER', create_revision: 0 };
  }

  close(): void {
    clearInterval(this.#renewing);
  }

  #told({ token }: Held): Told {
    return (this.#isRenewed ? { token } : { token, leaseMs: LEASE_S * 1_000 }) as Told;
  }

  #renew(lease: string): void {
    const renew = () => post(this.#links, 'lease/keepalive', { ID: lease }).catch(() => undefined);
    this.#renewing = setInterval(renew, RENEWED_EVERY_MS);
  }
}
