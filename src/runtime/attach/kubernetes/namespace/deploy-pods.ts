// Fills a fresh namespace, and waits until its pods are ready.

import { createRealClock, sleep } from '../../../../base/clock.ts';
import { InputError } from '../../../../base/errors.ts';
import type { Secrets } from '../../../../base/secrets/secrets.ts';
import { START_WITHIN_HINT } from '../../../../base/start-limit.ts';
import type { PodDeployment } from '../../../attachment.ts';
import { eventLines, logLines } from '../pod-events.ts';
import { readSecrets, type SecretValues } from '../pod-secrets.ts';
import { isLive, isReady, type Pod, unreadyText, type Workload } from '../pods.ts';
import { runDeployCommand } from './deploy-command.ts';
import type { OwnNamespace } from './own-namespace.ts';
import { ROLE_LABEL } from './own-pods.ts';

const POLL_MS = 700;
/** Waiting does not help a container in these states, which follow a failed retry or a mistake. */
const HOPELESS = ['ImagePullBackOff', 'ErrImageNeverPull', 'InvalidImageName'];
/** Servers may exit until their peers are up. The kubelet's fourth restart comes after 70 s. */
const RESTARTS_MAX = 4;

export interface Deployed {
  /** All pods of the namespace, except Ordeal's and those of finished Jobs. */
  readonly pods: readonly Pod[];
  /** Its StatefulSets and ReplicaSets. */
  readonly workloads: readonly Workload[];
  readonly secrets: SecretValues;
}

export interface DeployOptions {
  /** For the command and the pods together. */
  readonly limitMs: number;
  readonly signal: AbortSignal;
  /** Receives the values of all Secrets. */
  readonly secrets?: Secrets | undefined;
  /** Called with what is awaited, such as `the deploy command`, and why it is not done yet. */
  readonly onWait?: (name: string, problem?: string) => void;
  /** Why more pods are expected although all are ready, as from an operator; undefined if none is. */
  readonly whyIncomplete?: (found: Omit<Deployed, 'secrets'>) => Promise<string | undefined>;
}

/** Throws an `InputError` with the cause and the events. The caller removes the namespace. */
export async function deployPods(
  namespace: OwnNamespace,
  command: Pick<PodDeployment, 'deploy' | 'folder'>,
  options: DeployOptions,
): Promise<Deployed> {
  const { limitMs, signal, onWait, whyIncomplete } = options;
  const clock = createRealClock();
  const deadline = clock.now() + limitMs * 1e6;
  onWait?.('the deploy command');
  const failure = await runDeployCommand(command, namespace, limitMs, signal);
  signal.throwIfAborted();
  if (failure !== null) {
    const hint = 'correct kubernetes.deploy; it runs in the directory of the config';
    throw await startError(namespace, options, `the deploy command ${failure}`, hint);
  }
  await namespace.verify();
  for (;;) {
    const { pods, workloads, jobs } = await look(namespace);
    const failed = jobs.find((job) => hasCondition(job, 'Failed'));
    if (failed !== undefined) {
      const text = `the Job ${failed.metadata.name} has failed`;
      throw await startError(namespace, options, text, 'correct the deployment');
    }
    const problem =
      whyUnready(pods, workloads) ??
      whyUnfinished(jobs) ??
      (await whyIncomplete?.({ pods, workloads }));
    signal.throwIfAborted();
    if (problem === undefined)
      return { pods, workloads, secrets: await readSecrets(namespace.kubectl, options.secrets) };
    const hopeless = pods.find(isHopeless);
    if (hopeless !== undefined) {
      const hint = 'correct the deployment; kind and k3s see a local image only once it is loaded';
      throw await startError(namespace, options, unreadyText(hopeless), hint);
    }
    if (clock.now() >= deadline) {
      const text = `the pods were not ready within ${limitMs / 1_000} s: ${problem}`;
      throw await startError(namespace, options, text, START_WITHIN_HINT);
    }
    onWait?.('the pods', problem);
    await sleep(clock, POLL_MS, signal);
  }
}

interface Job {
  readonly kind: 'Job';
  readonly metadata: Workload['metadata'];
  readonly spec: { readonly suspend?: boolean };
  readonly status?: Pick<Pod['status'], 'conditions'>;
}

async function look({
  kubectl,
}: OwnNamespace): Promise<Omit<Deployed, 'secrets'> & { readonly jobs: readonly Job[] }> {
  const kinds = 'pods,statefulsets.apps,replicasets.apps,jobs.batch';
  const all = await kubectl.list<{ readonly kind: string }>(kinds, `--selector=!${ROLE_LABEL}`);
  const of = <T>(...names: readonly string[]): readonly T[] =>
    all.filter(({ kind }) => names.includes(kind)) as T[];
  return {
    pods: of<Pod>('Pod').filter(isLive),
    workloads: of<Workload>('StatefulSet', 'ReplicaSet'),
    // A CronJob's, such as a backup, is no part of the start.
    jobs: of<Job>('Job').filter(
      ({ metadata, spec }) =>
        !spec.suspend && !metadata.ownerReferences?.some(({ kind }) => kind === 'CronJob'),
    ),
  };
}

function hasCondition({ status }: Job, name: string): boolean {
  return status?.conditions?.some((each) => each.type === name && each.status === 'True') === true;
}

function whyUnfinished(jobs: readonly Job[]): string | undefined {
  const job = jobs.find((each) => !hasCondition(each, 'Complete'));
  return job && `the Job ${job.metadata.name} has not finished`;
}

function whyUnready(pods: readonly Pod[], workloads: readonly Workload[]): string | undefined {
  const unready = pods.find((pod) => !isReady(pod));
  if (unready !== undefined) return unreadyText(unready);
  const owners = pods.flatMap(({ metadata }) => metadata.ownerReferences ?? []);
  for (const { kind, metadata, spec } of workloads) {
    const found = owners.filter(({ uid }) => uid === metadata.uid).length;
    if (found < (spec.replicas ?? 1))
      return `the ${kind} ${metadata.name} has ${found} of ${spec.replicas} pods`;
  }
  return pods.length === 0 ? 'the deploy command has created no pod in its namespace' : undefined;
}

function isHopeless({ status }: Pod): boolean {
  return [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])].some(
    ({ state, restartCount }) =>
      HOPELESS.includes(state?.waiting?.reason ?? '') ||
      (state?.running === undefined && restartCount >= RESTARTS_MAX),
  );
}

async function startError(
  namespace: OwnNamespace,
  { secrets }: DeployOptions,
  cause: string,
  hint: string,
): Promise<InputError> {
  const { kubectl } = namespace;
  await readSecrets(kubectl, secrets).catch(() => undefined);
  const { pods } = await look(namespace).catch(() => ({ pods: [] }));
  const unready = pods.filter((pod) => !isReady(pod));
  const logs = unready[0] === undefined ? [] : await logLines(kubectl, unready[0]);
  const message = [cause, ...(await eventLines(kubectl, unready)), ...logs].join(' | ');
  return new InputError({ message: secrets?.redact(message) ?? message, hint });
}
