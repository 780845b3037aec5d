// Deploys once into a fresh namespace, reads its objects, and deletes it.

import { hostMonotonicMs } from '../../base/clock.ts';
import { InputError } from '../../base/errors.ts';
import { Secrets } from '../../base/secrets/secrets.ts';
import type {
  ControllerObject,
  Metadata,
  NamespaceContent,
  PodObject,
  ServiceObject,
} from '../../config/kubernetes/objects.ts';
import { workloadsIn } from '../../config/kubernetes/workloads.ts';
import { deployPods } from '../../runtime/attach/kubernetes/namespace/deploy-pods.ts';
import { OwnNamespace } from '../../runtime/attach/kubernetes/namespace/own-namespace.ts';
import type { PodDeployment } from '../../runtime/attachment.ts';

/** Longer than a run's default, because the first deployment also pulls the images. */
const LIMIT_MS = 600_000;
/** An operator may add each pod only after the previous one is ready. */
const OPERATOR_QUIET_MS = 15_000;

interface ConfigMap {
  readonly metadata: Metadata;
  readonly data?: Readonly<Record<string, string>>;
}

export interface Inspection {
  readonly content: NamespaceContent;
  /** Until the pods were ready. */
  readonly tookMs: number;
}

export async function inspectDeployment(
  deployment: Pick<PodDeployment, 'context' | 'deploy' | 'folder'>,
  signal: AbortSignal,
  progress: (text: string) => void,
): Promise<Inspection> {
  const namespace = await OwnNamespace.create(deployment.context, null);
  try {
    progress(`created the namespace ${namespace.name}`);
    return await deployAndRead(namespace, deployment, signal, progress);
  } finally {
    const [left] = await namespace.remove();
    progress(
      left === undefined
        ? `deleted the namespace ${namespace.name}`
        : `could not delete the ${left}; run ordeal clean`,
    );
  }
}

async function deployAndRead(
  namespace: OwnNamespace,
  command: Pick<PodDeployment, 'deploy' | 'folder'>,
  signal: AbortSignal,
  progress: (text: string) => void,
): Promise<Inspection> {
  const { kubectl, name } = namespace;
  const began = hostMonotonicMs();
  const reported = new Set<string>();
  const { pods, workloads, secrets } = await deployPods(namespace, command, {
    ...{ signal, limitMs: LIMIT_MS, secrets: new Secrets() },
    whyIncomplete: operatorWait(namespace),
    onWait(awaited, problem) {
      const text = `waiting for ${awaited}${problem === undefined ? '' : `: ${problem}`}`;
      if (!reported.has(text)) progress(text);
      reported.add(text);
    },
  }).catch((cause: unknown) => {
    if (!(cause instanceof InputError)) throw cause;
    // The runtime's hints refer to a config, which does not exist yet.
    const hint =
      'correct the deployment, and run init again; kind and k3s see a local image only once it is loaded';
    throw new InputError({ message: cause.message, hint });
  });
  const tookMs = hostMonotonicMs() - began;
  const [services, maps] = await Promise.all([
    kubectl.list<ServiceObject>('services'),
    kubectl.list<ConfigMap>('configmaps'),
  ]);
  const configMaps = new Map(
    maps.map(({ metadata, data = {} }) => [metadata.name, new Map(Object.entries(data))]),
  );
  // The runtime's types name only the fields that it reads itself.
  const objects = { pods, controllers: workloads } as unknown as NamespaceContent;
  return { tookMs, content: { ...objects, name, services, configMaps, secrets } };
}

/** Nothing declares how many pods an operator will create, so this waits until they stop changing. */
function operatorWait({ kubectl }: OwnNamespace): () => Promise<string | undefined> {
  let last = { names: '', at: 0 };
  return async () => {
    const [pods, controllers] = await Promise.all([
      kubectl.list<PodObject>('pods', '--field-selector=status.phase=Running'),
      kubectl.list<ControllerObject>('statefulsets.apps,replicasets.apps'),
    ]);
    if (workloadsIn({ pods, controllers }).every(({ operator }) => !operator)) return undefined;
    const names = pods.map(({ metadata }) => metadata.name).join();
    if (names !== last.names) last = { names, at: hostMonotonicMs() };
    const isQuiet = hostMonotonicMs() - last.at >= OPERATOR_QUIET_MS;
    return isQuiet ? undefined : 'the operator may create more';
  };
}
