// A system's `http` setting: the TLS and the login of its HTTP ports. Links carry it under a symbol.

import type { Links } from '../../config/definition.ts';
import type { NodeId } from '../../node/types.ts';
import type { TlsSetting } from '../tls/settings.ts';

/** The same in every copy of this module. */
export const HTTP_ACCESS: unique symbol = Symbol.for('ordeal.http-access') as never;

/** One entry, with its variables filled in. */
export interface PortAccess {
  readonly tls: TlsSetting | undefined;
  /** With names in lower case. Values from Secrets are those of the cluster of `links`. */
  headers(links: Links): Readonly<Record<string, string>>;
}

export interface HttpAccess {
  find(node: NodeId, port: string): PortAccess | undefined;
}

export interface HttpLinks extends Links {
  readonly [HTTP_ACCESS]?: HttpAccess;
}

/** The fields that `links` need in addition. */
export function httpLinksOf(
  links: Links,
  access: HttpAccess | undefined,
): Pick<HttpLinks, 'url' | typeof HTTP_ACCESS> {
  if (access === undefined) return { url: links.url };
  return {
    [HTTP_ACCESS]: access,
    url(port, node = links.home) {
      const url = links.url(port, node);
      return access.find(node, port)?.tls ? url.replace(/^http:/, 'https:') : url;
    },
  };
}
