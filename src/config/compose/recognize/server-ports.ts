// The ports on which a driver reaches a service. A Compose file often lists none, or only a console.

import type { ServerFacts } from '../../../clients/ready/server-facts.ts';
import { isImageOf } from '../../../registry/images.ts';
import type { ComposeService } from '../types.ts';
import { type Identity, identify, isServerNode } from './identify.ts';
import { listsPorts } from './jobs.ts';
import { defaultsOf } from './known-images.ts';
import { listenersIn } from './proxy-listeners.ts';
import { viewOf } from './service-view.ts';

/** A script leaves a program running beside the server: by `&`, or by that program's own flag. */
const BACKGROUND = /(?<![&>])&(?![&>])|daemon|\bservice +\S+ +start|\b(pgbouncer|haproxy|socat)\b/;

/** The driver uses the server's usual port if the result has it, and otherwise the first. */
export function serverPorts(server: ServerFacts, service: ComposeService): readonly number[] {
  const identity = identify(service, server);
  if (identity?.server === server && (isServerNode(identity) || isRouter(identity)))
    return withOwnPorts(identity, service);
  const port = proxyPort(server, service);
  return port === undefined ? service.ports : [...new Set([...service.ports, port])];
}

/** A proxy that is part of the server, and that the driver addresses like any of its nodes. */
export function isRouter(identity: Identity | null): boolean {
  return (
    identity?.kind === 'proxy' &&
    identity.usualPort != null &&
    !identity.server.services?.proxyPorts
  );
}

function withOwnPorts(identity: Identity, service: ComposeService): readonly number[] {
  const { server, ports: stated, usualPort } = identity;
  const listed = service.ports;
  const [main] = Object.values(server.ports);
  if (usualPort === null || main === undefined) return listed;
  const { otherPorts = [], proxyPorts = [] } = server.services ?? {};
  const possible = listed.filter(
    (port) => !otherPorts.includes(port) && !server.peers?.includes(port),
  );
  const own = stated.length > 0 ? stated : [usualPort ?? main];
  const isOwn = (port: number): boolean => own.includes(port);
  if (defaultsOf(server).status === undefined) {
    const first = possible.find(isOwn);
    const rest = listed.filter((port) => port !== main);
    return [...new Set([...(first === undefined || isOwn(main) ? [] : [first]), ...own, ...rest])];
  }
  // Existing configs rely on the listed ports: one may belong to a pooler in the same container, or
  // come from a setting that was not found.
  const mayServeMain = isOwn(main) || !listensOnlyAsStated(identity, service, main);
  if (mayServeMain && listed.includes(main) && (listed.some(isOwn) || listsPorts(service)))
    return listed;
  const first = possible.find(
    (port) => isOwn(port) || (port !== main && (stated.length === 0 || proxyPorts.includes(port))),
  );
  const rest = listed.filter((port) => port !== main);
  return [...new Set(first === undefined ? [...own, ...rest] : [first, ...rest])];
}

/**
 * Whether the container runs only the server, on ports that its command or config file states. A
 * variable is weaker evidence, because an image may ignore it, and a config file may override it.
 */
function listensOnlyAsStated(
  { server, ports, startsServer }: Identity,
  service: ComposeService,
  usual: number,
): boolean {
  const { image, script, files, words } = viewOf(service);
  const numbers = [script, ...Object.values(files)].join('\n').split(/\D+/);
  // A later line or a script may set the usual port again, but nothing overrides the server's own flag.
  const isFinal =
    !numbers.includes(String(usual)) || ports.every((port) => words.includes(String(port)));
  return (
    startsServer &&
    isFinal &&
    server.services !== undefined &&
    isImageOf(server.services.images, image) &&
    !BACKGROUND.test(script) &&
    ports.length > 0 &&
    ports.every((port) => numbers.includes(String(port)))
  );
}

/** The port on which a proxy serves this server's protocol; undefined if none is known. */
export function proxyPort(server: ServerFacts, service: ComposeService): number | undefined {
  const { proxyPorts } = server.services ?? {};
  if (proxyPorts === undefined) return undefined;
  const identity = identify(service, server);
  const own = identity?.server === server && identity.kind === 'proxy' ? identity : undefined;
  if (own?.usualPort === null) return undefined;
  const listeners = listenersIn(Object.values(viewOf(service).files).join('\n'));
  const [main = 0] = Object.values(server.ports);
  const writable = [...service.ports, ...listeners.map(({ port }) => port)].filter(
    (port) => !listeners.some((each) => each.port === port && each.isReadOnly),
  );
  const leadsToServer = (port: number): boolean =>
    listeners.some((each) => each.port === port && each.targets.includes(main));
  const checksPrimary = (port: number): boolean =>
    listeners.some((each) => each.port === port && each.isPrimary);
  const usual =
    writable.filter(checksPrimary).find(leadsToServer) ??
    writable.find(leadsToServer) ??
    writable.find((port) => proxyPorts.includes(port)) ??
    listeners.find(({ isPrimary }) => isPrimary)?.port;
  return own?.ports[0] ?? usual ?? own?.usualPort ?? undefined;
}
