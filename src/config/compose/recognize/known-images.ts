// Applies the `defaults` of the servers' facts. They decide what a config leaves open, such as its
// nodes and ports, so they recognise less than `identify`, which may grow with each release.

import type { ServerFacts } from '../../../clients/ready/server-facts.ts';
import type { ServiceDefaults, ServiceKind } from '../../../clients/ready/service-facts.ts';
import { WEB_SERVERS } from '../../../registry/images.ts';
import { HTTP_PORT, servers } from '../../../registry/servers.ts';
import type { ComposeService } from '../types.ts';
import { splitImage } from './image-names.ts';
import { wordsOf, writtenView } from './service-view.ts';

export function defaultsOf(server: ServerFacts | undefined): ServiceDefaults {
  return server?.services?.defaults ?? {};
}

/** The first result that the rules of any server give. */
export function firstDefault<T>(
  apply: (defaults: ServiceDefaults) => T | undefined,
): T | undefined {
  return servers.map((server) => apply(defaultsOf(server))).find((result) => result !== undefined);
}

/** The server of a stock image, by the image's short name. */
export function stockServer(image: string | null): ServerFacts | undefined {
  return servers.find((server) => defaultsOf(server).images?.includes(image ?? ''));
}

export function hasStockImage(service: ComposeService): boolean {
  const { image } = writtenView(service);
  return stockServer(image) !== undefined || WEB_SERVERS.includes(image);
}

/** Without registry, namespace and version; null if the service is built. */
export function imageNameOf(service: ComposeService): string | null {
  return writtenView(service).image || null;
}

/** The kind that its command shows, if it is not a data node. */
export function writtenKind(service: ComposeService): ServiceKind | undefined {
  return firstDefault(({ kind }) => kind?.(writtenView(service)));
}

/** The ports of an image for which the file lists none. */
export function usualPorts(reference: string, words: readonly string[]): readonly number[] {
  const { image } = splitImage(reference);
  return (
    firstDefault(({ ports }) => ports?.({ image, words })) ??
    (WEB_SERVERS.includes(image)
      ? [HTTP_PORT]
      : Object.values(stockServer(image)?.ports ?? {}).slice(0, 1))
  );
}

function anyWord(key: 'tools' | 'servers'): RegExp {
  return new RegExp(
    `\\b(${servers.flatMap((each) => defaultsOf(each).words?.[key] ?? []).join('|')})\\b`,
  );
}

const TOOL = anyWord('tools');
const SERVER = anyWord('servers');

/** Whether its command names a database's command-line tool, and no server. */
export function mentionsTool(service: ComposeService): boolean {
  const words = wordsOf(service).join(' ');
  // A command of options only, such as `--user=mysql`, is passed to the image's server.
  return TOOL.test(words) && !SERVER.test(words) && !words.startsWith('-');
}

const TOOL_COMMAND = new RegExp(
  `(^|[;&|\\n]|\\s-\\w*c\\s|\\b(do|exec|then|until)\\s)\\s*([\\w/.-]*/)?${TOOL.source}(\\.sh)?(\\s|$)`,
);

/** The same, but not for a mere argument, such as `--db mysql://db/shop`. */
export function startsTool(service: ComposeService): boolean {
  return mentionsTool(service) && TOOL_COMMAND.test(wordsOf(service).join(' '));
}

/** The server of its stock image, if a config may use that server's driver without naming it. */
export function databaseOf(service: ComposeService): string | null {
  const server = mentionsTool(service) ? undefined : stockServer(imageNameOf(service));
  return server && defaultsOf(server).status ? server.name : null;
}

/** The server that its command or variables show, whatever its image is. */
export function declaredServer(service: ComposeService): ServerFacts | undefined {
  return mentionsTool(service)
    ? undefined
    : servers.find((each) => defaultsOf(each).runs?.(writtenView(service)));
}

/** The bundled client that reports the status of a service if its group names none. */
export function serverOf(service: ComposeService): string | null {
  if (writtenKind(service) === 'proxy') return null;
  const server = servers.find((each) => defaultsOf(each).hasStatus?.(writtenView(service)));
  return (server ?? declaredServer(service))?.name ?? databaseOf(service);
}
