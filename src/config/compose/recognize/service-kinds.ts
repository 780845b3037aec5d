// Classifies services as stores, operations tools and proxies, from the Compose file alone.

import {
  CUSTOM_STORE,
  PROXY_IMAGE,
  PUBLISHED_STORE,
  PUBLISHED_TOOL,
  STORE_IMAGE,
  TOOL_IMAGE,
  WEB_PORTS,
} from '../../../registry/images.ts';
import type { ComposeService } from '../types.ts';
import { declaredServer, imageNameOf, stockServer } from './known-images.ts';

export function isStore(service: ComposeService): boolean {
  // `shop-postgres` is a store, but `spring-mongo` on port 8080 only uses one.
  const isCustom =
    CUSTOM_STORE.test(imageNameOf(service) ?? '') && !WEB_PORTS.includes(service.ports[0] ?? 0);
  const isKnown = matches(service, STORE_IMAGE, PUBLISHED_STORE) || isCustom || isVariant(service);
  return (isKnown || declaredServer(service) !== undefined) && !isTool(service);
}

/** An image such as `postgres-wal2json` that listens on the port of its store. */
function isVariant(service: ComposeService): boolean {
  const [product = ''] = (imageNameOf(service) ?? '').split(/[-_]/);
  const ports = Object.values(stockServer(product)?.ports ?? {}).slice(0, 1);
  return STORE_IMAGE.test(product) && ports.some((port) => service.ports.includes(port));
}

export function isTool(service: ComposeService): boolean {
  return matches(service, TOOL_IMAGE, PUBLISHED_TOOL);
}

export function isProxy(service: ComposeService): boolean {
  return PROXY_IMAGE.test(imageNameOf(service) ?? '') || /nginx|proxy/.test(service.name);
}

/** A service that is built has only its own name to go by. */
function matches(service: ComposeService, name: RegExp, published: RegExp): boolean {
  const [source] = service.process.sources;
  if (source?.kind === 'image' && published.test(source.name)) return true;
  return name.test(imageNameOf(service) ?? service.name);
}
