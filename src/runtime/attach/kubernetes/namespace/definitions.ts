// Digests of what a deploy command has created. A remote chart or manifest has no local file to compare.

import {
  CREDENTIAL_DIGEST,
  UNDECLARED_MARK,
  UNREAD_DIGEST,
} from '../../../../base/definition-marks.ts';
import type { Secrets } from '../../../../base/secrets/secrets.ts';
import { type SlowHash, slowHash } from '../../../../base/secrets/slow-hash.ts';
import type { StoredSecret } from '../pod-secrets.ts';
import { lastingStatuses, type Pod } from '../pods.ts';
import { deployedObjects, titleOf } from './deployed-objects.ts';
import { declaredPart, isDeclared } from './field-writers.ts';
import type { DeployedObject } from './list-objects.ts';
import type { OwnNamespace } from './own-namespace.ts';
import { type Content, contentsOf, hasSettings, PEM } from './secret-contents.ts';

/** The fields that Kubernetes fills in differently each time, by kind. */
const ALLOCATED: Readonly<Record<string, readonly string[]>> = {
  Service: ['clusterIPs', 'nodePort', 'healthCheckNodePort'],
  Job: ['selector'],
  Pod: ['nodeName'],
  PersistentVolumeClaim: ['volumeName'],
  ServiceAccount: ['secrets', 'imagePullSecrets'],
};
const TOKEN_VOLUME = /kube-api-access-\w+/g;
/** Labels and annotations that only make pods restart, or that hold a copy of the object. */
const IGNORED_KEY = /(^|\/)(rollme|restartedAt|last-applied-configuration)$/;
/** Charts keep checksums of their credentials there, and sometimes shorten them. */
const SHORT_CHECKSUM = /(checksum|hash)[^=]*=[\da-f]{6,}$/i;
/** An MD5 checksum or a longer one, or a UUID. */
const CHECKSUM_OR_ID = /[\da-f]{32,}|[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g;

/** A slow hash, since any object may contain a password. Later clusters of a sweep reuse its results. */
const digestOf: SlowHash = slowHash('deployed objects');

/**
 * Each is `KIND NAME=DIGEST`. They leave out what differs between two deployments of one chart: the
 * namespace, addresses, ids and credentials. The images that run in `nodes` are left to `softwareOf`.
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
    ...objects.flatMap((object): readonly Content[] => {
      if (!isSecret(object)) return [[titleOf(object), redacted(settingsOf(object))]];
      const outline = { ...object, data: Object.keys(object.data ?? {}), stringData: undefined };
      return hasSettings(object) ? [[titleOf(object), redacted(settingsOf(outline))]] : [];
    }),
    ...contentsOf(objects.filter(isSecret), releases),
    ...otherImages(pods, nodes),
  ];
  const undeclared = objects.filter((object) => !isDeclared(object)).map(titleOf);
  return [
    ...contents.map(([name, text]) => {
      if (text === null) return `${general(name)}=${CREDENTIAL_DIGEST}`;
      // The entries of a Secret's keys are named `Secret NAME/KEY`.
      const mark = undeclared.includes(name.split('/')[0] as string) ? UNDECLARED_MARK : '';
      return `${general(name)}=${mark}${digestOf(general(`${name}=${text}`))}`;
    }),
    ...unread.map((name) => `${general(name)}=${UNREAD_DIGEST}`),
  ];
}

function settingsOf(object: DeployedObject): string {
  const { kind } = object;
  const withoutGenerated = (key: string, value: unknown): unknown => {
    if (ALLOCATED[kind]?.includes(key)) return undefined;
    if (kind === 'Service' && key === 'clusterIP') return value === 'None';
    if (typeof value === 'string') return value.replace(PEM, '').replace(TOKEN_VOLUME, '');
    if (key !== 'labels' && key !== 'annotations') return value;
    const entries = Object.entries(value ?? {}).filter(
      ([name, text]) => !IGNORED_KEY.test(name) && !SHORT_CHECKSUM.test(`${name}=${text}`),
    );
    return JSON.stringify(entries).replace(CHECKSUM_OR_ID, '');
  };
  return JSON.stringify(declaredPart(object), withoutGenerated);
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
