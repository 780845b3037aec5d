// Reads `client: postgresql` and its long form with settings, and decides whether a ready-made client
// reports the status of the nodes.

import type { Json } from '../../base/json.ts';
import { hintFor } from '../../base/suggest.ts';
import type { ClientMaker } from '../../clients/client-maker.ts';
import { SENTINEL } from '../../clients/known-servers.ts';
import {
  type ReadyClientMaker,
  readyClients,
  readyClientWith,
} from '../../clients/ready/ready-client.ts';
import { COMMON_SETTINGS, clientSettings } from '../../clients/ready/settings.ts';
import { fillKnown } from '../../clients/template.ts';
import type { TlsSetting } from '../../clients/tls/settings.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { type Credentials, credentialsOf, patroniCredentials } from '../compose/credentials.ts';
import { hasFixedRedisPrimary, isReplicated, offersFailover } from '../compose/failover.ts';
import {
  clientOfService,
  databaseOf,
  imageNameOf,
  isSentinel,
  runsPatroni,
  wordsOf,
} from '../compose/known-images.ts';
import type { ComposeService } from '../compose/types.ts';
import type { SystemDefinition } from '../definition.ts';
import { readTls } from '../read-tls.ts';
import { ConfigVariables } from '../variables.ts';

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
  if (!readyClients.has(name)) {
    throw at.problem(`unknown bundled client '${name}'`, hintFor(name, [...readyClients.keys()]));
  }
  const variables = new ConfigVariables(folder);
  const fields = typeof at.value === 'string' ? [] : at.fields().filter(([key]) => key !== 'name');
  const settings = Object.fromEntries(
    fields.map(([key, field]) => [key, readSetting(name, field, variables)]),
  );
  const { user } = settings;
  if (name === 'etcd' && (user === undefined) !== (settings['password'] === undefined))
    throw at.problem('the etcd client needs both user and password', 'set both, or neither');
  const { password, ...inferred } = inferLogin(name, services);
  const isSameUser = user === undefined || user === (inferred.user ?? 'default');
  const defaults = { ...inferred, ...(isSameUser && password !== undefined && { password }) };
  return Object.assign(readyClientWith(name, settings, defaults), {
    variables: () => variables.used,
  });
}

function readSetting(client: string, at: LocatedValue, variables: ConfigVariables): Json {
  const names = [...COMMON_SETTINGS, ...Object.keys(clientSettings[client] ?? {})];
  if (!names.includes(at.key))
    throw at.problem(`the ${client} client does not support ${at.key}`, hintFor(at.key, names));
  if (at.key === 'tls')
    return (
      readTls(at.value as TlsSetting, variables, (field) => (at.field(field) ?? at).place) ?? false
    );
  const choices = clientSettings[client]?.[at.key];
  if (choices && !choices.includes(at.text())) {
    const message = `${at.key}: expected ${choices.join(' or ')}, got "${at.text()}"`;
    throw at.problem(message, hintFor(at.text(), choices));
  }
  variables.use(at.text(), at.place);
  const value = fillKnown(at.text(), variables.scope);
  if (client === 'redis' && at.key === 'database' && !/^\d*$/.test(value)) {
    const hint = 'Redis numbers its databases from 0';
    throw at.problem(`database: expected a number, got "${at.text()}"`, hint);
  }
  return value;
}

function inferLogin(client: string, services: readonly ComposeService[]): Credentials {
  const known = services.find((service) => clientOfService(service) === client);
  const patroni = client === 'postgresql' ? services.find(runsPatroni) : undefined;
  return {
    ...(known && credentialsOf(client, known)),
    ...(patroni && patroniCredentials(patroni)),
  };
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
): Pick<SystemDefinition, 'status' | 'roles' | 'automaticFailover'> {
  const { status, roles, database } = (client ?? {}) as Partial<ReadyClientMaker>;
  const reported = { ...(status && { status }), ...(roles && { roles }) };
  if (database === 'redis' && !requiresFailover && served.length > 0) {
    if (!isReplicated(served) || !served.every(isRedisServer)) return {};
    return { ...reported, ...(hasFixedRedisPrimary(all) && { automaticFailover: false }) };
  }
  if (database !== 'postgresql') return reported;
  if (!isReplicated(served) || !served.every(isPostgresqlServer)) return {};
  // PostgreSQL itself never promotes a standby.
  const isPlain = served.every((each) => clientOfService(each) === database && !runsPatroni(each));
  return { ...reported, ...(isPlain && { automaticFailover: false }) };
}

/** The failover that the database of a bundled client offers, whichever request reports the roles. */
export function failoverOfClient(
  client: ClientMaker | null,
  served: readonly ComposeService[],
): Pick<SystemDefinition, 'automaticFailover'> {
  const { database = null } = (client ?? {}) as Partial<ReadyClientMaker>;
  return offersFailover(database, served) ? { automaticFailover: true } : {};
}

function isPostgresqlServer(service: ComposeService): boolean {
  if (clientOfService(service) === 'postgresql' || runsPatroni(service)) return true;
  return service.ports.includes(5432) && !mayBeProxy(service);
}

function isRedisServer(service: ComposeService): boolean {
  const words = wordsOf(service);
  if (databaseOf(service) === 'redis' || isSentinel(words)) return true;
  if (words.some((word) => /(redis|valkey)-server/.test(word))) return true;
  return service.ports.some((port) => [6379, SENTINEL].includes(port)) && !mayBeProxy(service);
}

/** A proxy would report the role of the server behind it. */
function mayBeProxy(service: ComposeService): boolean {
  const names = `${service.name} ${imageNameOf(service) ?? ''}`;
  return /proxy|pool|bouncer|pgcat|odyssey|nginx|envoy|predixy|nutcracker/.test(names);
}
