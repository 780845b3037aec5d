// Digests of what a deploy command has created. A remote chart or manifest has no local file to compare.

import { CREDENTIAL_DIGEST } from '../../../../base/definition-marks.ts';
import type { Secrets } from '../../../../base/secrets/secrets.ts';
import { type SlowHash, slowHash } from '../../../../base/secrets/slow-hash.ts';
import { shortHash } from '../../../../base/short-hash.ts';
import type { Workload } from '../pods.ts';
import type { OwnNamespace } from './own-namespace.ts';
import { contentsOf, type StoredSecret } from './secret-contents.ts';

/** Kubernetes and service meshes put these into every namespace. */
const ROOT_CERTIFICATES = /-(root-ca\.crt|ca-root-cert|service-ca\.crt)$/;
/** The fields of a Service that Kubernetes allocates. */
const ALLOCATED = ['clusterIP', 'clusterIPs', 'nodePort', 'healthCheckNodePort'];

/** It remembers its results, so only a sweep's first cluster waits for it. */
const secretDigest: SlowHash = slowHash('deployed objects');

interface ConfigMap {
  readonly metadata: { readonly name: string };
  readonly data?: object;
  readonly binaryData?: object;
}

interface Service {
  readonly metadata: { readonly name: string };
  readonly spec: { readonly clusterIP?: string };
}

type Definition = readonly [kind: string, name: string, content: unknown];

/**
 * Each is `KIND NAME=DIGEST`. They leave out what differs between two deployments of one chart: the
 * namespace, addresses, credentials, and annotations, in which charts keep checksums of credentials.
 */
export async function definitionsOf(
  { kubectl, name: namespace }: Pick<OwnNamespace, 'kubectl' | 'name'>,
  workloads: readonly Workload[],
  secrets: Secrets | undefined,
): Promise<readonly string[]> {
  const all = await kubectl.list<{ kind: string }>('configmaps,services,jobs.batch,secrets');
  const of = <T>(name: string): readonly T[] => all.filter(({ kind }) => kind === name) as T[];
  const general = (text: string): string => text.replaceAll(namespace, 'NAMESPACE');
  const jobs = of<Workload>('Job').filter(
    ({ metadata }) => metadata.ownerReferences?.[0]?.kind !== 'CronJob',
  );
  const open: readonly Definition[] = [
    ...[...workloads, ...jobs].map(workloadDefinition),
    ...of<Service>('Service').map(serviceDefinition),
    ...of<ConfigMap>('ConfigMap')
      // Servers keep their leases in ConfigMaps that have only annotations.
      .filter(({ data, binaryData }) => data !== undefined || binaryData !== undefined)
      .filter(({ metadata }) => !ROOT_CERTIFICATES.test(metadata.name))
      .map(
        ({ metadata, data, binaryData }): Definition => [
          'ConfigMap',
          metadata.name,
          [data, binaryData],
        ],
      ),
  ];
  return [
    ...open.map(([kind, name, content]) => {
      const text = JSON.stringify(content);
      const redacted = (secrets?.redact(text) ?? text).replaceAll(/\[redacted-[\d.]+\]/g, '');
      return `${kind} ${general(name)}=${shortHash(general(redacted))}`;
    }),
    // These may still contain a password that has no telling name.
    ...contentsOf(of<StoredSecret>('Secret')).map(([name, text]) => {
      const digest = text === null ? CREDENTIAL_DIGEST : secretDigest(general(`${name}=${text}`));
      return `${general(name)}=${digest}`;
    }),
  ];
}

function workloadDefinition({ kind, metadata, spec }: Workload): Definition {
  // The name and the selector of a ReplicaSet contain a hash of its pods' annotations.
  const named = metadata.ownerReferences?.[0] ?? { kind, name: metadata.name };
  const { selector: _, template, volumeClaimTemplates = [], ...settings } = spec;
  const claims = volumeClaimTemplates.map((claim) => [claim.metadata.name, claim.spec]);
  return [named.kind, named.name, [settings, claims, template?.spec]];
}

function serviceDefinition({ metadata, spec }: Service): Definition {
  const text = JSON.stringify(spec, (key, value) => (ALLOCATED.includes(key) ? undefined : value));
  return ['Service', metadata.name, [spec.clusterIP === 'None', JSON.parse(text)]];
}
