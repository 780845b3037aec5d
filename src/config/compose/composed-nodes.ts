// A Compose file as the nodes of a system: which of its services are nodes, what each of them runs,
// and what runs beside them.

import { isDeepStrictEqual } from 'node:util';
import { assert, InputError, UsageError } from '../../base/errors.ts';
import { hintFor } from '../../base/suggest.ts';
import { count } from '../../base/text.ts';
import { settled } from '../../clients/options.ts';
import type { NodeId } from '../../node/types.ts';
import { portName, serverNamed } from '../../registry/servers.ts';
import type {
  Dependency,
  RestartPolicy,
  ServerImplementation,
  ServerNode,
} from '../../runtime/implementation.ts';
import { problemsOf } from '../changes/check-changes.ts';
import { withJoiningEnv } from '../changes/membership.ts';
import type { ComposeDefinition, SystemDefinition } from '../definition.ts';
import {
  CLUSTER,
  HAS_CLIENT_STATUS,
  MEMBER_STATUS,
  type ReadDefinition,
} from '../groups/declared.ts';
import type { OwnNodes } from '../own.ts';
import { type FoundFile, placeOfField } from '../place-in.ts';
import { checkSpares, checkVersion } from './changing-services.ts';
import { isDataDirectory, unmounted } from './data-directories.ts';
import { publishedByReplica } from './host-gateway.ts';
import { observedDirectories } from './observed-directories.ts';
import { projectOf } from './open-project.ts';
import { type Lifetime, lifetimeOf, longRunning } from './recognize/jobs.ts';
import { hasStockImage, imageNameOf, stockServer } from './recognize/known-images.ts';
import { isSameKind } from './recognize/same-kind.ts';
import { serverPorts } from './recognize/server-ports.ts';
import { factsOfClient, isOriginal } from './recognize/servers.ts';
import { instancesOf } from './recognize/service-names.ts';
import { viewOf } from './recognize/service-view.ts';
import { unlistedServices } from './recognize/unlisted-services.ts';
import { isOptional } from './service/dependencies.ts';
import { disablesRestart } from './service/restart-policy.ts';
import type { ComposeProject, ComposeService } from './types.ts';

/** `file` is where the definition stands. Throws an `InputError` that names the line. */
export function composedNodes(
  file: FoundFile,
  { compose, services: wanted, clientServices, peers = [], without }: ComposeDefinition,
  definition: ReadDefinition,
): OwnNodes {
  const { spares = [] } = definition.membership ?? {};
  const [first, ...later] = definition.versions ?? [];
  const open = (files = compose): ComposeProject => projectOf(file, files, without, spares);
  const project = open(first?.compose);
  const upgrades = new Map(later.map((version) => [version.name, open(version.compose)]));
  const { services, subnets, absentHosts } = project;
  const serviceNamed = (name: string): ComposeService => {
    const service = services.get(name);
    if (service !== undefined) return service;
    const message = `${placeOfField(file.path, file.text, name)}: unknown service ${name}`;
    throw new InputError({ message, hint: hintFor(name, [...services.keys()]) });
  };
  const isInitial = ({ name }: ComposeService): boolean => !spares.includes(name);
  const chosen =
    wanted?.map(serviceNamed).filter(isInitial) ??
    likelyNodes([...services.values()].filter(isInitial));
  const problem = problemsOf(file, definition.name);
  if (chosen.length === 0 && spares.length > 0) {
    throw problem(['membership', 'spares'], 'every node is a spare', 'list fewer spares');
  }
  const nodeServices = [...chosen, ...spares.map(serviceNamed)];
  checkSpares(project, spares);
  for (const [name, other] of upgrades) checkVersion(name, [project, other], nodeServices, problem);
  const directories = new Map(
    Object.entries(definition.disks?.directories ?? {}).map(([name, paths]) => {
      const wrong = paths.find((path) => !isDataDirectory(path));
      if (wrong === undefined) return [name, unmounted(serviceNamed(name), paths)];
      const text = `expected the absolute path of a data directory, got "${wrong}"`;
      throw problem(
        ['disks', 'directories', name],
        text,
        "write it as /var/lib/data, or as ./data in the container's working directory",
      );
    }),
  );
  const served = clientServices ?? nodeServices.map(({ name }) => name);
  const members = instancesIn(project, peers, spares, (service, id) =>
    portsOf(service, id, definition, served.includes(service.name)),
  );
  const names = chosen.flatMap(instancesOf);
  const withSpares = nodeServices.flatMap(instancesOf);
  const clientNodes = clientServices?.flatMap((name) => {
    const instances = instancesOf(serviceNamed(name));
    if (instances.every((id) => withSpares.includes(id))) return instances;
    const place = placeOfField(file.path, file.text, 'clientServices');
    const message = `${place}: clientServices: ${name} is not one of the nodes`;
    throw new InputError({ message, hint: `add ${name} to nodes` });
  });
  const memberOf = (id: NodeId) => {
    const member = members.get(id);
    assert(member !== undefined, `${id} is a service of the project`);
    return member;
  };
  const isCopy = (first: ComposeService, other: ComposeService, isCluster = false): boolean =>
    isSameKind(first, other, {
      candidates: served.map(serviceNamed),
      isListed: [first, other].every(({ name }) => clientServices?.includes(name)),
      isSameGroup: (definition[CLUSTER]?.groups ?? []).some(({ nodes, witnesses }) =>
        [first, other]
          .flatMap(instancesOf)
          .every((id) => nodes.includes(id) && !witnesses?.includes(id)),
      ),
      isCluster:
        isCluster ||
        (definition.topology ?? definition.automaticFailover ?? definition.failoverWithin) !==
          undefined,
      // In YAML, `ready` alone also sets `status`.
      hasStatus: definition.status !== undefined && definition[MEMBER_STATUS] !== null,
      server: factsOfClient(definition.client),
    });
  const nodeIn = (id: NodeId, version = ''): ServerNode => {
    const { at, node } = memberOf(id);
    const upgraded = upgrades.get(version)?.services.get(at.key);
    const dataDirectories = directories.get(at.key);
    return {
      ...node,
      ...(upgraded && { processes: [upgraded.process] }),
      ...(dataDirectories && { dataDirectories }),
    };
  };
  return {
    implementation: {
      kind: 'server',
      node: (place) =>
        withJoiningEnv(
          nodeIn(place.id, place.version),
          { ...place, options: settled(definition, place.options) },
          definition,
        ),
      helpers: [...members.keys()].filter((id) => !withSpares.includes(id)),
      ...jobsIn(project, nodeServices),
      ...healthIn(project, nodeServices),
      stockServers: nodeServices.filter(hasStockImage).flatMap(instancesOf),
      withoutVolumes: [...members].flatMap(([id, { at, node }]) =>
        directories.has(at.key) ||
        node.processes[0]?.container?.mounts.some(({ isReadOnly }) => !isReadOnly)
          ? []
          : id,
      ),
      restartPolicies: restartPoliciesIn(project, nodeServices, definition.restartPolicy),
      ...(subnets === undefined ? {} : { subnets }),
      ...(absentHosts === undefined ? {} : { absentHosts }),
    },
    nodes: {
      default: names.length,
      minimum: names.length,
      isFixed: true,
      names: (size) => only(names, size),
    },
    notes: [
      ...new Set([project, ...upgrades.values()].flatMap(({ notes }) => notes)),
      ...restartNotes(nodeServices, definition),
    ],
    hostNames: [...members].flatMap(([id, { node }]) => [id, ...(node.aliases ?? [])]),
    variables: [project, ...upgrades.values()].flatMap(({ variables }) => variables),
    spares: withSpares.slice(names.length),
    instances: new Map(nodeServices.map((service) => [service.name, instancesOf(service)])),
    unlisted: unlistedServices([...services.values()], nodeServices),
    runs: (id, server) =>
      [...services.values()].some(
        (service) => instancesOf(service).includes(id) && isOriginal(server, service),
      ),
    serviceOf(id) {
      const service = serviceNamed(memberOf(id).at.key);
      return { view: viewOf(service), process: service.process };
    },
    differs: (id, from, to) => !isDeepStrictEqual(nodeIn(id, from), nodeIn(id, to)),
    ...(clientNodes === undefined ? {} : { clientNodes }),
    isSameKind: (first, other, isCluster) =>
      isCopy(serviceNamed(memberOf(first).at.key), serviceNamed(memberOf(other).at.key), isCluster),
    directoriesFor: (files) => observedDirectories(nodeServices, files, isCopy),
    aliasesOf: (id) => memberOf(id).node.aliases ?? [],
    shapeOf(id) {
      const { at, node } = memberOf(id);
      return { ports: Object.keys(node.ports), sidecars: [], place: at.place };
    },
  };
}

/** Adds the ports that a driver needs. A server behind a gateway often declares none. */
function portsOf(
  service: ComposeService,
  id: NodeId,
  definition: ReadDefinition,
  takesClients: boolean,
): readonly number[] {
  const ofClient = factsOfClient(definition.client);
  const group = definition[CLUSTER]?.groups.find(
    ({ nodes, status }) => status && nodes.includes(id),
  );
  const ofGroup = group?.database === ofClient?.name ? ofClient : serverNamed(group?.database);
  const server = ofGroup ?? (takesClients ? ofClient : undefined);
  if (server === undefined) return service.ports;
  const ports = serverPorts(server, service);
  // A request of the config uses the first declared port, so that one stays first.
  const hasRequest =
    group?.status?.path.at(-1) === 'status' ||
    (definition.status !== undefined && !definition[HAS_CLIENT_STATUS]);
  return hasRequest ? [...new Set([...service.ports, ...ports])] : ports;
}

interface Instance {
  readonly at: ComposeService['at'];
  readonly node: ServerNode;
}

function instancesIn(
  { services }: ComposeProject,
  peers: readonly number[],
  spares: readonly string[],
  portsFor: (service: ComposeService, id: NodeId) => readonly number[],
): ReadonlyMap<NodeId, Instance> {
  const instances = new Map<NodeId, Instance>();
  for (const service of services.values()) {
    const { at } = service;
    // When a spare starts, the services that it depends on may have been removed.
    const after = spares.includes(service.name) ? [] : service.after;
    for (const [index, id] of instancesOf(service).entries()) {
      const aliases = [...service.aliases, ...(service.replicaAliases?.[index] ?? [])];
      const ports = portsFor(service, id);
      const publishedPorts = publishedByReplica(service, index);
      const node = describe({ ...service, after, aliases, ports, publishedPorts }, services, peers);
      if (instances.has(id)) throw at.problem(`duplicate node name ${id}`, 'rename the service');
      instances.set(id, { at, node });
    }
  }
  return instances;
}

function jobsIn(
  { services }: ComposeProject,
  nodes: readonly ComposeService[],
): Pick<ServerImplementation, 'jobs' | 'possibleJobs'> {
  const misplaced = nodes.find(({ job }) => job?.isJob);
  if (misplaced !== undefined) {
    const { at, name } = misplaced;
    throw at.problem(`${name} is a job, so it cannot be a node`, `remove ${name} from nodes`);
  }
  const all = [...services.values()];
  const helpers = (lifetime: Lifetime): readonly ComposeService[] =>
    all.filter((service) => !nodes.includes(service) && lifetimeOf(service, all) === lifetime);
  const jobs = helpers('job').flatMap((service) => {
    const timeoutMs = service.job?.timeoutMs;
    return instancesOf(service).map((id) => [id, timeoutMs === undefined ? {} : { timeoutMs }]);
  });
  return { jobs: Object.fromEntries(jobs), possibleJobs: helpers('unknown').flatMap(instancesOf) };
}

function healthIn(
  { services }: ComposeProject,
  nodes: readonly ComposeService[],
): Pick<ServerImplementation, 'healthTimings' | 'optionalHelpers'> {
  const all = [...services.values()];
  return {
    healthTimings: Object.fromEntries(
      all.flatMap((service) => instancesOf(service).map((id) => [id, service.healthTiming])),
    ),
    optionalHelpers: all
      .filter((service) => !nodes.includes(service) && isOptional(service, all))
      .flatMap(instancesOf),
  };
}

/** `when` is the system's default for nodes. */
function restartPoliciesIn(
  { services }: ComposeProject,
  nodes: readonly ComposeService[],
  when: RestartPolicy['when'] | undefined,
): Record<NodeId, RestartPolicy> {
  return Object.fromEntries(
    [...services.values()].flatMap((service) => {
      const restartPolicy =
        service.restartPolicy ?? (when && nodes.includes(service) ? { when } : null);
      return restartPolicy === null ? [] : instancesOf(service).map((id) => [id, restartPolicy]);
    }),
  );
}

/** `restartPolicy` stands for a supervisor outside Compose, which `restart: "no"` does not affect. */
function restartNotes(
  nodes: readonly ComposeService[],
  { restartPolicy }: SystemDefinition,
): readonly string[] {
  if (restartPolicy === undefined) return [];
  return nodes
    .filter(({ at }) => disablesRestart(at))
    .map(
      ({ at, name }) =>
        `${at.place}: restartPolicy also restarts ${name}, whose service disables restarts; to report its crashes, set restart on the other services instead`,
    );
}

function only(names: readonly NodeId[], wanted: number): readonly NodeId[] {
  if (wanted === names.length) return names;
  throw new UsageError({
    message: `--nodes: the Compose file defines ${count(names.length, 'node')} (${names.join(', ')}), got ${wanted}`,
    hint: 'omit --nodes; deploy.replicas sets the number of instances of a service',
  });
}

/** The nodes of a system that names none. */
export function likelyNodes(services: readonly ComposeService[]): readonly ComposeService[] {
  const candidates = longRunning(services);
  const lasting = candidates.length > 0 ? candidates : services;
  const sameAs = ({ process }: ComposeService) =>
    lasting.filter(
      (other) => JSON.stringify(other.process.sources) === JSON.stringify(process.sources),
    );
  const count = (group: readonly ComposeService[]) =>
    group.reduce((sum, { replicas }) => sum + replicas, 0);
  const largest = lasting.reduce<readonly ComposeService[]>((best, service) => {
    const group = sameAs(service);
    return count(group) > count(best) ? group : best;
  }, []);
  return count(largest) > 1 ? largest : lasting;
}

function describe(
  service: ComposeService,
  services: ReadonlyMap<string, ComposeService>,
  given: readonly number[],
): ServerNode {
  const { name, process, ports, aliases, hostname, fixedAddresses, publishedPorts, after } =
    service;
  const known = stockServer(imageNameOf(service))?.peers ?? [];
  // A port in `peers` may serve clients too, but it is their default only if there is no other.
  const served = ports
    .filter((port) => !known.includes(port))
    .sort((a, b) => Number(given.includes(a)) - Number(given.includes(b)));
  return {
    processes: [process],
    ports: Object.fromEntries(served.map((port) => [portName(port), port])),
    aliases: [...new Set([name, ...aliases])],
    ...(hostname === undefined ? {} : { hostname }),
    ...(fixedAddresses === undefined ? {} : { fixedAddresses }),
    ...(publishedPorts?.length ? { publishedPorts } : {}),
    after: after.flatMap(({ service: other, until }): readonly Dependency[] =>
      instancesOf(services.get(other) as ComposeService).map((on) => ({ on, until })),
    ),
  };
}
