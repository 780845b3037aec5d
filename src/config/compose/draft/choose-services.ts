// What `ordeal init` proposes for a Compose project: the services that get faults, and those that
// get the clients' requests. The choice is written into the config, where the user can correct it.

import { isAnyStore, isAnyTool } from '../recognize/cluster-parts.ts';
import { identify } from '../recognize/identify.ts';
import { whyNotDrafted, whyNotNode } from '../recognize/jobs.ts';
import { databaseOf, firstDefault, imageNameOf, writtenKind } from '../recognize/known-images.ts';
import { runsServer } from '../recognize/servers.ts';
import { isProxy, isStore, isTool } from '../recognize/service-kinds.ts';
import { writtenView } from '../recognize/service-view.ts';
import type { ComposeProject, ComposeService } from '../types.ts';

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

/** The choice of `init`, which uses all that `identify` knows. */
export function draftServices(project: ComposeProject): ServiceChoice {
  const choice = chooseServices(project, {
    whyNotNode: whyNotDrafted,
    isStore: isAnyStore,
    isTool: isAnyTool,
  });
  if (choice.hasApplication || choice.client !== null) return choice;
  const nodes = choice.nodes.flatMap((name) => project.services.get(name) ?? []);
  const chosen = nodes.filter(({ name }) => choice.clientServices.includes(name));
  const [first] = chosen.length > 0 ? chosen : nodes.filter(isAnyStore);
  const server = first && identify(first)?.server;
  if (server?.client === undefined) return choice;
  const own = nodes.filter((each) => identify(each)?.server === server);
  const gateways = own.filter(
    (each) => identify(each)?.kind === 'proxy' && identify(each)?.usualPort,
  );
  const served = gateways.length > 0 ? gateways : own.filter((each) => runsServer(server, each));
  return { ...choice, clientServices: served.map(({ name }) => name), client: server.name };
}

interface Recognition {
  readonly whyNotNode: typeof whyNotNode;
  readonly isStore: typeof isStore;
  readonly isTool: typeof isTool;
}

/** By default, the choice for a config that leaves it open. */
export function chooseServices(
  { services }: ComposeProject,
  rules: Recognition = { whyNotNode, isStore, isTool },
): ServiceChoice {
  const all = [...services.values()];
  const lasting = all.filter((service) => rules.whyNotNode(service, all) === null);
  const nodes = lasting.length > 0 ? lasting : all;
  const stores = nodes.filter(rules.isStore);
  const applications = nodes.filter(
    (service) => !stores.includes(service) && !rules.isTool(service),
  );
  const names = (group: readonly ComposeService[]): string[] => group.map(({ name }) => name);
  const choice = { nodes: names(nodes), hasApplication: applications.length > 0 };
  // A proxy in front of databases is not an application.
  if (applications.some((service) => !isProxy(service)) || stores.length === 0) {
    const rank = (service: ComposeService): number => entryRank(service, stores, nodes);
    return { ...choice, clientServices: names(bestGroup(applications, rank)), client: null };
  }
  const served = bestGroup(stores, (service) => storeRank(service, stores));
  const client = served[0] === undefined || isSentinel(served[0]) ? null : databaseOf(served[0]);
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
  const rank = firstDefault((defaults) => defaults.rank?.(writtenView(service)));
  if (rank === 4) return rank;
  const image = imageNameOf(service) ?? '';
  const isNeeded = stores.some(
    (other) => imageNameOf(other) !== image && !isSentinel(other) && dependsOn(other, service),
  );
  if (isNeeded || isSentinel(service)) return 1;
  return rank ?? (databaseOf(service) === null ? 2 : 3);
}

function isSentinel(service: ComposeService): boolean {
  return writtenKind(service) === 'sentinel';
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
