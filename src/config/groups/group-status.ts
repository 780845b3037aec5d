// Chooses the status of a group, and infers whether its servers replace a lost leader.

import { hintFor } from '../../base/suggest.ts';
import type { ClientMaker } from '../../clients/client-maker.ts';
import type { LogStatus, StatusRequest } from '../../clients/hooks/node-requests.ts';
import {
  type ReadyClientMaker,
  readyClients,
  readyClientWith,
} from '../../clients/ready/ready-client.ts';
import { serverNamed } from '../../registry/servers.ts';
import type { Group } from '../../system/cluster-map.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { serverOf } from '../compose/recognize/known-images.ts';
import { inferLogin } from '../compose/recognize/logins.ts';
import {
  factsNamed,
  inferLeadership,
  mayRun,
  usualLeadership,
} from '../compose/recognize/servers.ts';
import type { ComposeService } from '../compose/types.ts';
import type { StatusHook } from '../definition.ts';
import { isComposed, portChoices } from '../rules/targets.ts';
import { checkPaths } from '../yaml/check-requests.ts';
import { statusHook } from '../yaml/read-requests.ts';
import type { GroupStatus } from './declared.ts';
import type { Inventory, InventoryNode } from './inventory.ts';

export interface GroupContext {
  readonly system: LocatedValue;
  readonly inventory: Inventory;
  readonly client: ClientMaker | null;
  /** The main group is first. */
  readonly groups: readonly Group[];
}

/** Undefined for a port check. Throws an `InputError` with the position. */
export function readGroupStatus(
  at: LocatedValue,
  group: Group,
  context: GroupContext,
): GroupStatus | undefined {
  const [own, shared] = [at.field('status'), context.system.field('status')];
  const path = ['groups', group.name, 'status'];
  if (own?.value === 'none') return undefined;
  if (own !== null && typeof own.value !== 'string') return customStatus(own, path, group, context);
  if (own !== null && !readyClients.has(own.text()) && own.text() !== databaseOfClient(context)) {
    const hint = hintFor(own.text(), [...readyClients.keys(), 'none']);
    throw own.problem(`${path.join('.')}: unknown bundled client '${own.text()}'`, hint);
  }
  if (own === null && shared !== null && sharesStatus(group, context))
    return customStatus(shared, ['status'], group, context);
  const database = databaseOf(at, group, context);
  if (database !== null) return bundledStatus(database, group, context);
  const { status, roles } = context.client ?? {};
  const isCustom = databaseOfClient(context) === null && sharesStatus(group, context);
  return status && isCustom ? { request: status, roles, path: ['client'] } : undefined;
}

/** Whether the system's `status` and client, which describe the main group, fit this group. */
function sharesStatus(group: Group, context: GroupContext): boolean {
  const [main = group] = context.groups;
  const programs = dataNodes(main, context).map(({ program }) => program);
  if (dataNodes(group, context).every(({ program }) => programs.includes(program))) return true;
  if (context.groups.some(({ electedBy }) => electedBy === group.name)) return false;
  return [null, recognisedServer(main, context)].includes(recognisedServer(group, context));
}

/** The bundled client for the servers of a group. */
export function databaseOf(at: LocatedValue, group: Group, context: GroupContext): string | null {
  const written = at.field('status')?.value;
  if (typeof written === 'string' && written !== 'none') return written;
  const database = databaseOfClient(context);
  const fits =
    sharesStatus(group, context) &&
    servicesOf(dataNodes(group, context)).every((service) =>
      mayRun(factsNamed(database, context.client), service),
    );
  return recognisedServer(group, context) ?? (fits ? database : null);
}

function databaseOfClient({ client }: GroupContext): string | null {
  return (client as Partial<ReadyClientMaker> | null)?.database ?? null;
}

function recognisedServer(group: Group, context: GroupContext): string | null {
  const [first = null, ...others] = new Set(servicesOf(dataNodes(group, context)).map(serverOf));
  return others.length === 0 ? first : null;
}

function customStatus(
  at: LocatedValue,
  path: readonly string[],
  group: Group,
  context: GroupContext,
): GroupStatus {
  if (typeof at.value === 'function') return { request: at.value as StatusHook, path };
  checkPaths(at);
  const port = at.field('port');
  const lacksPort = ({ service }: InventoryNode): boolean =>
    port === null
      ? service.ports.length === 0 && at.field('log') === null
      : !portChoices(service).includes(port.text());
  const lacking = dataNodes(group, context).filter(lacksPort);
  if (lacking.length > 0) {
    const names = lacking.map(({ id }) => id).join(', ');
    throw (port ?? at).problem(
      `${path.join('.')}: ${port === null ? 'no port is' : `port ${port.text()} is not`} declared for ${names}`,
      `declare the port (in Compose, with expose), or give the group ${group.name} another status`,
    );
  }
  const exempt = membersOf(group, context).flatMap((node) => (lacksPort(node) ? node.id : []));
  return { request: statusHook(at.value as StatusRequest | LogStatus), path, exempt };
}

function bundledStatus(
  database: string,
  group: Group,
  context: GroupContext,
): GroupStatus | undefined {
  const members = membersOf(group, context);
  // The system's client has the login and the TLS settings.
  const { status, roles, packages } =
    context.client !== null && databaseOfClient(context) === database
      ? context.client
      : readyClientWith(
          database,
          {},
          inferLogin(serverNamed(database), servicesOf(members)).settings,
        );
  const exempt = members.flatMap(({ id, service }) =>
    group.witnesses?.includes(id) &&
    isComposed(service) &&
    !mayRun(factsNamed(database, context.client), service)
      ? id
      : [],
  );
  return status && { request: status, path: ['groups', group.name], exempt, roles, packages };
}

export function inferFailover(
  database: string | null,
  group: Group,
  context: GroupContext,
): Pick<Group, 'automaticFailover' | 'topology'> {
  if (dataNodes(group, context).filter(({ isSpare }) => !isSpare).length < 2) return {};
  const elector = context.groups.find(({ name }) => name === group.electedBy);
  const services = servicesOf(
    [group, elector ?? group].flatMap((each) => membersOf(each, context)),
  );
  const server = factsNamed(database, context.client);
  if (context.system.field('kubernetes') !== null)
    return usualLeadership(server, dataNodes(group, context).length);
  const { topology, automaticFailover = server?.client?.failsOver } = inferLeadership(
    server,
    services,
    servicesOf(context.inventory),
  );
  if (topology !== undefined) return { topology };
  return automaticFailover || (automaticFailover === false && !elector)
    ? { automaticFailover }
    : {};
}

function membersOf({ nodes }: Group, { inventory }: GroupContext): Inventory {
  return inventory.filter(({ id }) => nodes.includes(id));
}

function dataNodes(group: Group, context: GroupContext): Inventory {
  return membersOf(group, context).filter(({ id }) => !group.witnesses?.includes(id));
}

function servicesOf(nodes: Inventory): readonly ComposeService[] {
  return [...new Set(nodes.map(({ service }) => service))].filter(isComposed);
}
