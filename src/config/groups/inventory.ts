// The names that `groups` can use, for each kind of system.

import { hintFor } from '../../base/suggest.ts';
import type { NodeId } from '../../node/types.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { instancesOf } from '../compose/recognize/service-names.ts';
import { wordsOf } from '../compose/recognize/service-view.ts';
import type { ComposeService } from '../compose/types.ts';
import type { RuleService } from '../rules/targets.ts';

export interface InventoryNode {
  readonly id: NodeId;
  readonly service: RuleService;
  /** Equal for nodes that run the same program. */
  readonly program: string;
  readonly isSpare: boolean;
}

export type Inventory = readonly InventoryNode[];

function sparesOf(system: LocatedValue): readonly string[] {
  return (system.field('membership')?.field('spares')?.items() ?? []).map((at) => at.text());
}

export function composeInventory(
  system: LocatedValue,
  services: readonly ComposeService[],
): Inventory {
  return services.flatMap((service) => {
    const [command, ...words] = wordsOf(service).flatMap((word) => word.split(/\s+/));
    const scripts = words.filter((word) => /\.([cm]?[jt]s|py|rb|sh|jar)$/.test(word));
    const program = JSON.stringify([service.process.sources, service.ports, command, scripts]);
    const isSpare = sparesOf(system).includes(service.name);
    return instancesOf(service).map((id) => ({ id, service, program, isSpare }));
  });
}

export function serverInventory(
  system: LocatedValue,
  nodes: readonly NodeId[],
  describe: (id: NodeId) => Pick<InventoryNode, 'service' | 'program'>,
): Inventory {
  const all = [...new Set([...nodes, ...sparesOf(system)])];
  return all.map((id) => ({ id, ...describe(id), isSpare: !nodes.includes(id) }));
}

function namesOf({ id, service }: InventoryNode): readonly string[] {
  return 'replicas' in service ? [service.name, id] : [id];
}

/** Throws an `InputError` with the position. `groups` are the other names that are valid there. */
export function nodesNamed(
  inventory: Inventory,
  at: LocatedValue,
  field: string,
  groups: readonly string[] = [],
): readonly NodeId[] {
  const found = inventory.filter((node) => namesOf(node).includes(at.text()));
  if (found.length > 0) return found.map(({ id }) => id);
  throw at.problem(
    `${field}: unknown ${groups.length > 0 ? 'group or node' : 'node'} ${at.text()}`,
    hintFor(at.text(), [...new Set([...groups, ...inventory.flatMap(namesOf)])]),
  );
}
