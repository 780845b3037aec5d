// A database step as users write it.

import type { JsonObject } from '../../base/json.ts';
import type { TlsSetting } from '../../clients/tls/settings.ts';

/** A query or a write. Its placeholders and variables always stay data. */
export interface DatabaseStep {
  /** Statements for PostgreSQL, MySQL or MariaDB. */
  readonly sql?: string;
  /** A MongoDB command such as `{ find: 'orders', filter: {} }`, or a list of commands. */
  readonly mongo?: JsonObject | readonly JsonObject[];
  /** A Redis command on each line, or the arguments of one command. */
  readonly redis?: string | readonly (string | number)[];
  /** For `sql`, if neither the image nor the port identifies the server. */
  readonly driver?: 'postgresql' | 'mysql';
  /** A connection URL. Its host is a Compose service, or with `attach` any server. */
  readonly url?: string;
  readonly tls?: TlsSetting;
  readonly user?: string;
  readonly password?: string;
  readonly database?: string | number;
}
