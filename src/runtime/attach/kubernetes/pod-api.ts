// The kubectl commands of an attached run. Each names the context and the namespace.

import { HarnessError, InputError } from '../../../base/errors.ts';
import type { PodAttachment } from '../../attachment.ts';
import { Kubectl } from '../../host/kubectl.ts';
import { deletesPods, type Needs, type Pod, type PodMetrics } from './pods.ts';

const PERMISSIONS = [
  'list pods',
  'get pods',
  'get pods/log',
  'create pods/exec',
  'update pods/ephemeralcontainers',
];

export function deleteWords(pod: string, isForced: boolean): readonly string[] {
  const force = isForced ? ['--force', '--grace-period=0'] : [];
  return ['delete', 'pod', pod, '--wait=false', ...force];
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

  async checkPermissions(needs: Needs): Promise<void> {
    const { context, namespace } = this.attachment;
    const missing: string[] = [];
    // One at a time, because a credential plugin may ask the user to log in.
    for (const permission of [...PERMISSIONS, ...(deletesPods(needs) ? ['delete pods'] : [])]) {
      const words = ['auth', 'can-i', ...permission.replace('/', ' --subresource=').split(' ')];
      const { stdout, failure } = await this.kubectl.call(words, { isDetached: false });
      if (stdout.startsWith('no')) missing.push(permission);
      else if (failure !== null) {
        throw new InputError({
          message: `cannot use context ${context}: ${failure}`,
          hint: 'check attach.kubernetes.context; `kubectl config get-contexts` lists the contexts',
        });
      }
    }
    if (missing.length === 0) return;
    throw new InputError({
      message: `context ${context} lacks permissions in namespace ${namespace}: ${missing.join(', ')}`,
      hint: 'grant the Role in docs/reference/attach-kubernetes.md',
    });
  }

  async delete({ metadata: { name } }: Pod, isForced: boolean): Promise<void> {
    const { failure } = await this.kubectl.call(deleteWords(name, isForced));
    if (failure === null) return;
    throw new HarnessError({ message: `cannot delete pod ${name}: ${failure}` });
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
