// Digests of what a deploy command has created. A remote chart or manifest has no local file to compare.

import { CREDENTIAL_DIGEST, UNREAD_DIGEST } from '../../../../base/definition-marks.ts';
import type { Secrets } from '../../../../base/secrets/secrets.ts';
import { type SlowHash, slowHash } from '../../../../base/secrets/slow-hash.ts';
import type { StoredSecret } from '../pod-secrets.ts';
import { lastingStatuses, type Pod } from '../pods.ts';
import { type DeployedObject, deployedObjects, titleOf } from './deployed-objects.ts';
import type { OwnNamespace } from './own-namespace.ts';
import { type Content, contentsOf } from './secret-contents.ts';

/** The fields that Kubernetes fills in differently each time, by kind. */
const ALLOCATED: Readonly<Record<string, readonly string[]>> = {
  Service: ['clusterIPs', 'nodePort', 'healthCheckNodePort'],
  Job: ['selector'],
  Pod: ['nodeName'],
  PersistentVolumeClaim: ['volumeName'],
  ServiceAccount: ['secrets', 'imagePullSecrets'],
};
const TOKEN_VOLUME = /kube-api-access-\w+/g;
/** Labels and annotations that hold an id, a checksum of credentials, or a copy of the object. */
const DERIVED_KEY = /checksum|hash|uid$|last-applied-configuration$/i;
/** An MD5 checksum or a longer one. */
const CHECKSUM = /[\da-f]{32,}/g;
const DEPLOY_TOOL = /^(kubectl|helm)/;

/** Any object may contain a password. It remembers its results, so only a sweep's first cluster waits for it. */
const digestOf: SlowHash = slowHash('deployed objects');

/**
 * Each is `KIND NAME=DIGEST`. They leave out what differs between two deployments of one chart: the
 * namespace, addresses, ids and credentials. The cluster reports the running images of its `nodes`.
 */
export async function definitionsOf(
  { kubectl, name: namespace }: Pick<OwnNamespace, 'kubectl' | 'name'>,
  nodes: readonly Pod[],
  secrets: Secrets | undefined,
): Promise<readonly string[]> {
  const { objects, pods, releases, unread } = await deployedObjects(kubectl);
  const general = (text: string): string => text.replaceAll(namespace, 'NAMESPACE');
  const redacted = (text: string): string =>
    (secrets?.redact(text) ?? text).replaceAll(/\[redacted-[\d.]+\]/g, '');
  const isSecret = (object: DeployedObject): object is DeployedObject & StoredSecret =>
    object.kind === 'Secret';
  const contents: readonly Content[] = [
    ...objects
      .filter((object) => !isSecret(object))
      .map((object): Content => [titleOf(object), redacted(settingsOf(object))]),
    ...contentsOf(objects.filter(isSecret), releases),
    ...otherImages(pods, nodes),
  ];
  return [
    ...contents.map(([name, text]) => {
      const digest = text === null ? CREDENTIAL_DIGEST : digestOf(general(`${name}=${text}`));
      return `${general(name)}=${digest}`;
    }),
    ...unread.map((name) => `${general(name)}=${UNREAD_DIGEST}`),
  ];
}

function settingsOf({ kind, metadata, status: _, ...fields }: DeployedObject): string {
  const [labels, annotations] = (['labels', 'annotations'] as const).map((field) =>
    declared(metadata, field),
  );
  const withoutGenerated = (key: string, value: unknown): unknown => {
    if (ALLOCATED[kind]?.includes(key)) return undefined;
    if (kind === 'Service' && key === 'clusterIP') return value === 'None';
    if (key !== 'labels' && key !== 'annotations') return value;
    const entries = Object.entries(value ?? {}).filter(([name]) => !DERIVED_KEY.test(name));
    return JSON.stringify(entries).replace(CHECKSUM, '');
  };
  const text = JSON.stringify({ ...fields, metadata: { labels, annotations } }, withoutGenerated);
  return text.replace(TOKEN_VOLUME, '');
}

/** Controllers and servers keep their state in further labels and annotations. */
function declared(metadata: DeployedObject['metadata'], field: 'labels' | 'annotations'): object {
  const written = metadata.managedFields
    ?.filter(({ manager = '' }) => DEPLOY_TOOL.test(manager))
    .flatMap(({ fieldsV1 }) => Object.keys(fieldsV1?.['f:metadata']?.[`f:${field}`] ?? {}));
  const entries = Object.entries(metadata[field] ?? {});
  return Object.fromEntries(entries.filter(([key]) => written?.includes(`f:${key}`) ?? true));
}

function otherImages(pods: readonly Pod[], nodes: readonly Pod[]): readonly Content[] {
  const reported = nodes.flatMap(lastingStatuses).map(({ imageID }) => imageID);
  return pods
    .flatMap(({ status }) => [
      ...(status.initContainerStatuses ?? []),
      ...(status.containerStatuses ?? []),
    ])
    .flatMap(({ name, imageID }): readonly Content[] =>
      // The same image has other prefixes in other registries and container runtimes.
      imageID && !reported.includes(imageID)
        ? [[`image of the container ${name}`, imageID.replace(/.*(?=sha256:)/, '')]]
        : [],
    );
}
