// Clients that are there already, named by a word: those with which Ordeal tests the databases that
// come with it, for your own ways of running these.

import { createRealClock, sleep } from '../../base/clock.ts';
import { assert, InputError } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';
import { hintFor } from '../../base/suggest.ts';
import { loadSuite } from '../../registry/suites.ts';
import type { HookLinks, Links, SystemDefinition } from '../definition.ts';
import { settled } from '../own.ts';
import type { ClientMaker } from './client-maker.ts';

/** Metadata of a bundled database client, available without loading the client. */
export interface ReadyClient {
  readonly workloads: readonly string[];
  readonly packages: readonly string[];
  /** Option overrides for a deployment mode in which the client must behave differently. */
  readonly options?: JsonObject;
  /** The roles that nodes can report. Absent if some nodes may run a different program. */
  readonly roles?: readonly string[];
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
      roles: ['leader', 'follower'],
    },
  ],
  [
    'postgresql',
    {
      workloads: ['list-append', 'rw-register', 'set', 'register', 'append'],
      packages: ['pg'],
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
      tellsTime: true,
    },
  ],
]);

/** A server may take connections before it serves. */
const SETUP_EVERY_MS = 200;
/** Less than a setup may take: what is in the way is then told, not that it took too long. */
const SETUP_MS = 20_000;

/**
 * Returns the bundled client for a database: `etcd`, `postgresql` or `redis`. It uses a node's
 * first port, unless a port has the name that the client expects. `options` accepts `user`,
 * `password`, `database`, and the options that `ordeal list` shows for this database.
 */
export function readyClient(name: string, options: JsonObject = {}): ClientMaker {
  const known = readyClients.get(name);
  const adapt = <L extends Links>(links: L, system: SystemDefinition): L => ({
    ...withAnyPort(links),
    options: settled(system, { ...links.options, ...known?.options, ...options }),
  });
  const open: ClientMaker = async (links) => {
    const system = await databaseOf(name);
    if (system.client === undefined) throw new InputError({ message: `${name} has no client` });
    return system.client(adapt(links, system));
  };
  return Object.assign(open, {
    ...{ workloads: known?.workloads ?? [], packages: known?.packages ?? [] },
    check() {
      if (readyClients.has(name)) return null;
      const hint = hintFor(name, [...readyClients.keys()]);
      return { field: name, message: `unknown bundled client '${name}'`, hint };
    },
    ...(known?.roles === undefined
      ? {}
      : {
          roles: known.roles,
          async status(node: HookLinks, signal: AbortSignal) {
            const system = await databaseOf(name);
            return (await system.status?.(adapt(node, system), signal)) ?? null;
          },
        }),
    ...(known?.tellsTime === true && {
      async clock(node: HookLinks, signal: AbortSignal) {
        const system = await databaseOf(name);
        assert(system.clock !== undefined, `${name} tells the time`);
        return system.clock(adapt(node, system), signal);
      },
    }),
    async setup(cluster: HookLinks, signal: AbortSignal) {
      const system = await databaseOf(name);
      const clock = createRealClock();
      const end = clock.now() + SETUP_MS * 1e6;
      for (;;) {
        try {
          await system.setup?.(adapt(cluster, system), signal);
          return;
        } catch (error) {
          await sleep(clock, SETUP_EVERY_MS, signal);
          if (signal.aborted || clock.now() > end) throw error;
        }
      }
    },
  });
}

async function databaseOf(name: string): Promise<SystemDefinition> {
  const { config } = await loadSuite(name);
  return config.systems[0] as SystemDefinition;
}

/** A port that a node does not have by this name is its first one. */
function withAnyPort<L extends Links>(links: L): L {
  const nameFor = (port: string, node = links.home): string => {
    const ports = Object.keys(links.addresses[node] ?? {});
    return ports.includes(port) ? port : (ports[0] ?? port);
  };
  return {
    ...links,
    address: (port, node = links.home) => links.address(nameFor(port, node), node),
    url: (port, node = links.home) => links.url(nameFor(port, node), node),
  };
}
