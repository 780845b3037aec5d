// The clients of the bundled database suites, adapted to users' deployments of these databases.

import { createRealClock, sleep, within } from '../../base/clock.ts';
import type { DriverUser } from '../../base/drivers.ts';
import { assert, InputError } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';
import { START_WITHIN_MS } from '../../base/start-limit.ts';
import { hintFor } from '../../base/suggest.ts';
import type {
  ClientLinks,
  HookLinks,
  Links,
  SecretLinks,
  StatusAnswer,
  SystemDefinition,
} from '../../config/definition.ts';
import type { NodeId } from '../../node/types.ts';
import { loadSuite } from '../../registry/suites.ts';
import { isLeaderRole } from '../../system/roles.ts';
import type { ClientMaker } from '../client-maker.ts';
import { portName } from '../known-servers.ts';
import { settled } from '../options.ts';
import { accessProblemOf } from '../tls/access-problem.ts';
import { checkTls } from '../tls/check-tls.ts';
import { tlsContextOf } from '../tls/context.ts';
import { AccessError, guardAccess } from '../tls/guard-access.ts';
import type { TlsSetting } from '../tls/settings.ts';
import { tlsVariables } from '../tls/variables.ts';
import { Login } from './login.ts';
import { secureLinks } from './secure-links.ts';
import { type Survey, surveyNodes } from './survey.ts';

/** Metadata of a bundled database client, available without loading the client. */
export interface ReadyClient {
  readonly workloads: readonly string[];
  readonly packages: readonly string[];
  /** Option overrides for a deployment mode in which the client must behave differently. */
  readonly options?: JsonObject;
  /** The roles that nodes can report. */
  readonly roles?: readonly string[];
  /** Whether every deployment of this database replaces a lost leader. */
  readonly failsOver?: true;
  /** Whether the client can query a node's clock. */
  readonly tellsTime?: boolean;
}

/** The bundled database clients, by name. */
export const readyClients: ReadonlyMap<string, ReadyClient> = new Map([
  [
    'etcd',
    {
      workloads: ['register', 'list-append', 'lock', 'lease', 'fenced-register', 'watch', 'set'],
      packages: [],
      // Only the suite has the invariant that compares hashes. A compaction affects all of a user's keys.
      options: { hashes: 'off', compaction: 'off' },
      roles: ['leader', 'follower'],
      failsOver: true,
    },
  ],
  [
    'postgresql',
    {
      workloads: ['list-append', 'rw-register', 'set', 'register', 'append'],
      packages: ['pg'],
      roles: ['leader', 'follower'],
      tellsTime: true,
    },
  ],
  [
    'redis',
    // Its locks want nodes that know nothing of each other.
    {
      workloads: ['set', 'register'],
      packages: ['ioredis'],
      options: { primary: 'asked' },
      roles: ['primary', 'replica', 'sentinel'],
      tellsTime: true,
    },
  ],
]);

/** A server may take connections before it serves. */
const SETUP_EVERY_MS = 200;
/** Less than a setup may take: what is in the way is then told, not that it took too long. */
const SETUP_MS = 20_000;
/** A running cluster has its accounts, except one from the system's `setup` that is replicating. */
const ATTACHED_LOGIN_MS = 1_000;
/** A status request opens a connection, and TLS with a login more than doubles its round trips. */
const TLS_STATUS_MS = 1_000;
/** Longer than the drivers' own limits for a connection, whose errors are more specific. */
const SURVEY_MS = 5_000;
/** The ports on which a connection starts with the TLS handshake. PostgreSQL negotiates TLS. */
const TLS_PORTS: Readonly<Record<string, string>> = { etcd: 'client', redis: 'redis' };

/**
 * Returns the bundled client for a database: `etcd`, `postgresql` or `redis`. It uses a node's
 * first port, unless a port has the name that the client expects. `options` accepts `user`,
 * `password`, `database`, `port`, `tls`, and the options that `ordeal list` shows for this database.
 */
export function readyClient(name: string, options: JsonObject = {}): ClientMaker {
  return readyClientWith(name, options, {});
}

export interface ReadyClientMaker extends ClientMaker, DriverUser {
  /** Its key in `readyClients`. */
  readonly database: string;
  readonly failsOver: true | undefined;
}

/** `inferred` is the login that a Compose file implies. `options` override it. */
export function readyClientWith(
  name: string,
  options: JsonObject,
  inferred: JsonObject,
): ReadyClientMaker {
  const known = readyClients.get(name);
  const login = new Login(name);
  const adapt = <L extends Links & Partial<SecretLinks>>(
    links: L,
    system: SystemDefinition,
    defaults: JsonObject = login.accepted,
  ): L => {
    const all = { ...defaults, ...links.options, ...known?.options, ...inferred, ...options };
    return { ...links, options: settled(system, all) };
  };
  const { port } = options;
  const chosenPort = typeof port === 'number' ? portName(port) : port?.toString();
  const secure = <L extends Links>(links: L): L =>
    secureLinks(name, withAnyPort(links, chosenPort), options);
  const roleOf = async (node: HookLinks, signal: AbortSignal): Promise<StatusAnswer | null> => {
    const system = await databaseOf(name);
    const answer = await login.attempt((user) =>
      system.status?.(adapt(node, system, user), signal),
    );
    if (answer == null || name !== 'postgresql') return answer ?? null;
    return { ...answer, role: isLeaderRole(answer.role) ? 'leader' : 'follower' };
  };
  const status = async (links: HookLinks, signal: AbortSignal): Promise<StatusAnswer | null> => {
    const node = secure(links);
    try {
      return await guardAccess(node, () => roleOf(node, signal), TLS_PORTS[name]);
    } catch (error) {
      // The server is up. The system's setup may create the account; if not, `setup` reports this.
      if (accessProblemOf(error)?.kind === 'login' || withholdsRole(error)) return { role: 'node' };
      throw error;
    }
  };
  /** Several primaries at the start may be unrelated servers, of which clients must use only one. */
  let unrelated: readonly NodeId[] = [];
  const survey = async (cluster: HookLinks, signal: AbortSignal): Promise<Survey> => {
    const system = await databaseOf(name);
    const logIn = (node: HookLinks, limit: AbortSignal): Promise<StatusAnswer | null> =>
      name === 'etcd' ? readFromEtcd(system, adapt(node, system), limit) : roleOf(node, limit);
    return surveyNodes(
      cluster.nodes.map((home) => secure({ ...cluster, home })),
      (node) => within(createRealClock(), SURVEY_MS, (limit) => logIn(node, limit), signal),
      TLS_PORTS[name],
    );
  };
  /** `hidden` are the servers that take no clients. They may refuse the login of the clients. */
  const prepare = async (
    cluster: HookLinks,
    hidden: readonly NodeId[],
    signal: AbortSignal,
  ): Promise<Survey> => {
    const system = await databaseOf(name);
    if (system.setup === undefined) return survey(cluster, signal);
    const isAlone = cluster.nodes.length === 1;
    // The suite's setup would wait for a standby that refuses the login.
    if (!isAlone && tlsContextOf(cluster).isAttached) await survey(cluster, signal);
    try {
      const all = secure({ ...cluster, nodes: [...cluster.nodes, ...hidden] });
      await login.attempt((user) => system.setup?.(adapt(all, system, user), signal));
    } catch (error) {
      if (!isAlone) await survey(cluster, signal);
      const problem = accessProblemOf(error);
      throw problem === null
        ? error
        : new AccessError(isAlone ? cluster.home : 'the primary', problem);
    }
    return isAlone ? [] : survey(cluster, signal);
  };
  const open: ClientMaker = async (links) => {
    const system = await databaseOf(name);
    if (system.client === undefined) throw new InputError({ message: `${name} has no client` });
    const [home = links.home, ...others] = unrelated;
    // The Redis client uses the primary that answers first, which need not be its home.
    const nodes = links.nodes.filter((node) => name !== 'redis' || !others.includes(node));
    return system.client(adapt(secure({ ...links, home, nodes }), system));
  };
  return Object.assign(open, {
    database: name,
    failsOver: known?.failsOver,
    // The attempt that succeeds may start late, and then wait for replicas.
    setupMs: SETUP_MS,
    ...{ workloads: known?.workloads ?? [], packages: known?.packages ?? [] },
    drivers: () => known?.packages ?? [],
    ...(options['tls'] ? { statusTimeoutMs: TLS_STATUS_MS, usesTls: true } : {}),
    variables: (folder: string) => tlsVariables(options['tls'] as TlsSetting | undefined, folder),
    check() {
      if (readyClients.has(name)) return checkTls(options['tls']);
      const hint = hintFor(name, [...readyClients.keys()]);
      return { field: name, message: `unknown bundled client '${name}'`, hint };
    },
    ...(known?.roles !== undefined && { roles: known.roles, status }),
    ...(known?.tellsTime === true && {
      async clock(node: HookLinks, signal: AbortSignal) {
        const system = await databaseOf(name);
        assert(system.clock !== undefined, `${name} tells the time`);
        return system.clock(adapt(secure(node), system), signal);
      },
    }),
    async setup(cluster: HookLinks, signal: AbortSignal, servers?: readonly NodeId[]) {
      // Throws if the port is not declared.
      if (chosenPort !== undefined) cluster.address(chosenPort);
      const hidden = servers?.filter((node) => !cluster.nodes.includes(node)) ?? [];
      const surveyHidden = (): Promise<Survey> =>
        survey({ ...cluster, nodes: hidden }, signal).catch(() => []);
      const clock = createRealClock();
      const end = clock.now() + SETUP_MS * 1e6;
      const { isAttached, startWithinMs = 0 } = tlsContextOf(cluster);
      const loginMs = isAttached ? ATTACHED_LOGIN_MS : Math.max(SETUP_MS, startWithinMs);
      const loginEnd = clock.now() + loginMs * 1e6;
      // A gateway accepts connections long before its servers have a primary.
      const retryMs = startWithinMs || (hidden.length > 0 && !isAttached ? START_WITHIN_MS : 0);
      const retryEnd = Math.max(end, clock.now() + retryMs * 1e6);
      login.reset();
      for (;;) {
        try {
          let statuses = await prepare(cluster, hidden, signal);
          while (
            isForming([...statuses, ...(await surveyHidden())]) &&
            !signal.aborted &&
            clock.now() < end
          ) {
            await sleep(clock, SETUP_EVERY_MS, signal);
            statuses = await survey(cluster, signal);
          }
          // Declared groups are related, and each of their gateways appears to be a primary.
          unrelated = servers === undefined ? unrelatedPrimaries(cluster.nodes, statuses) : [];
          return;
        } catch (error) {
          const isRefused = error instanceof AccessError;
          if (isRefused && (error.kind === 'tls' || clock.now() > loginEnd)) throw error;
          await sleep(clock, SETUP_EVERY_MS, signal);
          if (signal.aborted || (!isRefused && clock.now() > retryEnd)) throw error;
        }
      }
    },
  });
}

/** A status needs no login, so a read tests it. The client uses any member, whatever its role. */
async function readFromEtcd(
  system: SystemDefinition,
  node: Links,
  signal: AbortSignal,
): Promise<null> {
  const links = { ...node, options: { ...node.options, reads: 'serializable' } };
  const client = await system.client?.(links as Links as ClientLinks);
  await Object(client).register.read('ordeal-login', { signal });
  return null;
}

/** Redis takes writes several seconds before its replicas could replace a primary. */
function isForming(statuses: Survey): boolean {
  return (
    statuses.length > 1 && statuses.some((status) => status?.details?.['awaits'] !== undefined)
  );
}

function unrelatedPrimaries(nodes: readonly NodeId[], statuses: Survey): readonly NodeId[] {
  const primaries = nodes.filter(
    (_, index) => isLeaderRole(statuses[index]?.role) && statuses[index]?.shard === undefined,
  );
  return primaries.length > 1 ? primaries : [];
}

/** Whether a server answered ioredis without a role: an ACL forbids INFO, or it is not Redis. */
function withholdsRole(error: unknown): boolean {
  return error instanceof Error && ['ReplyError', 'ParserError'].includes(error.name);
}

async function databaseOf(name: string): Promise<SystemDefinition> {
  const { config } = await loadSuite(name);
  return config.systems[0] as SystemDefinition;
}

const PATRONI_API_PORT = 'port-8008';

/** Prefers the `chosen` port, and uses a node's first port in place of a name that the node does not have. */
function withAnyPort<L extends Links>(links: L, chosen: string | undefined): L {
  const nameFor = (port: string, node = links.home): string => {
    const ports = Object.keys(links.addresses[node] ?? {});
    if (chosen !== undefined && ports.includes(chosen)) return chosen;
    if (port === 'sql' && ports[0] === PATRONI_API_PORT && ports.includes('postgresql'))
      return 'postgresql';
    return ports.includes(port) ? port : (ports[0] ?? port);
  };
  return {
    ...links,
    address: (port, node = links.home) => links.address(nameFor(port, node), node),
    url: (port, node = links.home) => links.url(nameFor(port, node), node),
  };
}
