// Chooses the nodes whose files are swept.

import { pointOf } from '../../../../nemeses/index.ts';
import type { NodeId } from '../../../node/types.ts';
import { isStockServer } from '../../../registry/node-kind.ts';
import { nodeNames } from '../../../system/node-names.ts';
import type { PointSession } from '../session.ts';

/** Nodes whose names differ only in a final number count as replicas, and the first stands for all. */
export function sweptNodes({
  spec,
  dependencies: { system },
  notes,
}: PointSession): readonly NodeId[] {
  const { exploration, plan } = spec;
  const all = nodeNames(spec);
  if (exploration === undefined) {
    const points = (plan ?? []).map((fault) => pointOf(fault)?.point);
    return all.filter((node) => points.some((one) => one?.kind === 'files' && one.node === node));
  }
  const skipsStock = system.recovery?.isApplication && exploration.selection.points === undefined;
  const stock = all.filter((node) => skipsStock && isStockServer(system, node));
  if (stock.length > 0)
    notes.add(`the files of ${stock.join(', ')} are swept only with --points files`);
  const rest = all.filter((node) => !stock.includes(node));
  const swept = rest.filter(
    (node) => rest.find((other) => stemOf(other) === stemOf(node)) === node,
  );
  if (swept.length < rest.length)
    notes.add(`the files of ${swept.join(', ')} are swept, but not those of the other replicas`);
  return swept;
}

function stemOf(node: NodeId): string {
  return node.replace(/\d+$/, '');
}
