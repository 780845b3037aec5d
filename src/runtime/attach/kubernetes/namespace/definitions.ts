// Digests of what a deploy command has created. A remote chart or manifest has no local file to compare.

import type { Secrets } from '../../../../base/secrets/secrets.ts';
import { shortHash } from '../../../../base/short-hash.ts';
import type { Workload } from '../pods.ts';
import type { OwnNamespace } from './own-namespace.ts';

/** Kubernetes and service meshes put these into every namespace. */
const ROOT_CERTIFICATES = /-(root-ca\.crt|ca-root-cert|service-ca\.crt)$/;

interface ConfigMap {
  readonly metadata: { readonly name: string };
  readonly data?: object;
  readonly binaryData?: object;
}

/**
 * Each is `KIND NAME=DIGEST`. They leave out what differs between two deployments of one chart: the
 * namespace, the values of Secrets, and annotations, in which charts keep checksums of those values.
 */
export async function definitionsOf(
  { kubectl, name: namespace }: Pick<OwnNamespace, 'kubectl' | 'name'>,
  workloads: readonly Workload[],
  secrets: Secrets | undefined,
): Promise<readonly string[]> {
  const entry = (kind: string, name: string, content: unknown): string => {
    const text = JSON.stringify(content);
    const general = (secrets?.redact(text) ?? text)
      .replaceAll(/\[redacted-[\d.]+\]/g, '')
      .replaceAll(namespace, 'NAMESPACE');
    return `${kind} ${name.replaceAll(namespace, 'NAMESPACE')}=${shortHash(general)}`;
  };
  const configMaps = await kubectl.list<ConfigMap>('configmaps');
  return [
    ...workloads.map(({ kind, metadata, spec }) => {
      // The name and the selector of a ReplicaSet contain a hash of its pods' annotations.
      const named = metadata.ownerReferences?.[0] ?? { kind, name: metadata.name };
      const { selector: _, template, volumeClaimTemplates = [], ...settings } = spec;
      const claims = volumeClaimTemplates.map((claim) => [claim.metadata.name, claim.spec]);
      const content = [settings, claims, template?.spec];
      return entry(named.kind, named.name, content);
    }),
    ...configMaps
      // Servers keep their leases in ConfigMaps that have only annotations.
      .filter(({ data, binaryData }) => data !== undefined || binaryData !== undefined)
      .filter(({ metadata }) => !ROOT_CERTIFICATES.test(metadata.name))
      .map(({ metadata, data, binaryData }) =>
        entry('ConfigMap', metadata.name, [data, binaryData]),
      ),
  ];
}
