// The TLS settings for an engine, from the files that the `docker` command reads.

import { X509Certificate } from 'node:crypto';
import { existsSync } from 'node:fs';
import { isIP } from 'node:net';
import { join } from 'node:path';
import type { ConnectionOptions } from 'node:tls';
import { epochMsOf, hostWallMs, timestampOf } from '../../../base/clock.ts';
import { messageOf } from '../../../base/errors.ts';
import { LIMITS } from '../../../base/input/limits.ts';
import { readBytes } from '../../../base/input/read-file.ts';
import type { TcpAddress } from './engine-address.ts';

/** Null without TLS. Each file is optional; without `ca.pem`, the usual authorities are trusted. */
export function tlsOptions({ host, certificates, verifies }: TcpAddress): ConnectionOptions | null {
  if (certificates === null) return null;
  const [ca, cert, key] = ['ca', 'cert', 'key'].map((name) => {
    const path = join(certificates, `${name}.pem`);
    return existsSync(path) ? readBytes(path, LIMITS.settings) : undefined;
  });
  return { ca, cert, key, rejectUnauthorized: verifies, ...(!isIP(host) && { servername: host }) };
}

/** Finds a likely cause of a failed handshake. An engine that rejects a client may just hang up. */
export function certificateProblem(folder: string): string | null {
  for (const name of ['cert.pem', 'ca.pem']) {
    const path = join(folder, name);
    if (!existsSync(path)) return `the certificate ${path} does not exist`;
    try {
      const endMs = epochMsOf(new X509Certificate(readBytes(path, LIMITS.settings)).validTo);
      if (endMs < hostWallMs()) return `the certificate ${path} expired at ${timestampOf(endMs)}`;
    } catch (error) {
      return `the certificate ${path} cannot be read: ${messageOf(error)}`;
    }
  }
  return null;
}
