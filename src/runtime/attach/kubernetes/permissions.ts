// The rights that a run needs, each as `VERB RESOURCE`, and their check.

import { InputError } from '../../../base/errors.ts';
import type { Kubectl } from '../../host/kubectl.ts';
import { deletesPods, type Needs } from './pods.ts';

export const NAMESPACE_RIGHTS: readonly string[] = ['create', 'get', 'delete'].map(
  (verb) => `${verb} namespaces`,
);

export function attachRights(needs: Needs): readonly string[] {
  return [
    ...['list pods', 'get pods', 'get pods/log', 'create pods/exec'],
    'update pods/ephemeralcontainers',
    ...(deletesPods(needs) ? ['delete pods'] : []),
  ];
}

/** In a namespace of Ordeal's, whatever the faults. The deploy command needs further rights. */
export const DEPLOYMENT_RIGHTS: readonly string[] = [
  ...attachRights(['kill']),
  ...['watch pods', 'create pods', 'patch pods', 'create pods/attach'],
  ...['list secrets', 'list services', 'list events', 'list configmaps'],
  'delete persistentvolumeclaims',
  ...['list', 'get', 'create', 'patch'].map((verb) => `${verb} statefulsets.apps`),
  ...['list replicasets.apps', 'list deployments.apps', 'list jobs.batch'],
  'list endpointslices.discovery.k8s.io',
];

/** For the API server's addresses, retained volumes, and the comparison of deployed objects of any kind. */
export const OPTIONAL_RIGHTS: readonly string[] = [
  'get endpointslices.discovery.k8s.io',
  'list persistentvolumes',
  'list *.*',
];

/** `where` follows "lacks permissions", as in `in namespace test`. Throws an `InputError`. */
export async function checkRights(
  kubectl: Kubectl,
  rights: readonly string[],
  { context, where, hint }: Readonly<Record<'context' | 'where' | 'hint', string>>,
): Promise<void> {
  const lacks = async (right: string): Promise<boolean> => {
    const words = ['auth', 'can-i', ...right.replace('/', ' --subresource=').split(' ')];
    const { stdout, failure } = await kubectl.call(words, { isDetached: false });
    if (stdout.startsWith('no') || failure === null) return stdout.startsWith('no');
    throw new InputError({
      message: `cannot use context ${context}: ${failure}`,
      hint: 'check the context in the config; `kubectl config get-contexts` lists the contexts',
    });
  };
  // One question suffices for an administrator. It also lets a credential plugin ask the user to log in.
  if (!(await lacks('* *'))) return;
  const missing: string[] = [];
  for (const right of rights) if (await lacks(right)) missing.push(right);
  if (missing.length === 0) return;
  const message = `context ${context} lacks permissions ${where}: ${missing.join(', ')}`;
  throw new InputError({ message, hint });
}

/** The lines of a ClusterRole with these rights. */
export function roleLines(rights: readonly string[]): readonly string[] {
  const rules = Map.groupBy(rights, (right) => right.split(' ')[1] as string);
  return [
    'apiVersion: rbac.authorization.k8s.io/v1',
    'kind: ClusterRole',
    'metadata: { name: ordeal }',
    'rules:',
    ...[...rules].map(([name, all]) => {
      const [, resource, group = '""'] = /^([^.]+)(?:\.(.+))?$/.exec(name) ?? [];
      const verbs = all.map((right) => right.split(' ')[0]);
      // kubectl opens a WebSocket with GET.
      if (/\/(exec|attach)$/.test(name)) verbs.unshift('get');
      const line = `  - { apiGroups: [${group}], resources: [${resource}], verbs: [${verbs.join(', ')}] }`;
      return line.replaceAll('*', '"*"');
    }),
  ];
}
