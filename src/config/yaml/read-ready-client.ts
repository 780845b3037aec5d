// Reads `client: postgresql` and its long form with settings, and decides whether a ready-made client
// reports the status of the nodes.

import type { Json } from '../../base/json.ts';
import { hintFor } from '../../base/suggest.ts';
import type { ClientMaker } from '../../clients/client-maker.ts';
import {
  type ReadyClientMaker,
  readyClients,
  readyClientWith,
} from '../../clients/ready/ready-client.ts';
import type { ServerFacts } from '../../clients/ready/server-facts.ts';
import { checkSettings } from '../../clients/ready/settings.ts';
import { isSecretReference } from '../../clients/secret-reference.ts';
import { fillKnown } from '../../clients/template.ts';
import type { TlsSetting } from '../../clients/tls/settings.ts';
import { serverNamed } from '../../registry/servers.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { defaultsOf } from '../compose/recognize/known-images.ts';
import { inferLogin } from '../compose/recognize/logins.ts';
import { serverPorts } from '../compose/recognize/server-ports.ts';
import {
  factsOfClient,
  inferLeadership,
  isReplicated,
  mayRun,
} from '../compose/recognize/servers.ts';
import { instancesOf } from '../compose/recognize/service-names.ts';
import type { ComposeService } from '../compose/types.ts';
import type { SystemDefinition } from '../definition.ts';
import { MEMBER_STATUS, type ReadDefinition } from '../groups/declared.ts';
import { readTls } from '../read-tls.ts';
import { ConfigVariables } from '../variables.ts';
import { checkPort } from './check-requests.ts';

/** Null if the value of `client` is another kind of client. */
export function readyClientName(client: unknown): string | null {
  if (typeof client === 'string') return client;
  return typeof client === 'object' && client !== null && 'name' in client
    ? String(client.name)
    : null;
}

/** Throws an `InputError` with the position. */
export function readReadyClient(
  at: LocatedValue,
  services: readonly ComposeService[],
  folder: string,
): ClientMaker {
  const name = readyClientName(at.value) ?? '';
  const facts = serverNamed(name);
  if (facts?.client === undefined) {
    throw at.problem(`unknown bundled client '${name}'`, hintFor(name, [...readyClients.keys()]));
  }
  const reachable = services.map((each) => ({
    ...each,
    ports: [...new Set([...each.ports, ...serverPorts(facts, each)])],
  }));
  if (services.length > 0) checkPort(at, reachable);
  const variables = new ConfigVariables(folder);
  const fields = typeof at.value === 'string' ? [] : at.fields().filter(([key]) => key !== 'name');
  const settings = Object.fromEntries(
    fields.map(([key, field]) => [key, readSetting(field, variables)]),
  );
  const { user } = settings;
  const problem = checkSettings(facts, settings);
  if (problem !== null) {
    const [, place = at] = fields.find(([key]) => key === problem.field) ?? [];
    // A variable's value may be a secret, so the message shows what the config has.
    const message = problem.message.replace(
      `"${settings[problem.field]}"`,
      () => `"${place.text()}"`,
    );
    throw place.problem(message, problem.hint);
  }
  const defaults = inferLogin(facts, services, user?.toString()).settings;
  const client = readyClientWith(name, settings, defaults);
  const { statedSettings } = client;
  return Object.assign(client, {
    variables: () => variables.used,
    statedSettings: (options, usual) =>
      statedSettings(options, usual).map((claim) =>
        claim.isOption ? claim : { ...claim, place: at.field(claim.name)?.place },
      ),
  } satisfies Partial<ReadyClientMaker>);
}

function readSetting(at: LocatedValue, variables: ConfigVariables): Json {
  if (at.key === 'port' || at.key === 'maintenance' || isSecretReference(at.value))
    return at.value as Json;
  if (at.key === 'tls')
    return (
      readTls(at.value as TlsSetting, variables, (field) => (at.field(field) ?? at).place) ?? false
    );
  variables.use(at.text(), at.place);
  return fillKnown(at.text(), variables.scope);
}

/**
 * The server of a client from `readyClient`, if the Compose file supplies its nodes and its login.
 * Existing TypeScript configs use the servers that have a default status without that inference.
 */
export function inferringServer(client: unknown): ServerFacts | undefined {
  const server = typeof client === 'function' ? factsOfClient(client) : undefined;
  return defaultsOf(server).status === undefined ? server : undefined;
}

export function withInferredLogin(
  client: ClientMaker,
  services: readonly ComposeService[],
): ClientMaker {
  const server = inferringServer(client);
  if (server === undefined || services.length === 0) return client;
  return (
    (client as Partial<ReadyClientMaker>).withLogin?.(
      (user) => inferLogin(server, services, user).settings,
    ) ?? client
  );
}

/** Both are empty for a system without a Compose file. */
export interface ClientServices {
  readonly all: readonly ComposeService[];
  /** The services that receive the client's requests. */
  readonly served: readonly ComposeService[];
}

/** What a client adds to a system without a status request. */
export function statusOfClient(
  client: ClientMaker | null,
  { all, served }: ClientServices,
  requiresFailover: boolean,
): Pick<ReadDefinition, 'status' | 'roles' | 'automaticFailover' | typeof MEMBER_STATUS> {
  const server = factsOfClient(client);
  const { status: when } = defaultsOf(server);
  const { status, roles } = (client ?? {}) as Partial<ReadyClientMaker>;
  const reported = { ...(status && { status }), ...(roles && { roles }) };
  if (status === undefined || server === undefined) return reported;
  if (all.length === 0) return when === 'if-replicated' ? {} : reported;
  const servers = all.filter((service) => mayRun(server, service));
  const members = servers.flatMap(instancesOf);
  const ofMembers: Pick<ReadDefinition, typeof MEMBER_STATUS> = {
    [MEMBER_STATUS]: (node, signal) => (members.includes(node.home) ? status(node, signal) : null),
  };
  if (when === 'always' || (when === 'if-replicated-or-required' && requiresFailover))
    return { ...reported, ...ofMembers };
  const direct = served.filter((service) => servers.includes(service));
  if (direct.length === 0) return isReplicated(servers) ? ofMembers : {};
  if (when && (!isReplicated(direct) || direct.length < served.length)) return {};
  const isFixed = inferLeadership(server, direct, all).automaticFailover === false;
  return { ...reported, ...ofMembers, ...(isFixed && { automaticFailover: false }) };
}

/** The failover that the database of a bundled client offers, whichever request reports the roles. */
export function failoverOfClient(
  client: ClientMaker | null,
  { served, all }: ClientServices,
): Pick<SystemDefinition, 'automaticFailover' | 'topology'> {
  const { automaticFailover, topology } = inferLeadership(factsOfClient(client), served, all);
  return topology ? { topology } : { ...(automaticFailover && { automaticFailover }) };
}
