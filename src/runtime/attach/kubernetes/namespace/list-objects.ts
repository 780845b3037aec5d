// Lists the objects of a namespace, whatever their kinds.

import type { Kubectl } from '../../../host/kubectl.ts';
import type { Pod } from '../pods.ts';

/** Every run has the right to list these. */
const BASIC_RESOURCES: readonly string[] = [
  ...['configmaps', 'secrets', 'services', 'pods', 'events', 'jobs.batch'],
  ...['statefulsets.apps', 'replicasets.apps', 'deployments.apps'],
];
/** These configure no running pod. The built-in role `admin` may not list the last two. */
const SKIPPED_RESOURCES =
  /^(leases\.coordination|events\.events|.+\.metrics|csistoragecapacities\.storage)\.k8s\.io$|^podtemplates$/;

/** A tree of keys such as `f:metadata`. */
export type Fields = Readonly<Record<string, Readonly<Record<string, object>>>>;

export interface DeployedObject {
  readonly kind: string;
  readonly metadata: Pick<
    Pod['metadata'],
    'name' | 'labels' | 'ownerReferences' | 'deletionTimestamp'
  > & {
    readonly annotations?: Readonly<Record<string, string>>;
    /** Which program has written which fields. Absent in a manifest. */
    readonly managedFields?: readonly {
      readonly manager?: string;
      readonly operation?: string;
      readonly fieldsV1?: Fields;
    }[];
  };
  readonly [field: string]: unknown;
}

export interface Listing {
  readonly items: readonly DeployedObject[];
  /** What could not be listed, such as `networkpolicies`. */
  readonly unread: readonly string[];
}

export async function listObjects(kubectl: Kubectl): Promise<Listing> {
  const [basic, { items, unread }] = await Promise.all([
    kubectl.list<DeployedObject>(BASIC_RESOURCES.join(), '--show-managed-fields'),
    listOtherKinds(kubectl),
  ]);
  return { items: [...basic, ...items], unread };
}

/** Both commands print what they can, even if an API is down or refuses a kind. */
async function listOtherKinds(kubectl: Kubectl): Promise<Listing> {
  const discovery = ['api-resources', '--namespaced', '--verbs=list', '--output=name'];
  const resources = (await kubectl.call(discovery)).stdout
    .split('\n')
    .filter((name) => name !== '' && !SKIPPED_RESOURCES.test(name))
    .filter((name) => !BASIC_RESOURCES.includes(name));
  const unknown = { items: [], unread: ['objects of other kinds'] };
  if (resources.length === 0) return unknown;
  const words = ['get', resources.join(), '--show-managed-fields', '--output=json'];
  const { stdout, failure } = await kubectl.call(words);
  try {
    const { items = [] } = JSON.parse(stdout);
    if (failure === null) return { items, unread: [] };
    const refused = [...failure.matchAll(/cannot list resource "([^"]+)"/g)];
    return {
      items,
      unread: refused.length > 0 ? refused.map(([, name = '']) => name) : unknown.unread,
    };
  } catch {
    return unknown;
  }
}
