// Connects the client setting `form` to the members that its driver joins into a cluster.

import { InputError } from '../base/errors.ts';
import { nodesWithClients } from '../clients/client-nodes.ts';
import type { FormingMember } from '../clients/ready/formation.ts';
import type { ReadyClientMaker } from '../clients/ready/ready-client.ts';
import type { NodeId } from '../node/types.ts';
import type { ClusterFormation } from '../system/formation.ts';
import { usualNodes } from '../system/node-names.ts';
import { CLUSTER, isMember } from './groups/declared.ts';
import { callHook } from './guards/call-hook.ts';
import type { OwnSystem } from './own.ts';

/** Throws an `InputError` with the position, unless Ordeal starts the nodes from a Compose file. */
export function formationOf(own: OwnSystem): ClusterFormation | undefined {
  const { definition, serviceOf, runs, isSameKind } = own;
  const { facts, formCluster } = (definition.client ?? {}) as Partial<ReadyClientMaker>;
  if (formCluster === undefined || facts === undefined) return undefined;
  if (serviceOf === undefined) {
    const isAttached = 'attach' in definition.node;
    const cause = isAttached ? 'Ordeal never forms an attached cluster' : 'it needs a Compose file';
    throw new InputError({
      message: `${own.placeOfField(definition.name, 'form')}: form does not apply: ${cause}`,
      hint: `remove this setting${isAttached ? '' : ', and form the cluster in setup'}`,
    });
  }
  const cluster = definition[CLUSTER];
  const nodes = usualNodes(own.nodes);
  const served = nodesWithClients(own, nodes);
  const members = nodes.flatMap((node): FormingMember | [] => {
    const group = cluster?.groups.find((each) => isMember(cluster, each, node));
    const isCopy = (other: NodeId): boolean => isSameKind?.(other, node) === true;
    const belongs = cluster === undefined ? served.some(isCopy) : group?.database === facts.name;
    if (!(belongs || served.includes(node)) || !runs?.(node, facts)) return [];
    const { view: service } = serviceOf(node);
    const { kind, ports = [], usualPort } = facts.services?.describe?.(service) ?? {};
    const port = [...ports, usualPort, ...Object.values(facts.ports)].map(Number).find(Boolean);
    return {
      ...{ node, service, port: port ?? 0, isProxy: kind === 'proxy' },
      isWitness: group?.witnesses?.includes(node) ?? false,
      isVoter: group?.voters?.includes(node) ?? true,
    };
  });
  return {
    nodes: members.map(({ node }) => node),
    form: (access, signal) =>
      callHook(own, { path: ['client'], access, signal }, (links) =>
        formCluster({ ...links, members }, signal),
      ),
  };
}
