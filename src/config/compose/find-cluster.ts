// Recognises a cluster of equal services for `ordeal init`. Its members hold the data themselves,
// unlike the replicas of an application, which share a database.

import type { ServiceChoice } from './choose-services.ts';
import { instancesOf } from './composed-nodes.ts';
import { imageNameOf, programOf, runsPatroni, settingsOf } from './known-images.ts';
import { isProxy, isStore, isTool } from './service-kinds.ts';
import type { ComposeProject, ComposeService } from './types.ts';

export interface FoundCluster {
  readonly members: readonly string[];
  /** The ready-made client for them; null if there is none. */
  readonly client: string | null;
}

const COORDINATOR = /etcd|consul|zookeeper/;
const PEER_SETTING = /peer|join|cluster|raft|seed|member|partner|nodes|replica|leader|primary/i;
const DATABASE_SETTING =
  /\b(postgres(ql)?|mysql|mongodb(\+srv)?|rediss?):\/\/|(DB_|DATABASE_|PG)HOST=/;

/** Null for an application or a single server. */
export function findCluster(
  { services }: ComposeProject,
  choice: ServiceChoice,
): FoundCluster | null {
  const nodes = choice.nodes.flatMap((name) => services.get(name) ?? []);
  const members = choice.hasApplication
    ? customMembers(nodes)
    : nodes.filter(({ name }) => choice.clientServices.includes(name));
  if (members.flatMap(instancesOf).length < 2) return null;
  return { members: members.map(({ name }) => name), client: choice.client ?? clientFor(members) };
}

function clientFor(members: readonly ComposeService[]): string | null {
  if (members.every(runsPatroni)) return 'postgresql';
  return members.every((member) => programOf(member) === 'etcd') ? 'etcd' : null;
}

/** The services of a store whose image is not known; empty if they look like an application. */
function customMembers(nodes: readonly ComposeService[]): readonly ComposeService[] {
  const stores = nodes.filter(isStore);
  const members = nodes.filter((each) => !isStore(each) && !isTool(each) && !isProxy(each));
  const agreeOn = (property: (member: ComposeService) => unknown): boolean =>
    new Set(members.map((member) => JSON.stringify(property(member)))).size === 1;
  const usesDatabase =
    !stores.every(isCoordinator) || members.some((each) => DATABASE_SETTING.test(settingsOf(each)));
  if (usesDatabase || !agreeOn(({ process, ports }) => [process.sources, ports.length > 0]))
    return [];
  if (members.some((member) => namesPeer(member, members))) return members;
  // Different services may share one image, but are not called kv1 and kv2, or kv-a and kv-b.
  if (!agreeOn(({ name }) => name.replace(/\d+$|(^|[-_.])[a-z]$/, ''))) return [];
  const standsAlone = stores.length === 0 && !nodes.some(isProxy);
  return standsAlone || members.every((member) => hasOwnVolume(member, members)) ? members : [];
}

function isCoordinator(service: ComposeService): boolean {
  return COORDINATOR.test(`${imageNameOf(service) ?? service.name} ${programOf(service)}`);
}

/** Whether its command or a variable names another member as a peer, as in `--join kv1:7000`. */
function namesPeer(service: ComposeService, members: readonly ComposeService[]): boolean {
  const others = members.flatMap(instancesOf).filter((name) => name !== service.name);
  return settingsOf(service)
    .split('\n')
    .filter((line) => PEER_SETTING.test(line))
    .some((line) => line.split(/[^\w.-]+/).some((word) => others.includes(word)));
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
