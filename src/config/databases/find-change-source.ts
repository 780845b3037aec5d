// Finds the databases of a stack whose changed rows Ordeal can read.

import { changeSource, SERVER_READERS } from '../../clients/changes/change-source.ts';
import type { Server } from '../../clients/changes/server.ts';
import type { ChangeSource } from '../../clients/changes/types.ts';
import { serverNamed } from '../../registry/servers.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { credentialsOf, inferLogin } from '../compose/recognize/logins.ts';
import { instancesOf } from '../compose/recognize/service-names.ts';
import type { RuleTargets } from '../rules/targets.ts';
import { defaultPort, type FoundDatabase, findAllDatabases } from './find-database.ts';

/** Never throws, and reads no file: a problem surfaces when a watch needs that database. */
export function findChangeSource(system: LocatedValue, targets: RuleTargets): ChangeSource | null {
  const servers = findAllDatabases(targets)
    .filter(({ database }) => Object.hasOwn(SERVER_READERS, database.name))
    .map((found) => serverOf(system, found));
  return servers.length === 0 ? null : changeSource(servers);
}

function serverOf(system: LocatedValue, { database, services }: FoundDatabase): Server {
  return {
    name: services[0]!.name,
    kind: database.name,
    package: database.package,
    nodes: services.flatMap((service) => [service.name, ...instancesOf(service)]),
    targets(cluster) {
      // A manager of the server may define another superuser than the image does.
      const { user, password } = inferLogin(serverNamed(database.name), services).settings;
      const login = Object.assign(
        {},
        ...services.map((service) => credentialsOf(database.name, service)),
        user && { user },
        password && { password },
      );
      return services.flatMap((service) => {
        const port = defaultPort(system, service, database);
        return instancesOf(service).map((node) => ({ ...cluster.address(port, node), ...login }));
      });
    },
  };
}
