// Creates a temporary self-signed certificate. Node.js can read X.509, but cannot write it.

import { generateKeyPairSync, sign, X509Certificate } from 'node:crypto';

const TAG = {
  integer: 0x02,
  bits: 0x03,
  oid: 0x06,
  text: 0x0c,
  utcTime: 0x17,
  time: 0x18,
  sequence: 0x30,
  set: 0x31,
  version: 0xa0,
} as const;
const OID = { commonName: '550403', ecdsaWithSha256: '2a8648ce3d040302' } as const;
const X509_V3 = 2;

/** Returns PEM text. The certificate never expires, because a fault may move a client's clock. */
export function createSelfSigned(commonName: string): Readonly<Record<'key' | 'cert', string>> {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const oid = (hex: string): Buffer => der(TAG.oid, Buffer.from(hex, 'hex'));
  const algorithm = sequence(oid(OID.ecdsaWithSha256));
  const name = sequence(
    der(TAG.set, sequence(oid(OID.commonName), der(TAG.text, Buffer.from(commonName)))),
  );
  const validity = sequence(
    der(TAG.utcTime, Buffer.from('700101000000Z')),
    der(TAG.time, Buffer.from('99991231235959Z')),
  );
  const version = der(TAG.version, der(TAG.integer, Buffer.of(X509_V3)));
  const serial = der(TAG.integer, Buffer.of(1));
  const keyInfo = publicKey.export({ type: 'spki', format: 'der' });
  const body = sequence(version, serial, algorithm, name, validity, name, keyInfo);
  const signature = der(TAG.bits, Buffer.of(0), sign('sha256', body, privateKey));
  return {
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
    cert: new X509Certificate(sequence(body, algorithm, signature)).toString(),
  };
}

function sequence(...parts: readonly Buffer[]): Buffer {
  return der(TAG.sequence, ...parts);
}

/** Encodes a value of less than 64 KiB. */
function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  const long = length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.of(tag, ...(length < 0x80 ? [length] : long)), content]);
}
