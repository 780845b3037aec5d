// Which nemeses can strike a system where it runs, and what stands in the way of the others.

import { findNemesis, nemeses } from '../../nemeses/index.ts';
import { createRandom, type Random } from '../base/random.ts';
import { type KindName, runtimesWith } from '../runtime/deployment/abilities.ts';
import type { Capabilities, RuntimeName } from '../runtime/types.ts';
import { nodeNames, usualNodes } from '../system/node-names.ts';
import type { System } from '../system/system.ts';
import { type Lack, missingFor } from './capabilities.ts';
import { type Need, type Nemesis, NO_TOLERANCE } from './vocabulary/nemesis.ts';

/**
 * Names of all that a search uses by default: those of zones only where the system has some, and
 * none that needs real servers or an explicit request.
 */
export function nemesesFor({ zones }: System): readonly string[] {
  return nemeses
    .filter(({ needsZones }) => needsZones !== true || zones !== undefined)
    .filter(({ needsServers, onRequestOnly }) => needsServers !== true && onRequestOnly !== true)
    .map(({ name }) => name);
}

/** Whether a nemesis would put this system's data on Ordeal's file system. */
export function mountsFiles(name: string, system: System): boolean {
  return system.disks?.fileSystem !== undefined && findNemesis(name, system)?.filesIn !== undefined;
}

/** Their draws differ in what they need. */
const DRAWS = 8;

export interface NemesisChance {
  readonly name: string;
  /** Why it cannot be done; null where it can. */
  readonly obstacle: Lack | null;
}

/** Of all that can strike a system with its usual nodes. */
export function chancesOf(system: System, capabilities: Capabilities): readonly NemesisChance[] {
  const nodes = usualNodes(system.nodes);
  const others = [
    ...nemeses.filter(({ needsServers, onRequestOnly }) => needsServers ?? onRequestOnly),
    ...(system.faults ?? []),
  ];
  const names = [...new Set([...nemesesFor(system), ...others.map(({ name }) => name)])];
  const random = createRandom(0);
  return names.flatMap((name): NemesisChance[] => {
    const nemesis = findNemesis(name, system);
    if (nemesis === null || nodes.length < (nemesis.nodesMin ?? 1)) return [];
    if (nemesis.needsPods && missingFor('cut-outside', capabilities) !== null) return [];
    return [{ name, obstacle: obstacleTo(nemesis, { system, nodes }, capabilities, random) }];
  });
}

/** Why a runtime cannot inject a nemesis's faults into these nodes; null if it can. */
export function obstacleTo(
  nemesis: Nemesis,
  { system, nodes }: { readonly system: System; readonly nodes: readonly string[] },
  capabilities: Capabilities,
  random = createRandom(0),
): Lack | null {
  const unsupported = nemesis.procedure?.obstacle({ system, nodes }) ?? null;
  if (unsupported !== null) return { available: false, ...unsupported };
  const needs = sampledNeeds(nemesis, random, nodes, system.disks);
  return needs.flatMap((need) => missingFor(need, capabilities) ?? [])[0] ?? null;
}

/** The runtimes that can inject a nemesis's faults into nodes of one kind. */
export function runtimesFor(nemesis: Nemesis, kind: KindName): readonly RuntimeName[] {
  // A Maelstrom program declares neither members nor versions.
  if (kind === 'speaker' && nemesis.procedure !== undefined) return [];
  const supporting = (draw = nemesis.draw): readonly RuntimeName[] =>
    runtimesWith(
      sampledNeeds({ ...nemesis, draw }, createRandom(0), nodeNames({ nodes: 5 })),
      kind,
    );
  const hasPods = (runtime: RuntimeName): boolean => ['attach', 'kubernetes'].includes(runtime);
  const started = supporting().filter((runtime) => !hasPods(runtime));
  // Pods have no relay, and their systems no members, versions or zones.
  if (nemesis.procedure !== undefined || nemesis.needsZones) return started;
  return [...started, ...supporting(nemesis.drawWithoutRelay).filter(hasPods)];
}

/** The abilities that the faults of a nemesis can need. */
export function sampledNeeds(
  nemesis: Nemesis,
  random: Random,
  nodes: readonly string[],
  tolerance: System['disks'] = NO_TOLERANCE,
): readonly Need[] {
  const sampled = Array.from({ length: DRAWS }, () => nemesis.draw(random, nodes, tolerance));
  return sampled.flatMap((fields) => nemesis.needs(fields));
}
