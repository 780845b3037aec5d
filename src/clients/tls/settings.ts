// The `tls` setting of a client, and the options that a driver receives for it.

import type { JsonObject } from '../../base/json.ts';
import { text } from '../../schema/text.ts';

/** `true` checks the server's certificate against the CAs that Node.js trusts. */
export type TlsSetting = boolean | TlsFields;

/** `ca`, `cert` and `key` are files relative to the config, or PEM text. */
export type TlsFields = {
  /** The CA certificates to trust, instead of those of Node.js. */
  readonly ca?: string;
  /** The client's certificate. */
  readonly cert?: string;
  /** The private key of `cert`. */
  readonly key?: string;
  /** The passphrase of an encrypted `key`. */
  readonly passphrase?: string;
  /** The name that a server's certificate must have. `{node}` is the node's name. */
  readonly serverName?: string;
  /** `false` accepts any server certificate, and adds a warning to the run. */
  readonly verify?: boolean;
};

/** The options of `tls.connect` for one node. Most drivers accept them as `tls` or `ssl`. */
export interface TlsOptions {
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly passphrase?: string;
  /** The parsed form of the fields above. */
  readonly secureContext: { readonly context: unknown };
  /** Absent if the node has only an IP address. */
  readonly servername?: string;
  /** Always set, so that NODE_TLS_REJECT_UNAUTHORIZED has no effect. */
  readonly rejectUnauthorized: boolean;
  /** Checks the node's own name, and ignores `host`, which may be a tunnel. */
  readonly checkServerIdentity: (host: string, certificate: object) => Error | undefined;
}

export const tlsSchema: JsonObject = {
  type: ['boolean', 'object'],
  description: 'connects with TLS; true trusts the CAs of Node.js',
  additionalProperties: false,
  properties: {
    ca: text('the CA certificates to trust: a file relative to the config, or PEM text'),
    cert: text("the client's certificate: a file or PEM text"),
    key: text('the private key of cert: a file or PEM text'),
    passphrase: text('the passphrase of an encrypted key'),
    serverName: text("the name in a server's certificate; default: the node's host"),
    verify: { type: 'boolean', description: 'false accepts any certificate, with a warning' },
  },
};
