// What `ordeal init` proposes for a Compose project: the services that get faults, and those that
// get the clients' requests. The choice is written into the config, where the user can correct it.

import { whyNotNode } from './jobs.ts';
import {
  clientOfService,
  databaseOf,
  imageNameOf,
  isSentinel,
  runsPatroni,
  wordsOf,
} from './known-images.ts';
import { isProxy, isStore, isTool } from './service-kinds.ts';
import type { ComposeProject, ComposeService } from './types.ts';

export interface ServiceChoice {
  /** Every long-running service. */
  readonly nodes: readonly string[];
  /** Empty if no service is known to take requests. */
  readonly clientServices: readonly string[];
  /** The ready client for them; null if there is none. */
  readonly client: string | null;
  /** Whether the stack has an application besides databases, brokers and tools. */
  readonly hasApplication: boolean;
}

export function chooseServices({ services }: ComposeProject): ServiceChoice {
  const all = [...services.values()];
  const lasting = all.filter((service) => whyNotNode(service, all) === null);
  const nodes = lasting.length > 0 ? lasting : all;
  const stores = nodes.filter(isStore);
  const applications = nodes.filter((service) => !stores.includes(service) && !isTool(service));
  const names = (group: readonly ComposeService[]): string[] => group.map(({ name }) => name);
  const choice = { nodes: names(nodes), hasApplication: applications.length > 0 };
  // A proxy in front of databases is not an application.
  if (applications.some((service) => !isProxy(service)) || stores.length === 0) {
    const rank = (service: ComposeService): number => entryRank(service, stores, nodes);
    return { ...choice, clientServices: names(bestGroup(applications, rank)), client: null };
  }
  const served = bestGroup(stores, (service) => storeRank(service, stores));
  const client = served[0] === undefined ? null : clientOfService(served[0]);
  // A ready client finds the primary among all services of its database, sentinels included.
  const asked = client === null ? served : nodes.filter((each) => databaseOf(each) === client);
  return { ...choice, hasApplication: false, clientServices: names(asked), client };
}

/** The service that uses a database has the API that matters; a front end only calls it. */
function entryRank(
  service: ComposeService,
  stores: readonly ComposeService[],
  nodes: readonly ComposeService[],
): number {
  if (stores.some((store) => dependsOn(service, store))) return 4;
  if (isProxy(service)) return 3;
  // What others depend on may be a database that is not known here.
  return nodes.some((other) => dependsOn(other, service)) ? 1 : 2;
}

/** A store that another kind of store needs, as Kafka needs ZooKeeper, is not what clients use. */
function storeRank(service: ComposeService, stores: readonly ComposeService[]): number {
  if (runsPatroni(service)) return 4;
  const image = imageNameOf(service) ?? '';
  const isNeeded = stores.some(
    (other) =>
      imageNameOf(other) !== image && !isSentinel(wordsOf(other)) && dependsOn(other, service),
  );
  if (isNeeded || image.includes('zookeeper') || isSentinel(wordsOf(service))) return 1;
  // A sharded MongoDB is used through its routers.
  const isRouter = [service.name, ...wordsOf(service)].some((word) =>
    /mongos\b|^router/.test(word),
  );
  return isRouter || clientOfService(service) !== null ? 3 : 2;
}

function dependsOn({ after }: ComposeService, { name }: ComposeService): boolean {
  return after.some(({ service }) => service === name);
}

/** The first service of the highest rank that has a port, with those that are copies of it. */
function bestGroup(
  services: readonly ComposeService[],
  rank: (service: ComposeService) => number,
): readonly ComposeService[] {
  const listening = services.filter(({ ports }) => ports.length > 0);
  const [best] = listening.toSorted((a, b) => rank(b) - rank(a));
  if (best === undefined) return [];
  const sourcesOf = ({ process }: ComposeService): string => JSON.stringify(process.sources);
  return listening.filter(
    (each) => rank(each) === rank(best) && sourcesOf(each) === sourcesOf(best),
  );
}
