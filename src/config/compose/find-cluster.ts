// Recognises a cluster for `ordeal init`: its groups, and the services through which clients use it.

import type { ServiceChoice } from './choose-services.ts';
import { clientOfMember, isGateway, isWitness, mayBeMember, productOf } from './cluster-parts.ts';
import { dependsOnAny, type FoundGroup, findGroups, haveSameImage } from './find-groups.ts';
import type { ComposeProject, ComposeService } from './types.ts';

type Services = readonly ComposeService[];

export interface FoundCluster {
  /** The groups that hold data, the main one first. */
  readonly groups: readonly FoundGroup[];
  readonly clientServices: readonly string[];
  /** The bundled client for them; null if there is none. */
  readonly client: string | null;
  /** That client's port, if the gateway lists another one first, such as a statistics page. */
  readonly port?: number | undefined;
  /** Whether the requests go to an application that uses the cluster. */
  readonly hasApplication: boolean;
}

/** The usual ports of PostgreSQL, Patroni's HAProxy, PgBouncer and Pgpool-II. */
const POSTGRESQL_PORTS = [5432, 5000, 6432, 9999];

/** Null if no data is replicated. */
export function findCluster(
  { services }: ComposeProject,
  choice: ServiceChoice,
): FoundCluster | null {
  const nodes = choice.nodes.flatMap((name) => services.get(name) ?? []);
  const groups = findGroups(nodes);
  const [main] = groups;
  if (main === undefined) return null;
  const members = groups.flatMap(withElectors);
  const outside = nodes.filter((each) => !members.includes(each));
  const applications = outside.filter((each) => mayBeMember(each) && productOf(each) === null);
  // Beside a custom store, a program without ports is more likely a load generator than a worker.
  if (applications.some((each) => main.product !== null || hasPort(each))) {
    const chosen = applications.filter(({ name }) => choice.clientServices.includes(name));
    const entries = chosen.length > 0 ? chosen : firstWithCopies(applications);
    return { groups, clientServices: namesOf(entries), client: null, hasApplication: true };
  }
  // A single server may keep its metadata in a replicated store.
  const isUser = (each: ComposeService): boolean =>
    mayBeMember(each) && productOf(each) !== main.product && dependsOnAny(each, main.members);
  if (outside.some((each) => isUser(each) && choice.clientServices.includes(each.name)))
    return null;
  const [client = null] = main.members.map(clientOfMember);
  const gateways = firstWithCopies(
    outside.filter(
      (each) => isGateway(each) && leadsTo(each, members, nodes) && suits(each, client),
    ),
  );
  // The Redis client requests the primary's address from the Sentinels.
  const direct =
    client === 'redis' ? withElectors(main) : main.members.filter((each) => !isWitness(each));
  const served = gateways.length > 0 ? gateways : direct.filter(hasPort);
  const [port] = client === null ? [] : gateways.map(sqlPortOf);
  return {
    groups,
    clientServices: namesOf(served),
    client: served.length > 0 ? client : null,
    port: port === gateways[0]?.ports[0] ? undefined : port,
    hasApplication: false,
  };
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

/** The etcd and Redis clients need the members themselves. */
function suits(gateway: ComposeService, client: string | null): boolean {
  return client === null || (client === 'postgresql' && sqlPortOf(gateway) !== undefined);
}

function sqlPortOf({ ports }: ComposeService): number | undefined {
  return ports.find((port) => POSTGRESQL_PORTS.includes(port));
}

function hasPort({ ports }: ComposeService): boolean {
  return ports.length > 0;
}

/** The first service that has a port, and the others of its image. */
function firstWithCopies(services: Services): Services {
  const [first, ...others] = services.filter(hasPort);
  return first ? [first, ...others.filter((each) => haveSameImage(each, first))] : [];
}
