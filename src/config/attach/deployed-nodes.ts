// Turns `kubernetes` into the nodes of a system: pods that a command deploys into a fresh namespace.

import { InputError } from '../../base/errors.ts';
import type { PodDeployment } from '../../runtime/attachment.ts';
import { nodeNames } from '../../system/node-names.ts';
import type { KubernetesDefinition, SystemDefinition } from '../definition.ts';
import { NODES_DEFAULT, type OwnNodes } from '../own.ts';
import { type FoundFile, folderOf, placeOfPath } from '../place-in.ts';
import { externalNodes, namedPorts, podSelection } from './attached-nodes.ts';

type Pods = KubernetesDefinition['kubernetes'];

/** The remedy for each setting that needs nodes which Ordeal starts itself. */
const REFUSED = {
  nodes: 'set kubernetes.count to the number of pods',
  stubs: 'remove it, and let the deploy command deploy the stand-in',
  versions: 'remove it; Ordeal does not change the images of pods',
  membership: 'remove it; Ordeal does not scale a deployment',
} as const;
/** Ordeal can delete a volume claim, but cannot reach the files in it. */
const DISK_FIELDS: readonly string[] = ['forgotten', 'onlyCopies'];

/** Throws an `InputError` that names the line. */
export function deployedNodes(
  file: FoundFile,
  { kubernetes }: KubernetesDefinition,
  definition: SystemDefinition,
): OwnNodes {
  const [refused] = refusedSettings(definition);
  if (refused !== undefined) {
    const place = placeOfPath(file, [definition.name, ...refused.path]);
    const message = `${place}: the kubernetes runtime does not support ${refused.path.join('.')}`;
    throw new InputError({ message, hint: refused.hint });
  }
  const { ports, deploy, hostPID = false, service } = kubernetes;
  const deployment: PodDeployment = {
    ...podSelection(kubernetes, namedPorts(ports)),
    ...{ kind: 'deployment', deploy, folder: folderOf(file), hostPID },
    ...(service !== undefined && { service }),
  };
  return externalNodes(deployment, namedPorts(ports), deployedNames(kubernetes));
}

export function podNames({ count = NODES_DEFAULT }: Pods): readonly string[] {
  return nodeNames({ nodes: count });
}

/** The Service is the last node. */
export function deployedNames(pods: Pods): readonly string[] {
  return [...podNames(pods), ...(pods.service === undefined ? [] : [pods.service])];
}

/** Undefined without a Service. That node is a pod of Ordeal's, so no command of the config runs in it. */
export function podsBehindService({ node }: SystemDefinition): readonly string[] | undefined {
  return 'kubernetes' in node && node.kubernetes.service !== undefined
    ? podNames(node.kubernetes)
    : undefined;
}

function* refusedSettings(
  definition: SystemDefinition,
): Iterable<{ readonly path: readonly string[]; readonly hint: string }> {
  for (const [field, hint] of Object.entries(REFUSED))
    if (definition[field as keyof typeof REFUSED] !== undefined) yield { path: [field], hint };
  for (const [field, value] of Object.entries(definition.disks ?? {})) {
    if (value === undefined || DISK_FIELDS.includes(field)) continue;
    const hint = `remove it; for pods, disks accepts ${DISK_FIELDS.join(' and ')}`;
    yield { path: ['disks', field], hint };
  }
  const { afterOutage } = definition;
  if (typeof afterOutage === 'object' && afterOutage.restart !== undefined)
    yield {
      path: ['afterOutage', 'restart'],
      hint: 'use run or post; a pod starts as its spec says',
    };
}
