// Finds the objects that a deploy command has created, whatever their kinds.

import type { Kubectl } from '../../../host/kubectl.ts';
import type { StoredSecret } from '../pod-secrets.ts';
import type { Pod } from '../pods.ts';
import { isCurrentRelease, type Release, releaseIn, releaseName } from './helm-release.ts';
import { ROLE_LABEL } from './own-pods.ts';

/** Every run has the right to list these. */
const BASIC_RESOURCES =
  'configmaps,secrets,services,pods,events,statefulsets.apps,replicasets.apps,jobs.batch';
/** These record what happens, rather than what should. Servers keep their leases in the first two. */
const STATE_RESOURCES =
  /^(leases\.coordination\.k8s\.io|endpoints|events\.events\.k8s\.io|.+\.metrics\.k8s\.io)$/;
/** An operator's version decides what these contain, so their owners do not stand for them. */
const OPERATED_KINDS = ['StatefulSet', 'Deployment', 'Job', 'Service', 'ConfigMap', 'Secret'];
/** Kubernetes and service meshes put these into every namespace. */
const ROOT_CERTIFICATES = /-(root-ca\.crt|ca-root-cert|service-ca\.crt)$/;
const LIST_FLAGS = [`--selector=!${ROLE_LABEL}`, '--show-managed-fields'];

export interface DeployedObject {
  readonly kind: string;
  readonly metadata: Pick<Pod['metadata'], 'name' | 'labels' | 'ownerReferences'> & {
    readonly annotations?: Readonly<Record<string, string>>;
    /** Which program has written which fields. Absent in a manifest. */
    readonly managedFields?: readonly {
      readonly manager?: string;
      readonly fieldsV1?: { readonly 'f:metadata'?: Readonly<Record<string, object>> };
    }[];
  };
  readonly [field: string]: unknown;
}

interface Event {
  readonly involvedObject: { readonly kind?: string; readonly name?: string };
}

export interface DeployedObjects {
  /** Without those that only follow from another one, such as the pods of a StatefulSet. */
  readonly objects: readonly DeployedObject[];
  /** The pods of those objects. */
  readonly pods: readonly Pod[];
  readonly releases: readonly Release[];
  /** What could not be read, such as `Job init`. */
  readonly unread: readonly string[];
}

export async function deployedObjects(kubectl: Kubectl): Promise<DeployedObjects> {
  const [basic, others] = await Promise.all([
    kubectl.list<DeployedObject>(BASIC_RESOURCES, ...LIST_FLAGS),
    listOtherKinds(kubectl),
  ]);
  const of = <T>(name: string): readonly T[] => basic.filter(({ kind }) => kind === name) as T[];
  const stored = of<StoredSecret>('Secret')
    .filter(isCurrentRelease)
    .map((secret) => ({ secret, release: releaseIn(secret) }));
  const releases = stored.flatMap(({ release }) => release ?? []);
  const live = [...basic, ...others.items];
  const objects = combined(live.filter(isDefinition), releases);
  const known = new Set([...live, ...objects].map(titleOf));
  const deletedJobs = of<Event>('Event')
    .filter(({ involvedObject }) => involvedObject.kind === 'Job')
    .map(({ involvedObject }) => `Job ${involvedObject.name}`)
    .filter((title) => !known.has(title) && !isScheduled(title, live));
  const pods = of<Pod>('Pod').filter(({ metadata: { ownerReferences: [owner] = [] } }) => {
    return owner?.kind !== 'Job' || !isScheduled(`Job ${owner.name}`, live);
  });
  const unread = [
    ...stored.flatMap(({ secret, release }) =>
      release ? [] : `Helm release ${releaseName(secret)}`,
    ),
    ...new Set(deletedJobs),
    ...(others.isComplete ? [] : ['objects of other kinds']),
  ];
  return { objects, pods, releases, unread };
}

export function titleOf({ kind, metadata }: DeployedObject): string {
  return `${kind} ${metadata.name}`;
}

/** kubectl prints what it could list, even if it was refused some kinds. */
async function listOtherKinds(
  kubectl: Kubectl,
): Promise<{ readonly items: readonly DeployedObject[]; readonly isComplete: boolean }> {
  // It also fails for an API that is down, such as that of metrics, in which nothing was created.
  const found = await kubectl.call([
    'api-resources',
    '--namespaced',
    '--verbs=list',
    '--output=name',
  ]);
  const resources = found.stdout
    .split('\n')
    .filter((name) => name !== '' && !STATE_RESOURCES.test(name))
    .filter((name) => !BASIC_RESOURCES.split(',').includes(name));
  if (resources.length === 0) return { items: [], isComplete: false };
  const words = ['get', resources.join(), ...LIST_FLAGS, '--output=json'];
  const { stdout, failure } = await kubectl.call(words);
  try {
    return { items: JSON.parse(stdout).items ?? [], isComplete: failure === null };
  } catch {
    return { items: [], isComplete: false };
  }
}

function isDefinition({ kind, metadata, data, binaryData }: DeployedObject): boolean {
  const [owner] = metadata.ownerReferences ?? [];
  if (kind === 'Event') return false;
  // Servers also keep their leases in ConfigMaps that have only annotations.
  if (kind === 'ConfigMap')
    return (data ?? binaryData) !== undefined && !ROOT_CERTIFICATES.test(metadata.name);
  return owner === undefined || (OPERATED_KINDS.includes(kind) && owner.kind !== 'CronJob');
}

/** A release adds what is not in the namespace. Its Jobs always count, since they may be deleted at any time. */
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

/** A CronJob names its Jobs after itself and the minute. */
function isScheduled(job: string, live: readonly DeployedObject[]): boolean {
  const title = `Cron${job.replace(/-\d+$/, '')}`;
  return live.some((object) => titleOf(object) === title);
}
