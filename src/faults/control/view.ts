// The view of the cluster against which a fault's targets are resolved.

import type { NodeId } from '../../node/types.ts';
import { minorityOf, toleratedOf } from '../../system/quorum.ts';
import { changesNodes } from '../plan/changes.ts';
import type { ClusterView } from '../vocabulary/cluster-view.ts';
import type { ControllerParts } from './parts.ts';

/** `there` is the node on which a trigger has just fired. An urgent fault does not wait for a poll. */
export async function viewOf(
  parts: ControllerParts,
  there: NodeId | null,
  isUrgent = there !== null,
): Promise<ClusterView> {
  const { cluster, survey, disturbance, roster, access, plan } = parts;
  const versions = access?.system.versions;
  const [nodes, running] = [disturbance.worthHitting(), disturbance.running()];
  const surveyed = await survey(!isUrgent);
  const group = parts.group?.();
  const observed = {
    nodes,
    running,
    ...surveyed,
    ...(there === null ? {} : { there }),
    ...(group && { group }),
    ...(cluster.orchestrator && { hasOutside: true as const }),
    zones: cluster.zones ?? {},
    clients: cluster.links?.clients() ?? [],
    spareDisks: (cluster.disks?.spareDisks ?? []).slice(
      0,
      group && minorityOf(group.voters.length),
    ),
    withVolumes: cluster.disks?.withVolumes?.() ?? [],
    ...(versions === undefined ? {} : { versions, version: roster.version }),
  };
  const view = withExternalClients(observed, parts);
  return changesNodes(plan) ? amongActive(view, parts) : view;
}

function withExternalClients(view: ClusterView, { externalClients }: ControllerParts): ClusterView {
  if (externalClients === undefined) return view;
  const { target, links } = externalClients;
  const clients = [...new Set(links.map(({ from }) => from))];
  return { ...view, clients: links, named: { [target]: { clients }, ...view.named } };
}

function amongActive(view: ClusterView, parts: ControllerParts): ClusterView {
  const { cluster, disturbance, roster, access } = parts;
  const { leader, zones = {}, clients = [], spareDisks = [], withVolumes = [] } = view;
  const isActive = (node: NodeId): boolean => roster.active.includes(node);
  const absent = cluster.nodes.filter((node) => !isActive(node));
  // Damaged disks must remain a minority, however far the cluster shrinks later.
  const damagedMax = toleratedOf(access?.system.membership?.minimum ?? 1);
  return {
    ...view,
    // A node may have joined or left during the survey.
    nodes: disturbance.worthHitting(),
    running: disturbance.running(),
    leader: leader !== null && isActive(leader) ? leader : null,
    voters:
      view.group?.voters.length ?? Math.min(...roster.configurations.map(({ length }) => length)),
    nextSpare: absent.find((node) => !roster.hasLeft(node)),
    zones: Object.fromEntries(
      Object.entries(zones)
        .map(([name, nodes]) => [name, nodes.filter(isActive)] as const)
        .filter(([, nodes]) => nodes.length > 0),
    ),
    clients: clients.filter(({ from, to }) => !absent.includes(from) && !absent.includes(to)),
    spareDisks: spareDisks.slice(0, damagedMax).filter(isActive),
    withVolumes: withVolumes.filter(isActive),
  };
}
