// Applies a `tls` setting to the links of a client or a hook.

import { isIP } from 'node:net';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';
import type { Links, SecretLinks } from '../../config/definition.ts';
import type { NodeId } from '../../node/types.ts';
import { type TlsContext, tlsContextOf } from './context.ts';
import { loadTls, type TlsMaterial } from './material.ts';
import type { TlsFields, TlsOptions, TlsSetting } from './settings.ts';

/** By run, and then by setting. Each run reads the files again, because certificates are renewed. */
const materials = new WeakMap<object, Map<string, TlsMaterial>>();

/**
 * Returns links whose `tls(node)` gives the options for a TLS connection, and whose `url` starts
 * with `https:`. The key and its passphrase become secrets of the run. Without a setting, or with
 * `false`, it returns `links` unchanged.
 */
export function withTls<L extends Links & Partial<SecretLinks>>(
  links: L,
  setting: TlsSetting | undefined,
): L {
  if (!setting) return links;
  const fields = setting === true ? {} : setting;
  const context = tlsContextOf(links);
  const material = materialOf(fields, context);
  for (const secret of [material.key, material.passphrase]) if (secret) links.conceal?.(secret);
  const rejectUnauthorized = fields.verify !== false;
  if (!rejectUnauthorized) context.warnUnverified('tls.verify is false');
  const tls = (node: NodeId = links.home): TlsOptions => {
    const { serverName } = fields;
    const names = serverName ? [serverName.replaceAll('{node}', node)] : context.namesOf(node);
    const servername = names.find((name) => isIP(name) === 0);
    return {
      ...material,
      ...(servername && { servername }),
      rejectUnauthorized,
      checkServerIdentity: (_host, certificate) => mismatchOf(names, certificate),
    };
  };
  const url: Links['url'] = (port, node) => links.url(port, node).replace(/^http:/, 'https:');
  return { ...links, tls, url };
}

function materialOf(fields: TlsFields, { run, folder }: TlsContext): TlsMaterial {
  const known = materials.get(run) ?? new Map<string, TlsMaterial>();
  const id = JSON.stringify(fields);
  const material = known.get(id) ?? loadTls(fields, folder);
  materials.set(run, known.set(id, material));
  return material;
}

function mismatchOf(names: readonly string[], certificate: object): Error | undefined {
  const peer = certificate as PeerCertificate;
  if (names.some((name) => checkServerIdentity(name, peer) === undefined)) return undefined;
  const actual = peer.subjectaltname ?? `CN=${peer.subject?.CN}`;
  const message = `expected a certificate for ${names.join(' or ')}, got one for ${actual}`;
  return Object.assign(new Error(message), { code: 'ERR_TLS_CERT_ALTNAME_INVALID' });
}
