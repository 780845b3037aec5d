// Finds the Compose services that replicate the same data, and those that elect their leader.

import type { ServerFacts } from '../../../clients/ready/server-facts.ts';
import type { GroupTraits } from '../../../clients/ready/service-facts.ts';
import { servers } from '../../../registry/servers.ts';
import type { ComposeService } from '../types.ts';
import { isGateway, mayBeMember, namesPeer, productOf, settingsOf } from './cluster-parts.ts';
import { identify } from './identify.ts';
import { isReplicated } from './servers.ts';
import { areNamedAlike, ROLE_SUFFIX, stemOf } from './service-names.ts';
import { viewOf } from './service-view.ts';

type Services = readonly ComposeService[];

export interface FoundGroup {
  /** Null for a custom program. */
  readonly product: string | null;
  /** The name that its members give it, such as a MongoDB replica set. */
  readonly label?: string | undefined;
  readonly members: Services;
  readonly server?: ServerFacts | undefined;
  readonly traits?: GroupTraits | undefined;
  readonly elector?: FoundGroup | undefined;
}

/** The groups that hold data, the main one first. Empty if none of them is replicated. */
export function findGroups(nodes: Services, all: Services): readonly FoundGroup[] {
  const candidates = nodes.filter(mayBeMember);
  const custom = candidates.filter((each) => productOf(each) === null);
  const stores = storeGroups(
    candidates.filter((each) => !custom.includes(each)),
    custom.length > 0,
    all,
  );
  const own = lockService(custom, stores) ?? customStore(custom, stores, nodes.some(isGateway));
  const electors = [own, ...stores].map((group) => group?.elector?.members);
  const groups = [...(own ? [own] : []), ...stores]
    .filter(({ members }) => !electors.includes(members) && !members.some(isSentinel))
    .filter(({ members, label }) => isReplicated(members) || label !== undefined);
  return groups.some(({ members }) => isReplicated(members))
    ? groups.toSorted((a, b) => rankOf(a) - rankOf(b))
    : [];
}

/** Metadata comes after the data, and single servers last. */
function rankOf(group: FoundGroup): number {
  return isReplicated(group.members) ? Number(group.traits?.isMetadata || coordinates(group)) : 2;
}

function coordinates({ server }: FoundGroup): boolean {
  return server?.services?.coordinates === true;
}

function isSentinel(service: ComposeService): boolean {
  return identify(service)?.kind === 'sentinel';
}

function usesDatabase(service: ComposeService): boolean {
  const patterns = [
    /(DB|DATABASE)_HOST=/,
    ...servers.flatMap(({ services }) => services?.usedBy ?? []),
  ];
  return patterns.some((pattern) => pattern.test(settingsOf(service)));
}

/** An application may use several independent servers of one product, so it needs evidence. */
function storeGroups(
  stores: Services,
  needsEvidence: boolean,
  all: Services,
): readonly FoundGroup[] {
  // The member that initiates a replica set often hides its command in a script.
  const labelFor = (service: ComposeService): string | undefined =>
    [service, ...stores.filter((each) => stemOf(each) === stemOf(service))]
      .map((each) => identify(each)?.cluster)
      .find(Boolean);
  const areReplicas = (a: ComposeService, b: ComposeService): boolean => {
    if (productOf(a) !== productOf(b) || labelFor(a) !== labelFor(b)) return false;
    return !needsEvidence || labelFor(a) !== undefined || showsReplication(a, b, stores);
  };
  const groups = connected(stores, areReplicas)
    .flatMap(splitSites)
    .flatMap((members): FoundGroup[] => {
      const [first] = members;
      if (first === undefined) return [];
      const isScaledOnly = members.length === 1 && first.replicas > 1 && !areReplicas(first, first);
      const server = identify(first)?.server;
      const traits = server?.services?.group?.(members.map(viewOf), all.map(viewOf));
      return [
        {
          server,
          traits,
          product: productOf(first),
          label: labelFor(first),
          members: isScaledOnly
            ? []
            : members.filter((each) => traits?.members?.includes(viewOf(each)) ?? true),
        },
      ];
    });
  return groups.map((group) => ({
    ...group,
    elector: groups.find(
      ({ product }) =>
        product !== group.product && group.traits?.electedBy?.includes(product ?? ''),
    ),
  }));
}

/** Separates clusters such as east1 to east3 and west1 to west3, which refer only to their own members. */
function splitSites(members: Services): readonly Services[] {
  const sites = connected(members, (a, b) => stemOf(a) === stemOf(b));
  // Three members are the fewest that tolerate a fault.
  if (sites.length < 2 || sites.some((site) => site.length < 3)) return [members];
  if (members.some((each) => identify(each)?.cluster !== undefined || identify(each)?.isSharded))
    return [members];
  const linked = connected(members, (a, b) => dependsOnAny(a, [b]) || namesPeer(a, [b]));
  const isSite = (some: Services): boolean => new Set(some.map(stemOf)).size === 1;
  return linked.length === sites.length && linked.every(isSite) ? sites : [members];
}

function showsReplication(a: ComposeService, b: ComposeService, stores: Services): boolean {
  const { isClustered, server } = identify(a) ?? {};
  if (isClustered === 'always' || namesPeer(a, [b])) return true;
  if (!areNamedAlike(a, b)) return false;
  return (
    ROLE_SUFFIX.test(stemOf(a)) ||
    isClustered === true ||
    stores.some((each) => isSentinel(each) && identify(each)?.server === server)
  );
}

/** The connected components, in the order of the file. A link in either direction counts. */
function connected(
  services: Services,
  areLinked: (a: ComposeService, b: ComposeService) => boolean,
): readonly Services[] {
  if (services.length === 0) return [];
  const reached = new Set(services.slice(0, 1));
  for (const a of reached)
    for (const b of services)
      if (!reached.has(b) && (areLinked(a, b) || areLinked(b, a))) reached.add(b);
  const rest = services.filter((each) => !reached.has(each));
  return [services.filter((each) => reached.has(each)), ...connected(rest, areLinked)];
}

export function haveSameImage(a: ComposeService, b: ComposeService): boolean {
  return JSON.stringify(a.process.sources) === JSON.stringify(b.process.sources);
}

/** Different services may share one image, but are not called kv1 and kv2, or kv-a and kv-b. */
function areCopies(a: ComposeService, b: ComposeService): boolean {
  return haveSameImage(a, b) && stemOf(a) === stemOf(b);
}

/** Copies that elect a leader through the only other server. Most such copies are an application. */
function lockService(custom: Services, stores: readonly FoundGroup[]): FoundGroup | undefined {
  const elects = (service: ComposeService): boolean =>
    /(^|[-_.])(lock[sd]?|elector|election)($|[-_.\d])/.test(service.name) ||
    (stores.some(coordinates) && /(?<![a-z])(election|leader.elect)/i.test(settingsOf(service)));
  const sets = connected(custom, areCopies);
  const members = sets.find((set) => isReplicated(set) && set.every(elects));
  const others = sets
    .filter((set) => set !== members)
    .map((set) => ({ product: null, members: set }));
  const [elector, ...more] = [...stores, ...others];
  if (members === undefined || elector === undefined || more.length > 0) return undefined;
  const isUsed =
    elector.product !== null || members.some((each) => dependsOnAny(each, elector.members));
  return isUsed && elector.members.length > 0 ? { product: null, members, elector } : undefined;
}

export function dependsOnAny({ after }: ComposeService, others: Services): boolean {
  return after.some(({ service }) => others.some(({ name }) => name === service));
}

/** Its members hold the data themselves, unlike the replicas of an application. */
function customStore(
  custom: Services,
  stores: readonly FoundGroup[],
  hasGateway: boolean,
): FoundGroup | undefined {
  if (!stores.every(coordinates)) return undefined;
  const copies = connected(custom, areCopies);
  const holdsData = (set: Services): boolean => {
    if (!isReplicated(set) || set.some(usesDatabase)) return false;
    const others = custom.filter((each) => !set.includes(each));
    if (set.some((each) => dependsOnAny(each, others))) return false;
    if (set.some((each) => namesPeer(each, set))) return true;
    if (copies.length > 1) return false;
    return (stores.length === 0 && !hasGateway) || set.every((each) => hasOwnVolume(each, set));
  };
  // Peers may have any names, such as `seed`, but an application in their image runs another program.
  const arePeers = (a: ComposeService, b: ComposeService): boolean =>
    areCopies(a, b) ||
    (haveSameImage(a, b) &&
      a.ports.length > 0 === b.ports.length > 0 &&
      commandOf(a) === commandOf(b)) ||
    (haveSameImage(a, b) && namesPeer(a, [b]) && namesPeer(b, [a]));
  const sets = [...connected(custom, arePeers), ...connected(custom, haveSameImage)];
  const members = sets.find(holdsData);
  return members && { product: null, members, elector: stores[0] };
}

/** The program and its script or subcommand. */
function commandOf({ process }: ComposeService): string {
  return process.args
    .slice(0, 2)
    .join(' ')
    .replace(/(^| )-.*/s, '');
}

/** Whether it writes to a mount that the other members do not have. */
function hasOwnVolume(service: ComposeService, members: readonly ComposeService[]): boolean {
  const mountsOf = ({ process }: ComposeService): readonly string[] =>
    (process.container?.mounts ?? [])
      .filter(({ isReadOnly }) => !isReadOnly)
      .map((mount) => JSON.stringify(mount));
  const others = members.filter((member) => member !== service).flatMap(mountsOf);
  return service.replicas === 1 && mountsOf(service).some((mount) => !others.includes(mount));
}
