// Performs a database step on the current members of its service.

import type { Credentials } from '../../config/compose/credentials.ts';
import type { NodeId } from '../../node/types.ts';
import type { RowSource } from '../steps/source.ts';
import { fillKnown } from '../template.ts';
import type { Driver, Query } from './driver.ts';
import { queryPrimary } from './query-primary.ts';

export interface DatabaseQuery extends Omit<Query, 'scope'> {
  readonly database: { readonly package: string; readonly driver: Driver };
  readonly instances: readonly { readonly node: NodeId; readonly port: string }[];
  /** The login that the Compose file implies. */
  readonly inferred: Credentials;
  /** The fields of the login that the step sets, with their templates. */
  readonly overrides: readonly (readonly [string, string])[];
}

export function databaseSource({
  database,
  instances,
  inferred,
  overrides,
  template,
  expectsNoRows,
}: DatabaseQuery): RowSource {
  return {
    packages: [database.package],
    async read(cluster, scope, signal) {
      const filled = overrides.map(([name, text]) => [name, fillKnown(text, scope)]);
      const credentials: Credentials = { ...inferred, ...Object.fromEntries(filled) };
      // Spares and removed nodes are left out.
      const members = instances.filter(
        ({ node }) => cluster.nodes.includes(node) || !cluster.allNodes.includes(node),
      );
      const servers = (members.length > 0 ? members : instances).map(({ node, port }) => ({
        ...cluster.address(port, node),
        ...credentials,
      }));
      return await queryPrimary(
        database.driver,
        servers,
        { template, scope, expectsNoRows },
        signal,
      );
    },
  };
}
