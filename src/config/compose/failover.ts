// Infers from the services of a Compose file whether their database replaces a lost primary.

import { clientOfService, imageNameOf, isSentinel, runsPatroni, wordsOf } from './known-images.ts';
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

export function isReplicated(services: readonly ComposeService[]): boolean {
  return services.reduce((sum, { replicas }) => sum + replicas, 0) >= 2;
}
