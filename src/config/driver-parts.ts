// Adds the maintenance, invariants, outage step and advice of a server's driver to a user's system.

import { InputError } from '../base/errors.ts';
import { nodesWithClients } from '../clients/client-nodes.ts';
import type { ReadyClientMaker } from '../clients/ready/ready-client.ts';
import type { ServerFacts } from '../clients/ready/server-facts.ts';
import type { NodeId } from '../node/types.ts';
import { usualNodes } from '../system/node-names.ts';
import { isLeaderRole } from '../system/roles.ts';
import type { System } from '../system/system.ts';
import { factsNamed } from './compose/recognize/servers.ts';
import type { OutageHook } from './definition.ts';
import { failureDetectorsOf } from './failure-detectors.ts';
import { formationOf } from './formation.ts';
import { CLUSTER, isMember } from './groups/declared.ts';
import { callHook } from './guards/call-hook.ts';
import { lifecycleOf } from './lifecycle.ts';
import { maintenanceOf } from './maintenance.ts';
import type { OwnSystem } from './own.ts';

/** A command, an invariant or a step of the config replaces the driver's of the same name. */
export function withDriverParts(system: System, own: OwnSystem): System {
  const { definition } = own;
  const { maintenance, invariants, afterOutage, advice, singleKeyWorkloads, unchecked } =
    clientOf(own);
  const { facts } = clientOf(own);
  const { standbyClientsMax, gateOperationsPerKey } = facts?.client ?? {};
  const needsStep = afterOutage && !system.afterOutage && !('attach' in definition.node);
  if (needsStep && 'kubernetes' in definition.node) {
    throw new InputError({
      message: `${own.placeOfField(definition.name, 'client')}: this client's bootstrap after an outage restarts a server with other arguments, which a pod does not permit`,
      hint: 'remove that setting; let the deployment recover by itself, or add afterOutage.run',
    });
  }
  // The roles of a driver cover all of its deployments, also those with a leader.
  const isLeaderless =
    system.recovery?.topology === 'leaderless' &&
    clientOf(own).facts?.client?.hasLeaderlessMode === true &&
    String(system.roles) === String(clientOf(own).roles);
  const commands = (): NonNullable<System['maintenance']> => {
    const all = [...usualNodes(own.nodes), ...(own.spares ?? [])];
    const nodes = dataServers(own, all);
    return maintenanceOf(own, maintenance).map((each) =>
      nodes.length < all.length ? { ...each, nodes } : each,
    );
  };
  const step: OutageHook = (links, signal) => {
    const members = dataServers(own, links.members);
    const [home] = members;
    return home && afterOutage?.({ ...links, members, home }, signal);
  };
  const failureDetectors = failureDetectorsOf(own, (node) => factsOf(own, node) === facts);
  const formation = formationOf(own);
  return {
    ...system,
    ...(formation && { formation }),
    ...(isLeaderless && { roles: system.roles.filter((role) => !isLeaderRole(role)) }),
    ...(clientOf(own).waitsOnWallClock &&
      system.implementation.kind === 'server' && {
        implementation: { ...system.implementation, waitsOnWallClock: true },
      }),
    ...(singleKeyWorkloads && { singleKeyWorkloads }),
    ...(standbyClientsMax !== undefined && { standbyClientsMax }),
    ...(gateOperationsPerKey && { gateOperationsPerKey }),
    ...(facts && {
      snapshotRemedy: facts.snapshotRemedy ?? `no setting of ${facts.title} is known to force one`,
    }),
    // Another server may speak the client's protocol.
    ...(facts?.withoutSnapshots &&
      usualNodes(own.nodes).some((node) => factsOf(own, node)?.name === facts.name) && {
        withoutSnapshots: facts.withoutSnapshots,
      }),
    ...(failureDetectors && { failureDetectors }),
    ...(unchecked && { unchecked }),
    ...(system.copies && !facts && { promisesCopies: true }),
    ...(maintenance && { maintenance: byName(commands(), system.maintenance) }),
    ...(invariants && { invariants: byName(invariants, system.invariants) }),
    ...(needsStep && lifecycleOf({ ...own, definition: { ...definition, afterOutage: step } })),
    ...(advice && {
      advice: async (access, signal) =>
        callHook(own, { path: ['client'], access, signal }, (links) => {
          const nodes = [
            ...new Set([...nodesWithClients(own, links.nodes), ...dataServers(own, links.nodes)]),
          ];
          return advice({ ...links, nodes, home: nodes[0] ?? links.home }, signal);
        }),
    }),
  };
}

/** The facts of the server that a node runs, if its group or the client names one. */
export function factsOf(own: OwnSystem, node: NodeId): ServerFacts | undefined {
  const facts = declaredFacts(own, node);
  return facts && own.runs?.(node, facts) !== false ? facts : undefined;
}

function declaredFacts(own: OwnSystem, node: NodeId): ServerFacts | undefined {
  const cluster = own.definition[CLUSTER];
  const { facts } = clientOf(own);
  if (cluster === undefined) return dataServers(own, [node]).length > 0 ? facts : undefined;
  const name = cluster.groups.find((group) => isMember(cluster, group, node))?.database;
  return name ? factsNamed(name, own.definition.client) : undefined;
}

function clientOf({ definition }: OwnSystem): Partial<ReadyClientMaker> {
  return (definition.client ?? {}) as Partial<ReadyClientMaker>;
}

/** The nodes that run the client's server and hold its data. */
function dataServers(own: OwnSystem, nodes: readonly NodeId[]): readonly NodeId[] {
  const cluster = own.definition[CLUSTER];
  if (cluster === undefined) return nodesWithClients(own, nodes);
  const electors = cluster.groups.map(({ electedBy }) => electedBy);
  const groups = cluster.groups.filter(
    ({ name, database }) => database === clientOf(own).database && !electors.includes(name),
  );
  return nodes.filter((node) =>
    groups.some((group) => isMember(cluster, group, node) && !group.witnesses?.includes(node)),
  );
}

function byName<T extends { readonly name: string }>(
  defaults: readonly T[],
  own: readonly T[] = [],
): readonly T[] {
  return [...own, ...defaults.filter(({ name }) => own.every((each) => each.name !== name))];
}
