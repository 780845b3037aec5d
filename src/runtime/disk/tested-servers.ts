// Selects the nodes whose first start is tested for missing syncs: see `FirstStart`.

import type { NodeId } from '../../node/types.ts';
import type { ClusterSpec } from '../types.ts';

/** The user of a stock image cannot change how it installs itself. */
export function testedServers({
  nodes,
  implementation,
  fileSystem,
}: ClusterSpec): readonly NodeId[] {
  if (implementation.kind !== 'server' || fileSystem?.syncFirstStart === true) return [];
  return nodes.filter((id) => !implementation.stockServers?.includes(id));
}
