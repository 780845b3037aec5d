// Chooses the objects that define a deployment, from its namespace and its Helm releases.

import type { Kubectl } from '../../../host/kubectl.ts';
import type { StoredSecret } from '../pod-secrets.ts';
import { controllerOf, type Pod } from '../pods.ts';
import { isDeclared } from './field-writers.ts';
import { isCurrentRelease, type Release, releaseIn, releaseName } from './helm-release.ts';
import { type DeployedObject, listObjects } from './list-objects.ts';
import { ROLE_LABEL } from './own-pods.ts';

/** These count even if an operator owns them, because another version of it may write other settings. */
const OPERATED_KINDS = ['StatefulSet', 'Deployment', 'Job', 'Service', 'ConfigMap', 'Secret'];
/** Kubernetes and service meshes put these into every namespace. */
const ROOT_CERTIFICATES = /-(root-ca\.crt|ca-root-cert|service-ca\.crt)$/;

interface Event {
  readonly involvedObject: { readonly kind?: string; readonly name?: string };
  readonly message?: string;
}

interface Job {
  readonly metadata: DeployedObject['metadata'];
  readonly spec?: { readonly ttlSecondsAfterFinished?: number };
}

export interface DeployedObjects {
  /** Without those that only follow from another one, such as the pods of a StatefulSet. */
  readonly objects: readonly DeployedObject[];
  /** The pods that every cluster of this deployment has. */
  readonly pods: readonly Pod[];
  readonly releases: readonly Release[];
  /** What could not be read, such as `Job init`. */
  readonly unread: readonly string[];
}

export async function deployedObjects(kubectl: Kubectl): Promise<DeployedObjects> {
  const { items, unread } = await listObjects(kubectl);
  const present = items.filter(({ metadata }) => !metadata.deletionTimestamp);
  const live = present.filter(({ metadata }) => metadata.labels?.[ROLE_LABEL] === undefined);
  const of = <T>(name: string): readonly T[] => live.filter(({ kind }) => kind === name) as T[];
  const stored = of<StoredSecret>('Secret')
    .filter(isCurrentRelease)
    .map((secret) => ({ name: releaseName(secret), release: releaseIn(secret) }));
  const releases = stored.flatMap(({ release }) => release ?? []);
  const objects = combined(live.filter(isDefinition), releases);
  const lastingJobs = of<Job>('Job')
    .filter(
      ({ spec, metadata }) => spec?.ttlSecondsAfterFinished === undefined && !isScheduled(metadata),
    )
    .map(({ metadata }) => metadata.name);
  const pods = of<Pod>('Pod').filter((pod) => {
    const owner = controllerOf(pod);
    return owner?.kind !== 'Job' || lastingJobs.includes(owner.name);
  });
  return {
    ...{ objects, pods, releases },
    unread: [
      ...stored.flatMap(({ name, release }) => (release ? [] : `Helm release ${name}`)),
      ...deletedTasks(of<Event>('Event'), [...present, ...objects]),
      ...unread,
    ],
  };
}

export function titleOf({ kind, metadata }: DeployedObject): string {
  return `${kind} ${metadata.name}`;
}

function isScheduled({ ownerReferences }: DeployedObject['metadata']): boolean {
  return ownerReferences?.[0]?.kind === 'CronJob';
}

function isDefinition(object: DeployedObject): boolean {
  const { kind, metadata, data, binaryData } = object;
  if (kind === 'Event') return false;
  // Servers keep their leases in Endpoints, and in ConfigMaps without data.
  if (kind === 'Endpoints' || (kind === 'ConfigMap' && !(data ?? binaryData)))
    return isDeclared(object);
  if (kind === 'ConfigMap') return !ROOT_CERTIFICATES.test(metadata.name);
  if (metadata.ownerReferences === undefined) return true;
  return OPERATED_KINDS.includes(kind) && !isScheduled(metadata);
}

/**
 * A release adds the objects that are not in the namespace. Its Jobs are always taken from the release,
 * so that their digests do not depend on whether they have been deleted yet.
 */
function combined(
  live: readonly DeployedObject[],
  releases: readonly Release[],
): readonly DeployedObject[] {
  const rendered = releases.flatMap(({ objects }) => objects);
  const jobs = rendered.filter(({ kind }) => kind === 'Job').map(titleOf);
  const kept = live.filter((object) => !jobs.includes(titleOf(object)));
  const titles = new Set(kept.map(titleOf));
  return [...kept, ...rendered.filter((object) => !titles.has(titleOf(object)))];
}

/** The Jobs and pods of which only events remain, unless a controller created them from its template. */
function deletedTasks(
  events: readonly Event[],
  known: readonly DeployedObject[],
): ReadonlySet<string> {
  const created = events.flatMap(({ message = '' }) => {
    const [, kind, name] = /^Created (pod|job):? (\S+)$/i.exec(message) ?? [];
    return name === undefined ? [] : `${kind?.toLowerCase() === 'pod' ? 'Pod' : 'Job'} ${name}`;
  });
  const titles = events
    .map(({ involvedObject: { kind, name } }) => `${kind} ${name}`)
    .filter((title) => /^(Job|Pod) /.test(title));
  return new Set(titles).difference(new Set([...known.map(titleOf), ...created]));
}
