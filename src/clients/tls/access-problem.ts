// Recognises the certificate and login errors of drivers, which waiting does not fix. The
// servers' wordings here also serve database steps. Any others are in a driver's `accessProblem`.

import { messageOf } from '../../base/errors.ts';

/** The reason why a server refuses a client. A missing right has the kind `login`. */
export interface AccessProblem {
  /** A server that is still starting may refuse a `login` that it accepts later. */
  readonly kind: 'tls' | 'login';
  readonly message: string;
  readonly hint: string;
}

export const SERVER_WITHOUT_TLS: AccessProblem = {
  kind: 'tls',
  message: 'the client uses TLS, but the server does not',
  hint: "remove the client's tls setting, or use the server's TLS port",
};

export const CLIENT_WITHOUT_TLS: AccessProblem = {
  kind: 'tls',
  message: 'the server requires TLS, but the client does not use it',
  hint: "add tls to the client's settings (docs/reference/tls.md)",
};

/** Each pattern is matched against `CODE message`, because some drivers keep only one of the two. */
const PROBLEMS: readonly (readonly [RegExp, AccessProblem])[] = [
  [
    /alert (bad certificate|certificate \w+|unknown ca|unsupported certificate|handshake failure|decrypt error)|requires a valid client certificate|certificate authentication failed/,
    {
      kind: 'tls',
      message: 'the server requires a client certificate that it trusts',
      hint: 'set tls.cert and tls.key to a current certificate from a CA that the server trusts',
    },
  ],
  [
    /CERT_HAS_EXPIRED|CERT_NOT_YET_VALID|certificate (has expired|is not yet valid)/,
    {
      kind: 'tls',
      message: "the server's certificate is outside its validity period",
      hint: "renew the certificate or its CA, and check this machine's clock",
    },
  ],
  [
    /ERR_TLS_CERT_ALTNAME_INVALID|does not match certificate's|expected a certificate for/,
    {
      kind: 'tls',
      message: "the server's certificate is for another host",
      hint: 'set tls.serverName to a name in the certificate',
    },
  ],
  [
    /^(INVALID_CA|INVALID_PURPOSE|CERT_[A-Z_]+) |self.signed certificate|unable to (verify the first|get (local )?issuer) certificate|certificate signature failure/,
    {
      kind: 'tls',
      message: "the server's certificate is not signed by a trusted CA",
      hint: "set tls.ca to the CA that signed the server's certificate",
    },
  ],
  [
    /wrong version number|packet length too long|does not support (SSL|secure) connection/,
    SERVER_WITHOUT_TLS,
  ],
  [
    /SSL required|ER_SECURE_TRANSPORT_REQUIRED|PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED|HTTP request (was sent )?to (an )?HTTPS/,
    CLIENT_WITHOUT_TLS,
  ],
  [
    /^ERR_INVALID_PROTOCOL Protocol "https:"/,
    { ...CLIENT_WITHOUT_TLS, message: "the system's http.tls does not apply to this client" },
  ],
  [
    /^28000 .*(no encryption|SSL off)/,
    {
      kind: 'login',
      message: 'the server refused a login without TLS',
      hint: "add tls to the client's settings (docs/reference/tls.md), or correct its user and database",
    },
  ],
  [
    /^(28\w{3}|3D000|ER_(DB)?ACCESS_DENIED_ERROR) |^\S* (SASL:|WRONGPASS|NOAUTH|ERR invalid password)|[Aa]uthentication failed/,
    {
      kind: 'login',
      message: 'the server refused the login',
      hint: "set the client's user, password and database (docs/reference/clients.md)",
    },
  ],
];

/** Drivers wrap an error at most a few times, and causes may form a cycle. */
const DEPTH_MAX = 5;

/** Null for any other error. The message ends with the driver's own. */
export function accessProblemOf(error: unknown, depth = 0): AccessProblem | null {
  if (!(error instanceof Error) || depth > DEPTH_MAX) return null;
  const text = `${Object(error).code ?? ''} ${error.message}`;
  const [, problem] = PROBLEMS.find(([pattern]) => pattern.test(text)) ?? [];
  if (problem !== undefined) {
    const [, detail = messageOf(error)] = /SSL routines:\w*:([^:]+)/.exec(text) ?? [];
    return { ...problem, message: `${problem.message}: ${detail}` };
  }
  const causes: readonly unknown[] = error instanceof AggregateError ? error.errors : [error.cause];
  return causes.map((cause) => accessProblemOf(cause, depth + 1)).find(Boolean) ?? null;
}
