// The kubectl commands of an attached run. Each names the context and the namespace.

import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { isIPv4 } from 'node:net';
import { HarnessError, InputError } from '../../../base/errors.ts';
import type { PodAttachment } from '../../attachment.ts';
import { Kubectl } from '../../host/kubectl.ts';
import type { Destination } from './outside-rules.ts';
import { controllerOf, type Pod, type PodMetrics, type Workload } from './pods.ts';

/** The usual ones. They stand for the API server if its addresses cannot be read. */
const API_SERVER_PORTS = [443, 6443];

interface EndpointSlice {
  readonly endpoints: readonly { readonly addresses: readonly string[] }[];
  readonly ports: readonly { readonly port: number }[];
}

export function deleteWords(pods: readonly string[], isForced: boolean): readonly string[] {
  const force = isForced ? ['--force', '--grace-period=0'] : [];
  return ['delete', 'pod', ...pods, '--wait=false', ...force];
}

export function execWords(pod: string, container: string, argv: readonly string[]): string[] {
  return ['exec', pod, `--container=${container}`, '--stdin', '--', ...argv];
}

export function logWords(pod: string, container: string): readonly string[] {
  return ['logs', pod, `--container=${container}`, '--follow', '--timestamps'];
}

/** Not `kubectl debug`, whose older versions cannot set a security context. */
export function addContainerWords(namespace: string, pod: string): readonly string[] {
  const path = `/api/v1/namespaces/${namespace}/pods/${pod}/ephemeralcontainers`;
  return ['replace', `--raw=${path}`, '--filename=-'];
}

export class PodApi {
  readonly attachment: PodAttachment;
  readonly kubectl: Kubectl;

  constructor(attachment: PodAttachment) {
    const { context, namespace } = attachment;
    this.attachment = attachment;
    this.kubectl = new Kubectl([`--context=${context}`, `--namespace=${namespace}`]);
  }

  async list(): Promise<readonly Pod[]> {
    const words = ['get', 'pods', `--selector=${this.attachment.selector}`];
    return (await this.kubectl.json<{ items: Pod[] }>(words))?.items ?? [];
  }

  /** Empty if the cluster has no metrics API, or the user may not read it. */
  async metrics(): Promise<readonly PodMetrics[]> {
    const words = [
      'get',
      'pods.metrics.k8s.io',
      `--selector=${this.attachment.selector}`,
      '--output=json',
    ];
    const { stdout, failure } = await this.kubectl.call(words);
    return failure === null ? (JSON.parse(stdout) as { items: PodMetrics[] }).items : [];
  }

  /** Prints a line of JSON for each change of the pods. It needs the right to watch them. */
  stream(): ChildProcessWithoutNullStreams {
    const { namespace, selector } = this.attachment;
    const query = new URLSearchParams({
      watch: '1',
      timeoutSeconds: '300',
      labelSelector: selector,
    });
    return this.kubectl.stream(['get', `--raw=/api/v1/namespaces/${namespace}/pods?${query}`]);
  }

  /** The addresses behind the API server's Service, which a client may use directly. */
  async apiServer(): Promise<readonly Destination[]> {
    const path = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes';
    const { stdout, failure } = await this.kubectl.call(['get', `--raw=${path}`]);
    if (failure !== null) return API_SERVER_PORTS.map((port) => ({ port }));
    const { endpoints, ports }: EndpointSlice = JSON.parse(stdout);
    const hosts = endpoints.flatMap(({ addresses }) => addresses).filter((host) => isIPv4(host));
    return hosts.flatMap((host) => ports.map(({ port }) => ({ host, port })));
  }

  /** The UIDs of the StatefulSets that start their pods in order. Without the right to list them, all may. */
  async orderedOwners(pods: readonly Pod[]): Promise<ReadonlySet<string>> {
    const owners = pods.flatMap((pod) => controllerOf(pod) ?? []);
    const sets = await this.kubectl.list<Workload>('statefulsets.apps').catch(() => []);
    const parallel = sets.filter(({ spec }) => spec.podManagementPolicy === 'Parallel');
    return new Set(
      owners
        .filter(
          ({ kind, uid }) =>
            kind === 'StatefulSet' && !parallel.some((set) => set.metadata.uid === uid),
        )
        .map(({ uid }) => uid),
    );
  }

  async addContainer({ metadata: { name, uid }, spec }: Pod, container: object): Promise<void> {
    const { namespace } = this.attachment;
    const ephemeralContainers = [...(spec.ephemeralContainers ?? []), container];
    // The UID is a precondition. A resource version would conflict with every status update.
    const input = JSON.stringify({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, namespace, uid },
      spec: { ...spec, ephemeralContainers },
    });
    const { failure } = await this.kubectl.call(addContainerWords(namespace, name), { input });
    if (failure === null) return;
    const message = `cannot add Ordeal's agent to pod ${name}: ${failure}`;
    if (!failure.includes('PodSecurity')) throw new HarnessError({ message });
    throw new InputError({
      message,
      hint: 'network faults need a namespace at the Pod Security level "privileged"; --nemesis kill,restart needs no privileges',
    });
  }
}
