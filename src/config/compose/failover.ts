// Infers from the services of a Compose file whether their database replaces a lost primary.

import {
  clientOfService,
  imageNameOf,
  isSentinel,
  runsPatroni,
  settingsOf,
  wordsOf,
} from './known-images.ts';
import type { ComposeService } from './types.ts';

const POSTGRESQL_MANAGER = /repmgr|stolon|auto[_-]failover/;

/** `served` are the services to which the bundled `client` connects. False if it is not known. */
export function offersFailover(client: string | null, served: readonly ComposeService[]): boolean {
  switch (client) {
    case 'etcd':
      return isReplicated(served);
    case 'postgresql':
      return isReplicated(
        served.filter(
          (each) => runsPatroni(each) || POSTGRESQL_MANAGER.test(imageNameOf(each) ?? ''),
        ),
      );
    case 'redis':
      return (
        served.some((each) => isSentinel(wordsOf(each))) &&
        isReplicated(served.filter((each) => clientOfService(each) === client))
      );
    default:
      return false;
  }
}

/** Whether a service creates a Redis Cluster with replicas, by `redis-cli` or Bitnami's variable. */
export function createsReplicatedShards(service: ComposeService): boolean {
  return /cluster[_-]replicas[\s="']+[1-9]/i.test(settingsOf(service));
}

/** Whether nothing promotes a replica among `servers`. `all` are the services of the project. */
export function hasFixedPrimary(
  database: string | null,
  servers: readonly ComposeService[],
  all: readonly ComposeService[],
): boolean {
  if (database === 'redis') return hasFixedRedisPrimary(all);
  // PostgreSQL itself never promotes a standby.
  const isPlain = (each: ComposeService): boolean =>
    clientOfService(each) === 'postgresql' && !runsPatroni(each);
  return servers.length > 0 && servers.every(isPlain);
}

/** Whether a whole project is a Redis primary and its replicas, with nothing that could promote one. */
export function hasFixedRedisPrimary(all: readonly ComposeService[]): boolean {
  const settings = all.map((each) => `${each.name} ${settingsOf(each)}`).join('\n');
  return (
    all.every((each) => clientOfService(each) === 'redis') &&
    /--(replicaof|slaveof)\b|_REPLICATION_MODE=/.test(settings) &&
    !/sentinel/i.test(settings)
  );
}

export function isReplicated(services: readonly ComposeService[]): boolean {
  return services.reduce((sum, { replicas }) => sum + replicas, 0) >= 2;
}
