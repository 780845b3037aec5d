// Chooses the pods that become the nodes, and the container that runs the server in each.

import {
  isGateway,
  isWitness,
  mayBeMember,
  productOf,
} from '../compose/recognize/cluster-parts.ts';
import { type FoundGroup, findGroups } from '../compose/recognize/find-groups.ts';
import { identify } from '../compose/recognize/identify.ts';
import { viewOf } from '../compose/recognize/service-view.ts';
import { defaultContainer } from './objects.ts';
import type { PodContainer } from './pod-containers.ts';
import { byPodName } from './workloads.ts';

type Containers = readonly PodContainer[];

export interface ChosenNodes {
  /** One container of each pod, in the order of the nodes. */
  readonly nodes: Containers;
  readonly group: FoundGroup;
}

/** `containers` must not be empty. */
export function chooseNodes(containers: Containers): ChosenNodes {
  const main = Map.groupBy(containers, ({ pod }) => pod)
    .values()
    .flatMap((some) => best(some, serverEvidence))
    .toArray();
  const all = containers.map(({ service }) => service);
  const stores = main.map(({ service }) => service).filter((each) => productOf(each) !== null);
  const [found] = findGroups(stores, all);
  const custom = main.filter(
    ({ service, workload }) =>
      productOf(service) === null &&
      mayBeMember(service) &&
      workload.kind === 'StatefulSet' &&
      workload.pods.length > 1,
  );
  // A custom cluster may keep its metadata in etcd or ZooKeeper.
  const isMetadata = found?.server?.services?.coordinates === true && custom.length > 0;
  const group =
    found && !isMetadata ? found : workloadGroup(custom.length > 0 ? custom : main, all);
  const nodes = main.filter(({ service }) => group.members.includes(service));
  // An operator fails over a server that cannot do so by itself, such as a plain PostgreSQL.
  const isOperated =
    group.traits?.automaticFailover === false &&
    group.traits.topology === undefined &&
    !nodes.some(({ service }) => isWitness(service)) &&
    nodes.some(({ workload }) => workload.operator !== undefined);
  const traits = { ...group.traits, ...(isOperated && { automaticFailover: true }) };
  return { group: { ...group, traits }, nodes: nodes.toSorted((a, b) => byPodName(a.pod, b.pod)) };
}

/** The first item with the best evidence, as a list. Earlier evidence outweighs all later evidence. */
function best<T>(items: readonly T[], evidence: (item: T) => readonly unknown[]): readonly T[] {
  const score = (item: T): number =>
    evidence(item).reduce<number>((sum, each) => 2 * sum + Number(Boolean(each)), 0);
  return items.toSorted((a, b) => score(b) - score(a)).slice(0, 1);
}

/** Sidecars often have the server's image, but not its port. */
function serverEvidence({ service, pod, spec }: PodContainer): readonly unknown[] {
  const identity = identify(service);
  const isData = identity?.kind === 'data';
  const ports = [...(identity?.ports ?? []), ...Object.values(identity?.server.ports ?? {})];
  const listens = isData && ports.some((port) => service.ports.includes(port));
  return [
    listens,
    isData && identity.startsServer,
    mayBeMember(service),
    spec.name === defaultContainer(pod),
  ];
}

/** For a custom program or a single server: the workload that most likely holds the data. */
function workloadGroup(candidates: Containers, all: FoundGroup['members']): FoundGroup {
  const [chosen] = best(
    candidates.toSorted((a, b) => b.workload.pods.length - a.workload.pods.length),
    ({ service, workload }) => [
      mayBeMember(service),
      productOf(service) !== null,
      workload.kind === 'StatefulSet',
      isGateway(service),
    ],
  );
  const members = candidates
    .filter(({ workload }) => workload === chosen?.workload)
    .map(({ service }) => service);
  const identity = chosen && identify(chosen.service);
  const server = identity?.kind === 'data' ? identity.server : undefined;
  const traits = server?.services?.group?.(members.map(viewOf), all.map(viewOf));
  return { product: server?.name ?? null, members, server, traits };
}
