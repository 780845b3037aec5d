// Tells the servers of a bundled client from the proxies and other services beside them.

import { knownServers, SENTINEL } from '../../clients/known-servers.ts';
import {
  clientOfService,
  databaseOf,
  imageNameOf,
  isSentinel,
  programOf,
  runsPatroni,
  wordsOf,
} from './known-images.ts';
import type { ComposeService } from './types.ts';

/** The bundled client for the server that a service is known to run. */
export function serverOf(service: ComposeService): string | null {
  if (isEtcdProxy(service)) return null;
  if (programOf(service) === 'etcd') return 'etcd';
  if (/^(redis|valkey)-(server|sentinel)$/.test(programOf(service))) return 'redis';
  return runsPatroni(service) ? 'postgresql' : databaseOf(service);
}

/** The declared ports of a service, or else the usual port of its server. */
export function serverPorts(service: ComposeService): readonly number[] {
  if (service.ports.length > 0) return service.ports;
  if (isSentinel(wordsOf(service))) return [SENTINEL];
  const database = serverOf(service);
  return Object.values(knownServers.find(({ client }) => client === database)?.ports ?? {});
}

/** Whether a service looks like a server of this database, even if its image is not known. */
export function mayRun(database: string | null, service: ComposeService): boolean {
  if (database === 'postgresql') return isPostgresqlServer(service);
  if (database === 'redis') return isRedisServer(service);
  const server = serverOf(service);
  return server === null ? !isEtcdProxy(service) && !mayBeProxy(service) : server === database;
}

function isEtcdProxy(service: ComposeService): boolean {
  return /\b(grpc-proxy|gateway) start\b/.test(wordsOf(service).join(' '));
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
