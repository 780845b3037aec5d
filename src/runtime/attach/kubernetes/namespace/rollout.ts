// Restarts StatefulSets, and follows the replacement of their pods.

import type { Rollout } from '../../../abilities/orchestrator.ts';
import type { PodContext } from '../pod-agent.ts';
import type { PodNode } from '../pod-node.ts';
import { controllerOf, graceMsOf, isReady, unreadyText, type Workload } from '../pods.ts';
import type { OwnNamespace } from './own-namespace.ts';

/** Follows all pods of the targets' StatefulSets. Each gets its grace period and the limit of a start. */
export async function rollOut(
  targets: readonly PodNode[],
  members: readonly PodNode[],
  workloads: readonly Workload[],
  namespace: OwnNamespace,
  { watch, limitMs, hurry }: PodContext,
): Promise<Rollout> {
  const workloadOf = ({ pod }: PodNode): Workload | undefined =>
    workloads.find(({ metadata }) => metadata.uid === controllerOf(pod)?.uid);
  const fixed = targets.filter((node) => !rollsAll(workloadOf(node))).map(({ id }) => id);
  if (fixed.length > 0) {
    const problem = `no StatefulSet with the strategy RollingUpdate and no partition controls ${fixed.join(', ')}`;
    return { replaced: [], problem, isImpossible: true };
  }
  const nodes = members.filter((node) => targets.map(workloadOf).includes(workloadOf(node)));
  const before = new Map(nodes.map((node) => [node, node.pod.metadata.uid]));
  const isNew = (node: PodNode): boolean => node.pod.metadata.uid !== before.get(node);
  const replaced = (): readonly PodNode[] =>
    nodes.filter((node) => isNew(node) && node.isUp && isReady(node.pod));
  for (const node of nodes) node.expectDeletion();
  const names = nodes.map((node) => `statefulset/${workloadOf(node)?.metadata.name}`);
  await namespace.rollOut([...new Set(names)]);
  const extraMs = (node: PodNode): number =>
    graceMsOf(node.pod) + (workloadOf(node)?.spec.minReadySeconds ?? 0) * 1_000;
  const stepMs = limitMs + Math.max(...nodes.map(extraMs));
  for (let done = 1; done <= nodes.length; done++) {
    await watch.until(() => replaced().length >= done, stepMs, hurry);
    if (replaced().length >= done) continue;
    const stuck = nodes.find((node) => node.isGone || !node.isUp || !isReady(node.pod));
    const why = stuck ? (stuck.whyDown() ?? unreadyText(stuck.pod)) : 'no further pod was deleted';
    const problem = hurry.aborted ? 'the run was interrupted' : `the rollout has stalled: ${why}`;
    return { replaced: replaced().map(({ id }) => id), problem };
  }
  return { replaced: nodes.map(({ id }) => id) };
}

function rollsAll(workload: Workload | undefined): boolean {
  const { type, rollingUpdate } = workload?.spec.updateStrategy ?? {};
  return workload?.kind === 'StatefulSet' && type === 'RollingUpdate' && !rollingUpdate?.partition;
}
