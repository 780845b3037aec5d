// The fields of a pod that Ordeal reads, and the conditions under which a pod may be a node.

import { isIPv4 } from 'node:net';
import { InputError, InputErrorList } from '../../../base/errors.ts';
import type { Shutdown } from '../../abilities/processes.ts';
import type { PodAttachment } from '../../attachment.ts';
import { packetAbilities } from '../../sandbox/mechanisms.ts';
import type { Ability, ExtraAbility } from '../../types.ts';

interface ContainerState {
  readonly running?: object;
  readonly waiting?: { readonly reason?: string; readonly message?: string };
  readonly terminated?: {
    readonly exitCode: number;
    readonly reason?: string;
    readonly message?: string;
  };
}

export interface ContainerStatus {
  readonly name: string;
  readonly restartCount: number;
  readonly ready?: boolean;
  /** Such as `containerd://4f…`. */
  readonly containerID?: string;
  readonly imageID?: string;
  readonly state?: ContainerState;
  readonly lastState?: ContainerState;
}

export interface Limited {
  readonly resources?: { readonly limits?: { readonly memory?: string } };
}

interface Container extends Limited {
  readonly name: string;
  /** `Always` makes an init container a sidecar. */
  readonly restartPolicy?: string;
  readonly ports?: readonly { readonly name?: string; readonly containerPort: number }[];
  readonly startupProbe?: Probe;
  readonly readinessProbe?: Probe;
  readonly livenessProbe?: Probe;
}

export interface Probe
  extends Partial<Record<'httpGet' | 'tcpSocket' | 'grpc', { readonly port: number | string }>> {
  readonly initialDelaySeconds?: number;
  readonly periodSeconds?: number;
  readonly successThreshold?: number;
  readonly failureThreshold?: number;
  readonly timeoutSeconds?: number;
}

/** A StatefulSet or a ReplicaSet. */
export interface Workload {
  readonly kind: string;
  readonly metadata: Pick<Pod['metadata'], 'name' | 'uid' | 'ownerReferences' | 'labels'>;
  readonly spec: {
    readonly replicas?: number;
    readonly podManagementPolicy?: string;
    readonly minReadySeconds?: number;
    readonly selector?: object;
    readonly template?: { readonly spec: object };
    readonly volumeClaimTemplates?: readonly {
      readonly metadata: { readonly name: string };
      readonly spec: object;
    }[];
    readonly updateStrategy?: {
      readonly type?: string;
      readonly rollingUpdate?: { readonly partition?: number };
    };
  };
}

interface Owner {
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
  readonly controller?: boolean;
}

export interface Pod {
  readonly metadata: {
    readonly name: string;
    readonly uid: string;
    readonly deletionTimestamp?: string;
    readonly finalizers?: readonly string[];
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
    readonly ownerReferences?: readonly Owner[];
  };
  readonly spec: Limited & {
    readonly hostNetwork?: boolean;
    readonly nodeName?: string;
    readonly restartPolicy?: string;
    readonly terminationGracePeriodSeconds?: number;
    readonly containers: readonly Container[];
    readonly initContainers?: readonly Container[];
    readonly ephemeralContainers?: readonly object[];
    readonly volumes?: readonly {
      readonly name: string;
      readonly ephemeral?: object;
      readonly emptyDir?: object;
      readonly persistentVolumeClaim?: { readonly claimName: string };
    }[];
  };
  readonly status: {
    readonly phase?: string;
    readonly reason?: string;
    readonly message?: string;
    readonly podIP?: string;
    readonly hostIP?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
    readonly initContainerStatuses?: readonly ContainerStatus[];
    readonly podIPs?: readonly { readonly ip: string }[];
    readonly containerStatuses?: readonly ContainerStatus[];
    readonly ephemeralContainerStatuses?: readonly ContainerStatus[];
  };
}

/** An item of the metrics API. */
export interface PodMetrics {
  readonly metadata: { readonly name: string };
  readonly containers: readonly { readonly usage: { readonly memory: string } }[];
}

export type Needs = readonly (Ability | ExtraAbility)[];

export function deletesPods(needs: Needs): boolean {
  return (['kill', 'stop', 'replace-pods'] as const).some((need) => needs.includes(need));
}

export function shapesPackets(needs: Needs): boolean {
  return packetAbilities.some((ability) => needs.includes(ability));
}

export function changesLinks(needs: Needs): boolean {
  return needs.includes('cut-links') || needs.includes('lose-messages') || shapesPackets(needs);
}

export function changesNetwork(needs: Needs): boolean {
  return changesLinks(needs) || needs.includes('cut-outside');
}

/** False for a pod that is being deleted, was evicted or has finished. */
export function isLive({ metadata, status: { phase } }: Pod): boolean {
  return metadata.deletionTimestamp === undefined && phase !== 'Failed' && phase !== 'Succeeded';
}

export function isReady({ status: { conditions = [] } }: Pod): boolean {
  return conditions.some(({ type, status }) => type === 'Ready' && status === 'True');
}

export function byName(a: Pod, b: Pod): number {
  return a.metadata.name.localeCompare(b.metadata.name, 'en', { numeric: true });
}

/** Why a pod is not ready, as in `pod db-0 is not ready: container db is CrashLoopBackOff`. */
export function unreadyText(pod: Pod): string {
  const { initContainerStatuses = [], containerStatuses = [], phase } = pod.status;
  const unfinished = initContainerStatuses.filter(({ ready }) => !ready);
  const [first] = [...unfinished, ...containerStatuses.filter(({ ready }) => !ready)];
  const { waiting, terminated } = first?.state ?? {};
  const state = waiting?.reason ?? (terminated && `ended with code ${terminated.exitCode}`);
  const running = unfinished.length > 0 ? 'has not finished' : 'has not passed its probes';
  const why = first
    ? `container ${first.name} ${state ? `is ${state}` : running}`
    : `it is ${phase}`;
  return `pod ${pod.metadata.name} is not ready: ${why}`;
}

export function serverName({ metadata, spec }: Pod, { container }: PodAttachment): string {
  const annotated = metadata.annotations?.['kubectl.kubernetes.io/default-container'];
  return container ?? annotated ?? spec.containers[0]?.name ?? '';
}

export function serverStatus(pod: Pod, attachment: PodAttachment): ContainerStatus | undefined {
  return pod.status.containerStatuses?.find(({ name }) => name === serverName(pod, attachment));
}

/** How often a container has ended, including an end that no restart has followed yet. */
export function exitCount({ restartCount, state, lastState }: ContainerStatus): number {
  const end = state?.terminated ?? (state?.waiting && lastState?.terminated);
  return restartCount + (end === undefined ? 0 : 1);
}

/** Those of its containers, and of the init containers that keep running beside them. */
export function lastingStatuses({ spec, status }: Pod): readonly ContainerStatus[] {
  const isSidecar = ({ name }: ContainerStatus): boolean =>
    spec.initContainers?.some((each) => each.name === name && each.restartPolicy === 'Always') ===
    true;
  return [
    ...(status.containerStatuses ?? []),
    ...(status.initContainerStatuses ?? []).filter(isSidecar),
  ];
}

/** Whether the kubelet starts a container again after this exit. */
export function restartsAfter({ spec }: Pod, exitCode: number | undefined): boolean {
  const { restartPolicy = 'Always' } = spec;
  return restartPolicy === 'Always' || (restartPolicy === 'OnFailure' && exitCode !== 0);
}

/** The delay that the kubelet has announced before a restart, as in `back-off 1m20s restarting…`. */
export function backOffMsOf(pod: Pod): number {
  const delays = lastingStatuses(pod).map(({ state }) => {
    const [, minutes = 0, seconds = 0] =
      /^back-off (?:(\d+)m)?(\d+)s/.exec(state?.waiting?.message ?? '') ?? [];
    return (Number(minutes) * 60 + Number(seconds)) * 1_000;
  });
  return Math.max(0, ...delays);
}

/** Those of its containers and init containers, which may be sidecars, but not of ephemeral ones. */
export function containerIds({ status }: Pod): readonly string[] {
  const all = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  return all.flatMap(({ containerID }) => containerID?.split('://')[1] ?? []);
}

/** Kubernetes' default for `terminationGracePeriodSeconds`. */
const GRACE_SECONDS = 30;
const SIGKILL_EXIT_CODE = 128 + 9;

export function graceMsOf({ spec }: Pod): number {
  return (spec.terminationGracePeriodSeconds ?? GRACE_SECONDS) * 1_000;
}

/**
 * How a graceful deletion ended, from the pod's last observed state and the time until it was gone.
 * Null if the pod outlasted its grace period, and left the API before a poll saw its exit code.
 */
export function shutdownOf(last: Pod, attachment: PodAttachment, tookMs: number): Shutdown | null {
  const graceMs = graceMsOf(last);
  if (tookMs < graceMs) return { killedAfterMs: null };
  const end = serverStatus(last, attachment)?.state?.terminated;
  if (end === undefined) return null;
  const isKilled = end.exitCode === SIGKILL_EXIT_CODE && end.reason !== 'OOMKilled';
  return { killedAfterMs: isKilled ? graceMs : null };
}

/** The live pods in the order of their names. Throws unless all of them can be nodes. */
export function choosePods(
  all: readonly Pod[],
  attachment: PodAttachment,
  count: number,
  needs: Needs,
): readonly Pod[] {
  const { selector, namespace, context } = attachment;
  const pods = all.filter(isLive).sort(byName);
  if (pods.length !== count) {
    const names = pods.map(({ metadata }) => metadata.name).join(', ');
    throw new InputError({
      message: `selector ${selector} in namespace ${namespace} of context ${context}: expected ${count} ${count === 1 ? 'pod' : 'pods'}, found ${names === '' ? 'none' : `${pods.length} (${names})`}`,
      hint: 'check selector, namespace and count in the config',
    });
  }
  refuse(pods, (pod) => [...serverProblems(pod, attachment), ...hazards(pod, needs)]);
  return pods;
}

/** Throws if the run's faults are unsafe in this pod. */
export function checkSafety(pod: Pod, needs: Needs): void {
  refuse([pod], () => [...hazards(pod, needs)]);
}

function refuse(pods: readonly Pod[], problemsOf: (pod: Pod) => readonly string[]): void {
  const problems = pods.flatMap((pod) =>
    problemsOf(pod).map((text) => new InputError({ message: `pod ${pod.metadata.name} ${text}` })),
  );
  if (problems.length === 0) return;
  throw new InputErrorList(problems, 'see "Requirements" in docs/reference/attach-kubernetes.md');
}

function* serverProblems(pod: Pod, attachment: PodAttachment): Iterable<string> {
  const names = pod.spec.containers.map(({ name }) => name);
  const server = serverName(pod, attachment);
  const state = serverStatus(pod, attachment)?.state;
  if (!names.includes(server)) yield `has no container ${server}, only ${names.join(', ')}`;
  else if (state?.running === undefined) {
    yield `is not running: ${(state?.waiting ?? state?.terminated)?.reason ?? pod.status.phase}`;
  }
}

function* hazards({ metadata, spec, status }: Pod, needs: Needs): Iterable<string> {
  if (deletesPods(needs)) {
    // A static pod belongs to its Node, and deleting it stops nothing.
    if (!metadata.ownerReferences?.some(({ controller, kind }) => controller && kind !== 'Node')) {
      yield 'has no controller that would replace it, so kill and restart cannot delete it';
    }
    for (const { name, ephemeral } of spec.volumes ?? []) {
      if (ephemeral) yield `has the ephemeral volume ${name}, which kill and restart would delete`;
    }
  }
  if (!changesNetwork(needs)) return;
  if (spec.hostNetwork) yield 'uses hostNetwork, so network faults would affect its whole machine';
  if (status.podIPs?.some(({ ip }) => !isIPv4(ip))) {
    yield 'has an IPv6 address, which network faults do not cover';
  }
}

/** Names the data that a deletion of these pods would destroy. */
export function lostDirectories(pods: readonly Pod[]): readonly string[] {
  const volumes = pods.flatMap(({ spec }) => spec.volumes ?? []).filter(({ emptyDir }) => emptyDir);
  return [
    ...new Set(volumes.map(({ name }) => `deleting a pod erases its emptyDir volume ${name}`)),
  ];
}

export function controllerOf({ metadata }: Pod): Owner | undefined {
  return metadata.ownerReferences?.find(({ controller }) => controller);
}

/** A StatefulSet reuses the name; other controllers choose a new one. `taken` includes `gone`. */
export function replacementOf(
  gone: Pod,
  all: readonly Pod[],
  taken: readonly Pod[],
): Pod | undefined {
  const { name, uid, ownerReferences = [] } = gone.metadata;
  const fresh = all.filter((pod) => isLive(pod) && pod.metadata.uid !== uid);
  const namesake = fresh.find(({ metadata }) => metadata.name === name);
  if (namesake || ownerReferences.some(({ kind }) => kind === 'StatefulSet')) return namesake;
  // The selector may also match a new pod of another controller, which Ordeal must not delete.
  return fresh
    .filter((pod) => controllerOf(pod)?.uid === controllerOf(gone)?.uid)
    .find(({ metadata }) => taken.every((pod) => pod.metadata.name !== metadata.name));
}
