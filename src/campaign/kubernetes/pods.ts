// Interprets the pods and events of a Job: how a pod ended, or why it does not start.

import { CONTAINER } from './manifests.ts';

interface Explained {
  readonly reason?: string;
  readonly message?: string;
}

export interface Condition extends Explained {
  readonly type: string;
  readonly status: string;
}

interface ContainerState {
  readonly waiting?: Explained;
  readonly terminated?: Explained & { readonly exitCode: number };
}

export interface RawPod {
  readonly metadata: {
    readonly name: string;
    readonly deletionTimestamp?: string;
    readonly annotations?: Readonly<Record<string, string>>;
  };
  readonly status: Explained & {
    readonly phase: string;
    readonly conditions?: readonly Condition[];
    readonly containerStatuses?: readonly { name: string; state: ContainerState }[];
  };
}

export type RawEvent = Explained;

/** Why pods do not start. */
export interface Obstacle {
  readonly message: string;
  readonly hint: string;
  /** How long it may take to go away; null if only the user can know. */
  readonly patienceMs: number | null;
}

export interface Pod {
  readonly name: string;
  readonly index: number;
  readonly state: 'pending' | 'running' | 'terminating' | 'succeeded' | 'failed';
  readonly exitCode: number | null;
  /** For a failed pod: `exit code 137: OOMKilled`. */
  readonly ending: string;
  readonly obstacle: Obstacle | null;
}

/** The kubelet retries a failed pull after ten seconds. */
const PULL_PATIENCE_MS = 15_000;
const WAIT_HINT = 'lower --requests, or raise --pending-timeout to wait for capacity';
export const IMAGE_HINT =
  "build the image from this Ordeal's Dockerfile, push or load it, and pass it with --image";

export function readPod({ metadata, status }: RawPod, image: string): Pod {
  const container = status.containerStatuses?.find(({ name }) => name === CONTAINER)?.state ?? {};
  const exitCode = container.terminated?.exitCode ?? null;
  const { reason, message } = status.reason ? status : (container.terminated ?? {});
  const ending = [exitCode && `exit code ${exitCode}`, reason !== 'Error' && reason, message];
  return {
    name: metadata.name,
    index: Number(metadata.annotations?.['batch.kubernetes.io/job-completion-index']),
    state: stateOf({ metadata, status }, exitCode),
    exitCode,
    ending: ending.filter(Boolean).join(': '),
    obstacle: containerObstacle(container, image) ?? schedulingObstacle(status.conditions ?? []),
  };
}

/** The container decides, because an injected sidecar can keep a finished pod `Running`. */
function stateOf({ metadata, status }: RawPod, exitCode: number | null): Pod['state'] {
  if (exitCode === 0) return 'succeeded';
  if (exitCode !== null || status.phase === 'Failed') return 'failed';
  if (metadata.deletionTimestamp !== undefined) return 'terminating';
  return status.phase === 'Pending' ? 'pending' : 'running';
}

function containerObstacle(state: ContainerState, image: string): Obstacle | null {
  const { reason = '', message = reason } = state.waiting ?? state.terminated ?? {};
  if (reason.includes('Image')) {
    return {
      message: `the cluster cannot pull the image ${image}: ${message.replace(/^Back-off .*ErrImagePull: /, '')}`,
      hint: `${IMAGE_HINT}; a private registry needs --image-pull-secret, and a loaded image with the tag latest needs --image-pull-policy IfNotPresent`,
      patienceMs: reason.includes('ImagePull') ? PULL_PATIENCE_MS : 0,
    };
  }
  if (/^secret ".*" not found/.test(message)) {
    const hint = "create the Secret in the Job's namespace, or correct --secret";
    return { message: `pods cannot start: ${message}`, hint, patienceMs: 0 };
  }
  if (!/^(CreateContainer|RunContainerError|StartError)/.test(reason)) return null;
  return {
    message: `the image ${image} cannot be started: ${message}`,
    hint: IMAGE_HINT,
    patienceMs: /runAsNonRoot|executable file/.test(message) ? 0 : null,
  };
}

function schedulingObstacle(conditions: readonly Condition[]): Obstacle | null {
  const scheduled = conditions.find(({ type }) => type === 'PodScheduled');
  if (scheduled?.status !== 'False') return null;
  const reason = (scheduled.message ?? '').replace(/ (no new claims|preemption:).*/, '');
  const hint = `check --node-selector, ${WAIT_HINT}`;
  return { message: `pods cannot be scheduled: ${reason}`, hint, patienceMs: null };
}

/** Whether a warning about a Job or a scheduled pod can explain why nothing starts. */
export function isBlocking({ reason = '', message = '' }: RawEvent): boolean {
  // The ConfigMap is created just after the Job, so a pod's first mount may fail.
  const isOutdated = reason === 'FailedScheduling' || /configmap ".*" not found/.test(message);
  return /^(Failed|NetworkNotReady)/.test(reason) && !isOutdated;
}

/** Admission refuses a Job's pods only after it has accepted the Job, so only events show it. */
export function eventObstacle({ reason, message = '' }: RawEvent): Obstacle {
  if (reason !== 'FailedCreate') {
    const hint = 'fix the cause, or raise --pending-timeout';
    return { message: `pods cannot start: ${message}`, hint, patienceMs: null };
  }
  const refusal = `the cluster refuses the pods: ${message.replace(/^.*?Error creating: (pods "[^"]*" is forbidden: )?/, '')}`;
  if (message.includes('exceeded quota')) {
    const neverFits = /used: (\S+,)?[^=\s]+=0,/.test(message);
    const hint = neverFits ? 'lower --requests or --limits, or raise the quota' : WAIT_HINT;
    return { message: refusal, hint, patienceMs: neverFits ? 0 : null };
  }
  // A new namespace gets its default service account and its quota status a moment later.
  const isTransient = /serviceaccount "default"|status unknown for quota/.test(message);
  return {
    message: refusal,
    hint: /quota|usage per|limit/.test(message)
      ? 'set --requests and --limits as the namespace requires'
      : 'check --namespace and --service-account, or adapt the Job that `ordeal export kubernetes` writes',
    patienceMs: /forbidden|denied|is invalid/.test(message) && !isTransient ? 0 : null,
  };
}
