// The content that a namespace would have after some manifests were applied, without a cluster.

import type { NamespaceContent } from '../../src/config/kubernetes/objects.ts';

export const NAMESPACE = 'ordeal-abcdefgh';

export function deployedNamespace(objects): NamespaceContent {
  const ofKind = (...kinds) => objects.filter((each) => kinds.includes(each?.kind));
  const keyed = (kind, dataOf) =>
    new Map(ofKind(kind).map((each) => [each.metadata.name, new Map(dataOf(each))]));
  const controllers = ofKind('StatefulSet', 'Deployment').map((each) => {
    if (each.kind === 'StatefulSet') return each;
    const { name } = each.metadata;
    const ownerReferences = [{ kind: 'Deployment', name }];
    return { ...each, kind: 'ReplicaSet', metadata: { name: `${name}-5f6d`, ownerReferences } };
  });
  return {
    name: NAMESPACE,
    controllers,
    pods: [...controllers.flatMap(podsOf), ...ofKind('Pod')],
    services: ofKind('Service'),
    configMaps: keyed('ConfigMap', ({ data }) => Object.entries(data ?? {})),
    secrets: keyed('Secret', ({ data = {}, stringData = {} }) => [
      ...Object.entries(data ?? {}).map(([key, text]) => [key, atob(String(text))]),
      ...Object.entries(stringData),
    ]),
  } as NamespaceContent;
}

function podsOf({ kind, metadata, spec: { replicas = 1, template, volumeClaimTemplates = [] } }) {
  const claims = volumeClaimTemplates.map(({ metadata: { name } }) => ({
    name,
    persistentVolumeClaim: {},
  }));
  // The API server drops empty fields.
  const spec = JSON.parse(JSON.stringify(template.spec), (_, value) => value ?? undefined);
  return Array.from({ length: replicas }, (_, index) => {
    const name = `${metadata.name}-${index}`;
    const own = kind === 'StatefulSet' && { 'statefulset.kubernetes.io/pod-name': name };
    return {
      metadata: {
        ...{ name, namespace: NAMESPACE, ownerReferences: [{ kind, name: metadata.name }] },
        labels: { ...template.metadata.labels, ...own },
      },
      spec: { ...spec, volumes: [...(spec.volumes ?? []), ...claims] },
      status: { podIP: `10.0.0.${index + 1}` },
    };
  });
}
