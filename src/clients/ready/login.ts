// Finds the account of a ready-made client whose config names no user.

import { messageOf } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';

/** A role that was created for Ordeal takes precedence over the usual superuser. */
const POSTGRESQL_LOGINS: readonly JsonObject[] = [{ user: 'ordeal' }, { user: 'postgres' }];

/** Whether PostgreSQL refused the user, password or database. `pg` has no code for SASL errors. */
function isLoginRefusal(error: unknown): boolean {
  return /^(28...|3D000)$/.test(String(Object(error).code)) || messageOf(error).startsWith('SASL:');
}

export class Login {
  readonly #candidates: readonly JsonObject[];
  #accepted: JsonObject | null = null;

  constructor(database: string) {
    this.#candidates = database === 'postgresql' ? POSTGRESQL_LOGINS : [{}];
  }

  /** The default options with which the server accepted a login. */
  get accepted(): JsonObject {
    return this.#accepted ?? {};
  }

  /** Forgets the account, because a new cluster or its setup may have other ones. */
  reset(): void {
    this.#accepted = null;
  }

  /** Calls `work` with each candidate until the server accepts one, which is used from then on. */
  async attempt<T>(work: (defaults: JsonObject) => Promise<T> | T): Promise<T> {
    if (this.#accepted !== null) return work(this.#accepted);
    let refusal: unknown;
    for (const candidate of this.#candidates) {
      try {
        const result = await work(candidate);
        this.#accepted = candidate;
        return result;
      } catch (error) {
        if (!isLoginRefusal(error)) throw error;
        refusal = error;
      }
    }
    throw refusal;
  }
}
