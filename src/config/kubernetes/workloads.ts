// Groups the pods of a namespace by the object that manages them.

import type { ControllerObject, Metadata, NamespaceContent, PodObject } from './objects.ts';

export interface Workload {
  /** Such as `StatefulSet`, `Deployment` or an operator's kind; `Pod` for a pod without an owner. */
  readonly kind: string;
  readonly name: string;
  readonly pods: readonly PodObject[];
  readonly controller: ControllerObject | undefined;
  /** The kind of the operator's resource that owns it or its pods. */
  readonly operator: string | undefined;
}

const BUILT_IN = ['Pod', 'StatefulSet', 'ReplicaSet', 'Deployment', 'DaemonSet'];

function ownerOf(metadata: Metadata | undefined): { kind: string; name: string } | undefined {
  const owners = metadata?.ownerReferences ?? [];
  return owners.find(({ controller }) => controller) ?? owners[0];
}

/** The order of the nodes. */
export function byPodName(a: PodObject, b: PodObject): number {
  return a.metadata.name.localeCompare(b.metadata.name, 'en', { numeric: true });
}

export function workloadsIn({
  pods,
  controllers,
}: Pick<NamespaceContent, 'pods' | 'controllers'>): readonly Workload[] {
  const workloads = new Map<string, Workload>();
  for (const pod of pods.toSorted(byPodName)) {
    const owner = ownerOf(pod.metadata) ?? { kind: 'Pod', name: pod.metadata.name };
    const controller = controllers.find(
      ({ kind, metadata }) => kind === owner.kind && metadata.name === owner.name,
    );
    const above = ownerOf(controller?.metadata);
    const { kind, name } = above?.kind === 'Deployment' ? above : owner;
    const operator = [owner, above].find((each) => each && !BUILT_IN.includes(each.kind))?.kind;
    const key = `${kind}/${name}`;
    const earlier = workloads.get(key)?.pods ?? [];
    workloads.set(key, { kind, name, pods: [...earlier, pod], controller, operator });
  }
  return [...workloads.values()];
}

export function titleOf({ kind, name }: Workload): string {
  return `the ${kind} ${name}`;
}
