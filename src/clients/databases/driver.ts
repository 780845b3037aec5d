// What the drivers of database steps have in common: their interface and their limits.

import type { Readable } from 'node:stream';
import { InputError, messageOf } from '../../base/errors.ts';
import type { Json } from '../../base/json.ts';
import type { Credentials } from '../../config/compose/recognize/logins.ts';
import type { Address } from '../../runtime/types.ts';
import type { Scope } from '../template.ts';
import type { TlsOptions } from '../tls/settings.ts';

export interface Login extends Credentials {
  /** MongoDB only. */
  readonly authSource?: string;
  readonly authMechanism?: string;
}

export interface Target extends Address, Login {
  /** Default: the choice of the client library. */
  readonly tls?: TlsOptions | false | undefined;
  /** Ordeal did not start the server, so the network to it may be untrusted. */
  readonly isAttached?: boolean | undefined;
}

export interface Query {
  readonly template: Json;
  readonly scope: Scope;
  /** If no rows satisfy the check, a misspelt collection must not count as an empty one. */
  readonly expectsNoRows: boolean;
}

export interface DatabaseConnection {
  /** Connects, and resolves to false if the server is a replica, whose data may be stale. */
  open(): Promise<boolean>;
  /** Fills in the step's template, and executes it. */
  query(query: Query): Promise<readonly Json[]>;
  /** Does not wait for the server. It may be called at any time. */
  close(): void;
}

/** Loads the client library. The connection calls `abort` if a result exceeds a limit. */
export type Driver<Connection extends DatabaseConnection = DatabaseConnection> = (
  target: Target,
  abort: (reason: Error) => void,
) => Promise<Connection>;

export const CONNECT_TIMEOUT_MS = 3_000;
export const MAX_ROWS = 1_000_000;
export const MAX_BYTES = 64 * 2 ** 20;

export function tooLarge(): InputError {
  return new InputError({
    message: `the result has more than ${MAX_ROWS} rows or ${MAX_BYTES / 2 ** 20} MiB`,
    hint: 'select only the rows and fields that the step needs',
  });
}

/** Returns a function that restarts the count, for the next query. */
export function limitBytes(socket: Readable, abort: (reason: Error) => void): () => void {
  let bytes = 0;
  socket.on('data', (chunk: Buffer) => {
    bytes += chunk.length;
    if (bytes > MAX_BYTES) abort(tooLarge());
  });
  return () => {
    bytes = 0;
  };
}

export function wrongQuery(cause: unknown): InputError {
  return new InputError({ message: messageOf(cause), hint: 'correct the query', cause });
}
