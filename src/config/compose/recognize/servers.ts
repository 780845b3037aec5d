// Finds the services that run a client's server, and infers how they replace a lost leader.

import type { ReadyClientMaker } from '../../../clients/ready/ready-client.ts';
import type { ServerFacts } from '../../../clients/ready/server-facts.ts';
import type { GroupTraits, ServiceView } from '../../../clients/ready/service-facts.ts';
import { isImageOf } from '../../../registry/images.ts';
import { serverNamed } from '../../../registry/servers.ts';
import type { ComposeService } from '../types.ts';
import { identify, isServerNode } from './identify.ts';
import {
  databaseOf,
  defaultsOf,
  imageNameOf,
  mentionsTool,
  serverOf,
  writtenKind,
} from './known-images.ts';
import { viewOf, writtenView } from './service-view.ts';

type Services = readonly ComposeService[];

/** Undefined for a client that `readyClient` did not create. */
export function factsOfClient(client: unknown): ServerFacts | undefined {
  const { facts, database } = (client ?? {}) as Partial<ReadyClientMaker>;
  return facts ?? serverNamed(database);
}

/** The facts of the client's own server take precedence over bundled ones of the same name. */
export function factsNamed(name: string | null, client: unknown): ServerFacts | undefined {
  const own = factsOfClient(client);
  return own?.name === name ? own : serverNamed(name);
}

/** Whether the driver may get a status from a service, even if its image is not known. */
export function mayRun(server: ServerFacts | undefined, service: ComposeService): boolean {
  if (server === undefined) return false;
  if (serverOf(service) === server.name) return true;
  const identity = identify(service, server);
  if (identity?.server === server && isServerNode(identity)) return identity.usualPort !== null;
  if (identity?.kind === 'proxy' || mayBeProxy(service)) return false;
  const { mayRun: rule, status } = defaultsOf(server);
  return rule?.(writtenView(service)) ?? (status ? serverOf(service) : identity) === null;
}

/** A proxy would report the role of the server behind it. */
function mayBeProxy(service: ComposeService): boolean {
  const names = `${service.name} ${imageNameOf(service) ?? ''}`;
  return /proxy|pool|bouncer|nginx|envoy/.test(names) || writtenKind(service) === 'proxy';
}

/** The nodes of a system that names only its client. Empty if none is recognised. */
export function defaultNodes(server: ServerFacts, all: Services): Services {
  const { status, isNode } = defaultsOf(server);
  if (status === undefined) return all.filter((each) => runsServer(server, each));
  const stock = all.filter((each) => databaseOf(each) === server.name);
  return stock.length > 0
    ? stock
    : all.filter((each) => !mentionsTool(each) && isNode?.(writtenView(each)));
}

export function runsServer(server: ServerFacts, service: ComposeService): boolean {
  const identity = identify(service, server);
  return identity?.server === server && isServerNode(identity);
}

/**
 * Whether its image or command shows this server. A port or a service's name does not, because a
 * compatible server often takes both over. A built service has no other evidence than its name.
 */
export function isOriginal(server: ServerFacts, service: ComposeService): boolean {
  if (server.services === undefined) return true;
  const { image, program, isBuilt } = viewOf(service);
  const { images, programs } = server.services;
  const identity = identify(service, server);
  if (identity?.server !== server) return false;
  const startsIt = identity.startsServer && !program.startsWith('-');
  const parts = [image, ...image.split(/[-_]/)];
  return (
    isBuilt ||
    startsIt ||
    programs?.test(program) === true ||
    parts.some((part) => isImageOf(images, part))
  );
}

/** For a config that does not state them. `all` are the services of the project. */
export function inferLeadership(
  server: ServerFacts | undefined,
  services: Services,
  all: Services,
): Pick<GroupTraits, 'automaticFailover' | 'topology'> {
  if (server === undefined) return {};
  const { failover } = defaultsOf(server);
  if (failover !== undefined) {
    // The image of a tool is no evidence of a server.
    const views = (some: Services) =>
      some.map((each) => ({ ...writtenView(each), ...(mentionsTool(each) && { image: '' }) }));
    return { automaticFailover: failover(views(services), views(all)) };
  }
  const members = services.filter((each) => runsServer(server, each));
  return (
    (isReplicated(members) && server.services?.group?.(members.map(viewOf), all.map(viewOf))) || {}
  );
}

/**
 * The same for pods, whose settings are unknown until they are deployed. It never infers a fixed
 * primary, because that would excuse a failover that did not happen.
 */
export function usualLeadership(
  server: ServerFacts | undefined,
  count: number,
): { readonly automaticFailover?: true; readonly topology?: 'leaderless' } {
  if (server === undefined || count < 2) return {};
  const members = Array.from({ length: count }, (_, index) => blankView(`n${index + 1}`));
  const { topology, automaticFailover } = server.services?.group?.(members, members) ?? {};
  if (topology !== undefined) return { topology };
  return automaticFailover || server.client?.failsOver ? { automaticFailover: true } : {};
}

function blankView(name: string): ServiceView {
  return {
    ...{
      name,
      hosts: [name],
      replicas: 1,
      isBuilt: false,
      words: [],
      ports: [],
      env: {},
      files: {},
    },
    ...{
      image: '',
      publisher: '',
      tag: '',
      program: '',
      script: '',
      healthcheck: '',
      settings: '',
    },
    variable: () => undefined,
    flag: () => undefined,
  };
}

export function isReplicated(services: Services): boolean {
  return services.reduce((sum, { replicas }) => sum + replicas, 0) >= 2;
}
