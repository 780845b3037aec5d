// Adapts a stored spec to the current config, and to the software that a command selects.

import { nodeKindOf } from '../registry/node-kind.ts';
import type { Registry } from '../registry/registry.ts';
import { withStatedSettings } from '../run/judging/guarantee.ts';
import { partsOf } from '../run/parts.ts';
import type { RunSpec } from '../run/types.ts';
import { type Chosen, chooseParts } from '../spec/choose-parts.ts';
import { clientsNeeded } from '../spec/make-spec.ts';
import { checkPlan } from '../spec/plan-file.ts';
import type { SpecSettings } from '../spec/request.ts';
import { nodeNames } from '../system/node-names.ts';
import { neededVariables } from '../system/variables.ts';
import { fitPlan } from './cluster-change.ts';
import type { Reproduction } from './types.ts';

/** Each replaces the stored value. Options are replaced one by one. */
export interface Overrides extends Pick<SpecSettings, 'options' | 'bugs' | 'image' | 'binary'> {
  readonly runtime?: RunSpec['runtime'] | undefined;
}

/**
 * Throws an `OrdealError` if the config no longer has something that the spec names, other than a node.
 * The result's `change` reports that.
 */
export function currentReproduction<T extends Pick<Reproduction, 'spec' | 'groups'>>(
  reproduction: T,
  registry: Registry,
  overrides: Overrides,
): T & Pick<Reproduction, 'change'> {
  const stored = reproduction.spec;
  const { finding: _finding, variables: _variables, ...kept } = stored;
  const { image, binary, bugs = stored.bugs, runtime = stored.runtime } = overrides;
  const members = membersOf(stored, registry);
  const chosen = chooseParts(
    {
      ...{ system: stored.system, workload: stored.workload, nodes: members.nodes, nemesis: [] },
      ...{ image, binary, bugs, options: { ...stored.options, ...overrides.options } },
    },
    registry,
  );
  const { system, options, program } = chosen;
  const variables = neededVariables(system.variables?.());
  const nodes = nodeNames({ ...stored, ...members });
  const { concurrency, unserved } = clientsOn(nodes, stored, chosen);
  const { plan, change } = fitPlan(reproduction, nodes, system, unserved);
  const spec: RunSpec = {
    ...{ ...kept, ...members, plan, concurrency, runtime, bugs, options },
    ...(program && { program }),
    ...(variables.length > 0 && { variables }),
  };
  if (change?.isRunnable !== false) checkPlan('/spec/plan', spec.plan ?? [], { ...spec, system });
  // A stored setting may have come from a flag, and a weaker check would report the finding as gone.
  return { ...reproduction, spec: withStatedSettings(spec, system), ...(change && { change }) };
}

/**
 * Clients are assigned to the nodes in order, so with other nodes the plan's target may get none. A script
 * or a custom workload relies on its number of clients, and then leaves `unserved` nodes.
 */
function clientsOn(
  nodes: readonly string[],
  stored: RunSpec,
  chosen: Chosen,
): { readonly concurrency: number; readonly unserved: number } {
  const { concurrency: before, script } = stored;
  if (nodes.join() === nodeNames(stored).join()) return { concurrency: before, unserved: 0 };
  const exact = { ...chosen, request: { ...chosen.request, concurrency: before } };
  const concurrency = script === null ? Math.max(before, clientsNeeded(exact)) : before;
  const served = chosen.system.clientNodes?.(nodes, chosen.options).length ?? 0;
  const needed = chosen.workload.needsNoClient ? 0 : served;
  return { concurrency, unserved: Math.max(0, needed - concurrency) };
}

/** A fix may add or remove a service. Only the names of Maelstrom nodes do not come from the config. */
function membersOf(stored: RunSpec, registry: Registry): Pick<RunSpec, 'nodes' | 'names'> {
  const { system } = partsOf(stored, registry);
  const { nodes, recovery } = system;
  if (nodes.names === undefined || nodeKindOf(system, stored).kind === 'speaker')
    return { nodes: stored.nodes };
  const isFixed = nodes.isFixed ?? (recovery?.isApplication && nodes.default === nodes.minimum);
  const names = nodes.names(isFixed ? nodes.default : Math.max(stored.nodes, nodes.minimum));
  return { nodes: names.length, names };
}
