// A certificate authority for tests. It encodes X.509 itself, so tests need no `openssl` command.

import {
  generateKeyPairSync,
  type KeyObject,
  randomBytes,
  sign,
  X509Certificate,
} from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { isIPv4 } from 'node:net';
import { join } from 'node:path';

/** PEM texts. */
export interface Identity {
  readonly cert: string;
  readonly key: string;
}

export interface IssueOptions {
  /** Host names and IPv4 addresses. Default: `localhost` and `127.0.0.1`. */
  readonly hosts?: readonly string[];
  /** Default: none, as etcd's HTTP gateway requires of a client. */
  readonly commonName?: string;
  readonly isExpired?: boolean;
  /** Encrypts the key. */
  readonly passphrase?: string;
}

export interface Authority {
  /** The CA's certificate as PEM text. */
  readonly ca: string;
  /** A certificate that both servers and clients can use. */
  issue(options?: IssueOptions): Identity;
}

export function createAuthority(name = 'Test CA'): Authority {
  const own = keyPair();
  const certify = (
    subject: Buffer,
    key: KeyObject,
    extension: Buffer,
    isExpired = false,
  ): string => {
    const body = sequence(
      der(0xa0, der(0x02, [2])),
      der(0x02, [1], randomBytes(8)),
      ECDSA_WITH_SHA256,
      nameOf(name),
      sequence(
        der(0x17, '200101000000Z'),
        der(0x17, isExpired ? '210101000000Z' : '491231000000Z'),
      ),
      subject,
      key.export({ type: 'spki', format: 'der' }),
      der(0xa3, sequence(extension)),
    );
    const signature = der(0x03, [0], sign('sha256', body, own.privateKey));
    return new X509Certificate(sequence(body, ECDSA_WITH_SHA256, signature)).toString();
  };
  const isAuthority = sequence(BASIC_CONSTRAINTS, TRUE, der(0x04, sequence(TRUE)));
  return {
    ca: certify(nameOf(name), own.publicKey, isAuthority),
    issue({ hosts = ['localhost', '127.0.0.1'], commonName, isExpired, passphrase } = {}) {
      const { publicKey, privateKey } = keyPair();
      const names = hosts.map((host) =>
        isIPv4(host) ? der(0x87, host.split('.').map(Number)) : der(0x82, host),
      );
      const extension = sequence(ALTERNATIVE_NAMES, der(0x04, sequence(...names)));
      const encryption = passphrase && { cipher: 'aes-256-cbc', passphrase };
      return {
        cert: certify(nameOf(commonName), publicKey, extension, isExpired),
        key: String(privateKey.export({ type: 'pkcs8', format: 'pem', ...encryption })),
      };
    },
  };
}

/** Writes `NAME.crt` and `NAME.key`, and returns their paths. */
export function writeIdentity(folder: string, name: string, { cert, key }: Identity): Identity {
  const paths = { cert: join(folder, `${name}.crt`), key: join(folder, `${name}.key`) };
  writeFileSync(paths.cert, cert);
  writeFileSync(paths.key, key);
  return paths;
}

function keyPair(): { readonly publicKey: KeyObject; readonly privateKey: KeyObject } {
  return generateKeyPairSync('ec', { namedCurve: 'P-256' });
}

function nameOf(commonName: string | undefined): Buffer {
  const part = (type: Buffer, text: string): Buffer => der(0x31, sequence(type, der(0x0c, text)));
  return sequence(
    part(ORGANIZATION, 'Tests'),
    ...(commonName ? [part(COMMON_NAME, commonName)] : []),
  );
}

function der(tag: number, ...parts: readonly (Buffer | string | readonly number[])[]): Buffer {
  const content = Buffer.concat(parts.map((part) => Buffer.from(part)));
  const { length } = content;
  const long = length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.from([tag, ...(length < 0x80 ? [length] : long), ...content]);
}

const sequence = (...parts: readonly Buffer[]): Buffer => der(0x30, ...parts);
const objectId = (hex: string): Buffer => der(0x06, Buffer.from(hex, 'hex'));

const TRUE = der(0x01, [0xff]);
const ECDSA_WITH_SHA256 = sequence(objectId('2a8648ce3d040302'));
const COMMON_NAME = objectId('550403');
const ORGANIZATION = objectId('55040a');
const ALTERNATIVE_NAMES = objectId('551d11');
const BASIC_CONSTRAINTS = objectId('551d13');
