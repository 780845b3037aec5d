// Recognises a cluster for `ordeal init`: its groups, and the services through which clients use it.

import type { ServerFacts } from '../../../clients/ready/server-facts.ts';
import type { ServiceChoice } from '../draft/choose-services.ts';
import type { ComposeProject, ComposeService } from '../types.ts';
import { isGateway, isWitness, mayBeMember, productOf } from './cluster-parts.ts';
import { dependsOnAny, type FoundGroup, findGroups, haveSameImage } from './find-groups.ts';
import { identify } from './identify.ts';
import { READ_ONLY } from './proxy-listeners.ts';
import { isRouter, proxyPort, serverPorts } from './server-ports.ts';
import { viewOf } from './service-view.ts';

type Services = readonly ComposeService[];

export interface FoundCluster {
  /** The groups that hold data, the main one first. */
  readonly groups: readonly FoundGroup[];
  readonly clientServices: readonly string[];
  /** The bundled client for them; null if there is none. */
  readonly client: string | null;
  /** That client's port, if the gateway lists another one first, such as a statistics page. */
  readonly port?: number | undefined;
  /** Custom programs without ports beside a bundled client. They may exit, so they are not nodes. */
  readonly loadGenerators?: readonly string[];
  /** Whether the requests go to an application that uses the cluster. */
  readonly hasApplication: boolean;
}

/** Null if no data is replicated. */
export function findCluster(
  { services }: ComposeProject,
  choice: ServiceChoice,
): FoundCluster | null {
  const nodes = choice.nodes.flatMap((name) => services.get(name) ?? []);
  const groups = findGroups(nodes, [...services.values()]);
  const [main] = groups;
  if (main === undefined) return null;
  const members = groups.flatMap(withElectors);
  const outside = nodes.filter((each) => !members.includes(each));
  const applications = outside.filter((each) => mayBeMember(each) && productOf(each) === null);
  const server = main.server?.client && main.server;
  const isEntry = (each: ComposeService): boolean =>
    isGateway(each) && leadsTo(each, members, nodes) && suits(each, server);
  // Without a port, a program is more likely a load generator than a worker. That is not so if a proxy
  // may lead to it, or if it has copies that the server may coordinate.
  const isServing = (program: ComposeService): boolean =>
    server === undefined
      ? main.product !== null
      : outside.some(
          (each) => isGateway(each) && (!isEntry(each) || dependsOnAny(each, [program])),
        ) ||
        (server.services?.coordinates === true && hasCopies(program, applications));
  if (applications.some((each) => hasPort(each) || isServing(each))) {
    const chosen = applications.filter(({ name }) => choice.clientServices.includes(name));
    const entries = chosen.length > 0 ? chosen : firstWithCopies(applications);
    return { groups, clientServices: namesOf(entries), client: null, hasApplication: true };
  }
  // A single server may keep its metadata in a replicated store.
  const isUser = (each: ComposeService): boolean =>
    mayBeMember(each) &&
    productOf(each) !== main.product &&
    (!main.server || identify(each)?.server !== main.server) &&
    dependsOnAny(each, main.members);
  if (outside.some((each) => isUser(each) && choice.clientServices.includes(each.name)))
    return null;
  const isReachable = (each: ComposeService): boolean =>
    (server ? serverPorts(server, each) : each.ports).length > 0;
  const gateways = firstWithCopies(outside.filter(isEntry), isReachable);
  const direct = main.traits?.clientsUseElector
    ? withElectors(main)
    : main.members.filter((each) => !witnessesOf(main).includes(each));
  const served = gateways.length > 0 ? gateways : direct.filter(isReachable);
  const [port] = server ? gateways.map((each) => proxyPort(server, each)) : [];
  return {
    groups,
    clientServices: namesOf(served),
    client: server && served.length > 0 ? server.name : null,
    port: port === gateways[0]?.ports[0] ? undefined : port,
    loadGenerators: server ? namesOf(applications) : [],
    hasApplication: false,
  };
}

export function witnessesOf({ members, traits }: FoundGroup): Services {
  return members.filter((each) => isWitness(each) || traits?.witnesses?.includes(viewOf(each)));
}

function withElectors({ members, elector }: FoundGroup): Services {
  return [...members, ...(elector?.members ?? [])];
}

export function namesOf(services: Services): readonly string[] {
  return services.map(({ name }) => name);
}

/** False for a proxy in front of something else, such as a dashboard. */
function leadsTo(gateway: ComposeService, members: Services, nodes: Services): boolean {
  const targets = nodes.filter((each) => !isGateway(each));
  return dependsOnAny(gateway, members) || !dependsOnAny(gateway, targets);
}

/** Some drivers need the members themselves. */
function suits(gateway: ComposeService, server: ServerFacts | undefined): boolean {
  if (server !== undefined && READ_ONLY.test(gateway.name)) return false;
  if (server === undefined || proxyPort(server, gateway) !== undefined) return true;
  return identify(gateway)?.server === server && isRouter(identify(gateway));
}

function hasCopies(service: ComposeService, all: Services): boolean {
  return (
    viewOf(service).replicas > 1 || all.filter((each) => haveSameImage(each, service)).length > 1
  );
}

function hasPort({ ports }: ComposeService): boolean {
  return ports.length > 0;
}

/** The first service that has a port, and the others of its image. */
function firstWithCopies(services: Services, isReachable = hasPort): Services {
  const [first, ...others] = services.filter(isReachable);
  return first ? [first, ...others.filter((each) => haveSameImage(each, first))] : [];
}
