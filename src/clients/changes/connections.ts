// Keeps connections to the primary of a server, and replaces those that fail.

import { requireDrivers } from '../../base/drivers.ts';
import { InputError, messageOf, PackageError } from '../../base/errors.ts';
import { untilAborted } from '../../base/until-aborted.ts';
import type { DatabaseConnection, Driver } from '../databases/driver.ts';
import { findPrimary } from '../databases/query-primary.ts';
import type { Access, Server } from './server.ts';

const REFUSED_LOGIN =
  /denied|authenticat|not authorized|not allowed|password|pg_hba|role ".*" does not/i;
/** An error of the connection, as opposed to the server's answer to a statement. */
const LOST = /ECONNRESET|EPIPE|connection|socket/i;

interface Kept<Connection> {
  readonly primary: Promise<Connection>;
  /** Aborting closes the connection. */
  readonly closing: AbortController;
}

export class Connections<Connection extends DatabaseConnection> {
  readonly #server: Server;
  readonly #driver: Driver<Connection>;
  readonly #kept = new Map<string, Kept<Connection>>();

  constructor(server: Server, driver: Driver<Connection>) {
    this.#server = server;
    this.#driver = driver;
  }

  /**
   * An empty `database` is that of the login. `work` must be repeatable, because it runs again if
   * the server has closed a kept connection.
   */
  async use<Result>(
    database: string,
    access: Access,
    work: (connection: Connection) => Promise<Result>,
  ): Promise<Result> {
    access.signal.throwIfAborted();
    const old = this.#kept.get(database);
    const { primary, closing } = old ?? this.#open(database, access);
    const aborts = [closing, access].map(({ signal }) => untilAborted(signal, () => signal.reason));
    try {
      return await Promise.race([primary.then(work), ...aborts.map(({ promise }) => promise)]);
    } catch (error) {
      const isStale = old !== undefined && !closing.signal.aborted && LOST.test(messageOf(error));
      closing.abort(error);
      if (isStale) return await this.use(database, access, work);
      throw this.#withRemedy(error);
    } finally {
      for (const { forget } of aborts) forget();
    }
  }

  close(): void {
    for (const { closing } of this.#kept.values()) closing.abort();
  }

  #open(database: string, { cluster }: Access): Kept<Connection> {
    this.#requireDriver();
    const closing = new AbortController();
    const all = this.#server
      .targets(cluster)
      .map((target) => (database === '' ? target : { ...target, database }))
      .map((target) => this.#driver(target, (reason) => closing.abort(reason)));
    closing.signal.addEventListener('abort', () => {
      this.#kept.delete(database);
      for (const each of all) each.then((connection) => connection.close()).catch(() => undefined);
    });
    const kept = { primary: findPrimary(all), closing };
    this.#kept.set(database, kept);
    return kept;
  }

  #requireDriver(): void {
    try {
      requireDrivers(`reading the changes in ${this.#server.name}`, [this.#server.package]);
    } catch (cause) {
      if (!(cause instanceof PackageError)) throw cause;
      // A client ends its run only with an `InputError`.
      throw new InputError({ message: cause.message, hint: cause.hint, cause });
    }
  }

  #withRemedy(cause: unknown): unknown {
    const { name } = this.#server;
    if (!REFUSED_LOGIN.test(messageOf(cause))) return cause;
    return new InputError({
      message: `${name} refused Ordeal's access: ${messageOf(cause)}`,
      hint: `set the administrator's login in the environment of ${name}, with the variables of the official image`,
      cause,
    });
  }
}
