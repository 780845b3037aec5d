// Turns a server's facts and driver into the client of a user's system.

import type { DriverUser } from '../../base/drivers.ts';
import { InputError } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';
import { hintFor } from '../../base/suggest.ts';
import type { HookLinks, StatusAnswer } from '../../config/definition.ts';
import type { NodeId } from '../../node/types.ts';
import { loadDriver, serverNamed, servers } from '../../registry/servers.ts';
import type { SettingClaim } from '../../system/claims.ts';
import { isLeaderRole } from '../../system/roles.ts';
import type { ClientMaker, ClientProblem } from '../client-maker.ts';
import { type SecretUse, secretUses } from '../secret-reference.ts';
import { checkTls } from '../tls/check-tls.ts';
import { AccessError, guardAccess } from '../tls/guard-access.ts';
import type { TlsSetting } from '../tls/settings.ts';
import { tlsVariables } from '../tls/variables.ts';
import { DriverAccess } from './driver-access.ts';
import { type DriverHooks, driverHooks } from './driver-hooks.ts';
import { prepareCluster, SETUP_MS } from './prepare-cluster.ts';
import type { Server, ServerDriver } from './server-driver.ts';
import type { ReadyClient, ServerFacts } from './server-facts.ts';
import { statedSettings } from './setting-use.ts';
import { checkSettings, checkStrictSettings } from './settings.ts';
import { problemOf, type Survey } from './survey.ts';

/** The bundled database clients, by name. */
export const readyClients: ReadonlyMap<string, ReadyClient> = new Map(
  servers.flatMap(({ name, client }) => (client ? [[name, client] as const] : [])),
);

/** A status request opens a connection, and TLS with a login more than doubles its round trips. */
const TLS_STATUS_MS = 1_000;

/**
 * Returns the client for a bundled server, such as `etcd`, or for your own facts and driver.
 * `options` accepts `user`, `password`, `port`, `tls`, `maintenance`, and the server's settings.
 * With pods, a login setting may be `{ secret: NAME, key: KEY }`.
 */
export function readyClient(name: string | Server, options: JsonObject = {}): ClientMaker {
  return readyClientWith(name, options, {});
}

export interface ReadyClientMaker extends ClientMaker, DriverUser, DriverHooks {
  /** The name of its server. */
  readonly database: string;
  readonly facts: ServerFacts;
  /** Its settings that come from Secrets. */
  readonly secrets: readonly SecretUse[];
  /** A copy with the login that `infer` finds. A client that a config has wrapped or changed is kept. */
  withLogin(infer: (user?: string) => JsonObject): ClientMaker;
  /** Its own settings, and those that a run's `options` add. `defaults` are those of the system. */
  statedSettings(options: JsonObject, defaults: JsonObject): readonly SettingClaim[];
  readonly singleKeyWorkloads: readonly string[] | undefined;
  readonly waitsOnWallClock: boolean | undefined;
  readonly failsOver: true | undefined;
}

/** `inferred` is the login that a Compose file implies. `options` override it. */
export function readyClientWith(
  server: string | Server,
  options: JsonObject,
  inferred: JsonObject,
): ReadyClientMaker {
  const facts =
    typeof server === 'string'
      ? (serverNamed(server) ?? { name: server, title: server, ports: {} })
      : server.facts;
  const { name, client: known } = facts;
  const load = async (): Promise<ServerDriver> => {
    if (known === undefined) throw new InputError(unknownClient(name));
    return typeof server === 'string' ? loadDriver(facts) : server.driver;
  };
  const access = new DriverAccess(facts, load, options, inferred);
  const { workloads = [], packages = [], statusTimeoutMs = 0 } = known ?? {};
  const statusMs = Math.max(statusTimeoutMs, options['tls'] ? TLS_STATUS_MS : 0);
  let unrelated: readonly NodeId[] = [];
  const open: ClientMaker = async (links) => {
    const [home = links.home, ...others] = unrelated;
    const excluded = known?.unrelatedPrimaries === 'only-first' ? others : [];
    const nodes = links.nodes.filter((node) => !excluded.includes(node));
    return (await load()).client(access.adapt({ ...links, home, nodes }));
  };
  const maker: ReadyClientMaker = Object.assign(open, {
    database: name,
    facts,
    secrets: secretUses(options, ['client']),
    withLogin(this: ClientMaker, infer: (user?: string) => JsonObject): ClientMaker {
      const isChanged = Object.entries(this).some(([key, value]) => fields.get(key) !== value);
      if (this !== open || isChanged) return this;
      return readyClientWith(server, options, infer(options['user']?.toString()));
    },
    statedSettings: (given: JsonObject, defaults: JsonObject) =>
      statedSettings(known, options, given, access.optionsFor({ ...defaults, ...given })),
    singleKeyWorkloads: known?.singleKeyWorkloads,
    waitsOnWallClock: known?.waitsOnWallClock,
    failsOver: known?.failsOver,
    // The attempt that succeeds may start late, and then wait for replicas.
    setupMs: SETUP_MS,
    workloads,
    packages,
    drivers: () => packages,
    ...(known?.copies && { copies: known.copies }),
    ...(statusMs > 0 && { statusTimeoutMs: statusMs }),
    ...(options['tls'] ? { usesTls: true } : {}),
    variables: (folder: string) => tlsVariables(options['tls'] as TlsSetting | undefined, folder),
    check() {
      if (known === undefined) return unknownClient(name);
      return (
        checkTls(options['tls']) ??
        (known.otherOptions ? checkStrictSettings : checkSettings)(facts, options)
      );
    },
    ...(known?.roles !== undefined && {
      roles: known.roles,
      status: (links: HookLinks, signal: AbortSignal) => statusOf(access, links, signal),
    }),
    ...driverHooks(access, options),
    async setup(cluster: HookLinks, signal: AbortSignal, members?: readonly NodeId[]) {
      const hidden = members?.filter((node) => !cluster.nodes.includes(node)) ?? [];
      const statuses = await prepareCluster(access, cluster, hidden, signal);
      // Declared groups are related, and each of their gateways appears to be a primary.
      const mayBeUnrelated = members === undefined && known?.unrelatedPrimaries !== undefined;
      unrelated = mayBeUnrelated ? unrelatedPrimaries(cluster.nodes, statuses) : [];
    },
  });
  const fields: ReadonlyMap<string, unknown> = new Map(Object.entries(maker));
  return maker;
}

function unknownClient(name: string): ClientProblem {
  const hint = hintFor(name, [...readyClients.keys()]);
  return { field: name, message: `unknown bundled client '${name}'`, hint };
}

async function statusOf(
  access: DriverAccess,
  links: HookLinks,
  signal: AbortSignal,
): Promise<StatusAnswer | null> {
  const node = access.secure(links);
  const driver = await access.load();
  const request = (): Promise<StatusAnswer | null> =>
    access.attempt(node, (each) => driver.status(each, signal));
  try {
    return await guardAccess(node, request, access.facts.client?.tlsPort);
  } catch (error) {
    const problem = error instanceof AccessError ? null : problemOf(driver, error);
    if (problem?.kind === 'tls') throw new AccessError(links.home, problem);
    // The server is up. The system's setup may create the account; if not, `setup` reports this.
    if (problem !== null || driver.withholdsRole?.(error)) return { role: 'node' };
    throw error;
  }
}

function unrelatedPrimaries(nodes: readonly NodeId[], statuses: Survey): readonly NodeId[] {
  const primaries = nodes.filter(
    (_, index) => isLeaderRole(statuses[index]?.role) && statuses[index]?.shard === undefined,
  );
  return primaries.length > 1 ? primaries : [];
}
