// Reads the outline of Kubernetes manifests, and finds the objects that a fresh namespace cannot hold.

import { InputError } from '../../base/errors.ts';
import { manifestObjects } from '../../yaml/manifest-objects.ts';

export interface ManifestObject {
  /** Such as `apps`; empty for the core group. */
  readonly group: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace: string | undefined;
  readonly line: number;
}

/** The text of a file, or the output of `helm template` or `kubectl kustomize`. */
export interface Manifest {
  readonly origin: string;
  readonly isFile: boolean;
  readonly text: string;
}

export function objectsIn(text: string): readonly ManifestObject[] {
  return manifestObjects(text).map(({ object: { apiVersion, kind, metadata }, line }) => {
    const { name, namespace } = metadata;
    const group = apiVersion.includes('/') ? apiVersion.replace(/\/.*/, '') : '';
    return { group, kind, line, name, namespace: namespace ? String(namespace) : undefined };
  });
}

/** `clusterKinds` are like `rbac.authorization.k8s.io/ClusterRole`. `namespace` is the allowed one. */
export function scopeProblems(
  { origin, isFile, text }: Manifest,
  namespace: string,
  clusterKinds: ReadonlySet<string>,
): readonly InputError[] {
  return objectsIn(text).flatMap((object) => {
    const subject = `${origin}${isFile ? `:${object.line}` : ''}: the ${object.kind} ${object.name}`;
    if (clusterKinds.has(`${object.group}/${object.kind}`)) {
      return new InputError({
        message: `${subject} is cluster-scoped, so all runs would share it and leave it behind`,
        hint: 'leave it out; if the pods need it, create it once yourself',
      });
    }
    if ((object.namespace ?? namespace) === namespace) return [];
    return new InputError({
      message: `${subject} has the fixed namespace ${object.namespace}`,
      hint: 'remove the namespace from the object, the kustomization or the values',
    });
  });
}

/** The other namespaces in names such as `db-0.db.default.svc`. */
export function addressedNamespaces({ text }: Manifest, namespace: string): readonly string[] {
  const names = text
    .replace(/^\s*#.*/gm, '')
    .matchAll(/(?<!\bkubernetes)\.([a-z\d][a-z\d-]{0,62})\.svc\b/g)
    .map(([, name = '']) => name);
  return [...new Set(names)].filter((name) => name !== namespace);
}
