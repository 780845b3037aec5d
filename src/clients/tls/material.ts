// Reads and validates the certificates and the key of a `tls` setting.

import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { resolve } from 'node:path';
import { createSecureContext } from 'node:tls';
import { epochMsOf, hostWallMs, timestampOf } from '../../base/clock.ts';
import { HookError, messageOf } from '../../base/errors.ts';
import { LIMITS } from '../../base/input/limits.ts';
import { readText } from '../../base/input/read-file.ts';
import type { TlsFields, TlsOptions } from './settings.ts';

export type TlsMaterial = Pick<TlsOptions, 'ca' | 'cert' | 'key' | 'passphrase' | 'secureContext'>;
type PemField = 'ca' | 'cert' | 'key';

/** The message never contains a key or a passphrase. */
export class TlsSettingError extends HookError {
  readonly field: keyof TlsFields;

  constructor(field: keyof TlsFields, message: string, hint: string) {
    super({ message: `tls.${field}: ${message}`, hint });
    this.field = field;
  }
}

const PEM_HINT = 'give a PEM file relative to the config, or PEM text';
/** A line of PEM has 64 characters of base64, which few paths have in a row. */
const KEY_LIKE = /[\w+/=]{64}|\n/;

export function loadTls(fields: TlsFields, folder: string): TlsMaterial {
  const [ca, cert, key] = (['ca', 'cert', 'key'] as const).map((field) =>
    fields[field] === undefined ? undefined : pemOf(field, fields[field], folder),
  );
  const { passphrase } = fields;
  if (ca !== undefined) certificateIn('ca', ca);
  if (cert !== undefined && key !== undefined) checkClientCertificate(cert, key, passphrase);
  else if (cert !== undefined || key !== undefined) {
    const [given, missing] =
      key === undefined ? (['cert', 'key'] as const) : (['key', 'cert'] as const);
    throw new TlsSettingError(
      given,
      `tls.${missing} is missing`,
      'a client certificate needs both',
    );
  }
  const texts = {
    ...(ca && { ca }),
    ...(cert && key && { cert, key }),
    ...(passphrase && { passphrase }),
  };
  try {
    return { ...texts, secureContext: createSecureContext(texts) };
  } catch (error) {
    throw new TlsSettingError(cert ? 'cert' : 'ca', messageOf(error), 'replace this certificate');
  }
}

function pemOf(field: PemField, value: string, folder: string): string {
  // CI systems often store the line breaks of a variable as `\n`.
  if (value.includes('-----BEGIN ')) return value.replaceAll('\\n', '\n');
  if (value === '') throw new TlsSettingError(field, 'the value is empty', PEM_HINT);
  try {
    return readText(resolve(folder, value), LIMITS.settings);
  } catch (error) {
    const cause = KEY_LIKE.test(value)
      ? 'the value is neither a readable file nor PEM text'
      : messageOf(error);
    throw new TlsSettingError(field, cause, PEM_HINT);
  }
}

function certificateIn(field: PemField, pem: string): X509Certificate {
  try {
    return new X509Certificate(pem);
  } catch {
    throw new TlsSettingError(field, 'expected a certificate in PEM format', PEM_HINT);
  }
}

/** A server reports these problems only as a failed handshake. */
function checkClientCertificate(cert: string, key: string, passphrase: string | undefined): void {
  const certificate = certificateIn('cert', cert);
  const endMs = epochMsOf(certificate.validTo);
  if (endMs < hostWallMs()) {
    const message = `the client certificate expired at ${timestampOf(endMs)}`;
    throw new TlsSettingError('cert', message, 'renew the certificate');
  }
  if (!certificate.checkPrivateKey(privateKeyIn(key, passphrase)))
    throw new TlsSettingError(
      'key',
      'the key does not match tls.cert',
      "give that certificate's key",
    );
}

function privateKeyIn(key: string, passphrase = ''): KeyObject {
  try {
    return createPrivateKey({ key, passphrase });
  } catch {
    if (!key.includes('ENCRYPTED'))
      throw new TlsSettingError('key', 'expected a private key in PEM format', PEM_HINT);
    throw passphrase === ''
      ? new TlsSettingError('key', 'the key is encrypted', 'set tls.passphrase')
      : new TlsSettingError('passphrase', 'it does not decrypt tls.key', 'correct the passphrase');
  }
}
