// A campaign as a Kubernetes Indexed Job, for both `export` and `submit`. Each index runs one shard.
// https://kubernetes.io/docs/concepts/workloads/controllers/job/#completion-mode

import { subnetEnvironment } from '../../base/host/subnet-range.ts';
import { shardArguments } from '../shard.ts';
import type { CampaignPlan } from '../types.ts';
import { ENGINE_ADDRESS, ENGINE_MOUNT, ENGINE_VOLUMES, engineSidecar } from './engine-sidecar.ts';
import {
  DEFAULT_IMAGE,
  DEFAULT_REQUESTS,
  type PodSettings,
  type SubmittedProject,
} from './pod-settings.ts';

export interface KubernetesJob extends PodSettings {
  readonly plan: CampaignPlan;
  /** The campaign file's text, which travels in a ConfigMap. */
  readonly file: string;
  readonly project?: SubmittedProject | null;
  readonly shards: number;
  readonly deadlineMs: number;
  /** Pods that are tried for each shard. */
  readonly attempts: number;
  /** Pods that run at the same time; by default, all. */
  readonly together?: number;
  /** The PersistentVolumeClaim in which hunts share their corpus. */
  readonly corpus?: string | null;
}

/** What distinguishes a Job that `ordeal submit` follows from an exported one. */
export interface Submitted {
  readonly name: string;
  /** The shards that this Job runs, counted from 1, in the order of its indexes. */
  readonly shards: readonly number[];
}

export const CONTAINER = 'ordeal';
/** Set on everything that `ordeal submit` creates. Its value is the Job's name. */
export const SUBMISSION_LABEL = 'dev.ordeal/submission';

const FILE_NAME = 'ordeal.campaign.yaml';
const PROJECT_NAME = 'project.json';
/** A pod's host name is the Job's name and an index, and has at most 63 characters. */
const NAME_MAX = 40;
/** How long a finished Job remains if Ordeal was killed, or its laptop is asleep. */
const TTL_SECONDS = 3_600;

/** `id` has at most eight characters. */
export function jobName({ name, hash }: CampaignPlan, id: string = hash.slice(0, 8)): string {
  const word = name.toLowerCase().replaceAll(/[^a-z0-9-]/g, '-');
  return `ordeal-${word.slice(0, NAME_MAX)}-${id}`;
}

/** With an `owner`, Kubernetes deletes the ConfigMap together with that Job. */
export function configMapManifest(
  { plan, file, project }: KubernetesJob,
  owner?: Submitted & { readonly uid: string },
): object {
  const ownerReferences = owner && [
    { apiVersion: 'batch/v1', kind: 'Job', name: owner.name, uid: owner.uid },
  ];
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { ...metadataOf(plan, owner), ownerReferences },
    data: { [FILE_NAME]: file, ...(project && { [PROJECT_NAME]: JSON.stringify(project) }) },
  };
}

/** Fields that are undefined are omitted from both YAML and JSON. */
export function jobManifest(job: KubernetesJob, submitted?: Submitted): object {
  const { name, labels } = metadataOf(job.plan, submitted);
  const completions = submitted?.shards.length ?? job.shards;
  const corpus = { name: 'corpus', persistentVolumeClaim: { claimName: job.corpus } };
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name, labels },
    spec: {
      completionMode: 'Indexed',
      completions,
      parallelism: Math.min(job.together ?? completions, completions),
      // With one limit for the whole Job, a shard that keeps failing would stop all others.
      backoffLimitPerIndex: job.attempts - 1,
      activeDeadlineSeconds: Math.ceil(job.deadlineMs / 1_000),
      // An exported Job remains, because its logs are the only copy of its results.
      ttlSecondsAfterFinished: submitted && TTL_SECONDS,
      template: {
        metadata: { labels },
        spec: {
          restartPolicy: 'Never',
          terminationGracePeriodSeconds: 10,
          automountServiceAccountToken: false,
          serviceAccountName: job.serviceAccount ?? undefined,
          imagePullSecrets: job.imagePullSecret ? [{ name: job.imagePullSecret }] : undefined,
          nodeSelector: job.nodeSelector ?? undefined,
          // No runAsUser: the image has a numeric user, and OpenShift assigns its own.
          ...(isRestricted(job, submitted) && {
            securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
          }),
          ...(job.privilegedEngine && engineSidecar(job.privilegedEngine, resourcesOf(job))),
          containers: [containerOf(job, submitted)],
          volumes: [
            { name: 'campaign', configMap: { name } },
            ...(job.corpus ? [corpus] : []),
            ...(job.privilegedEngine ? ENGINE_VOLUMES : []),
          ],
        },
      },
    },
  };
}

/** An exported Job may run the user's own servers, which need namespaces or a root image. */
function isRestricted({ plan, privilegedEngine }: KubernetesJob, submitted?: Submitted): boolean {
  if (privilegedEngine) return false;
  return submitted !== undefined || plan.cells.every(({ spec }) => spec.runtime === 'sim');
}

function metadataOf(plan: CampaignPlan, submitted?: Submitted): { name: string; labels: object } {
  const labels = {
    'app.kubernetes.io/name': 'ordeal',
    'dev.ordeal/plan': plan.hash.slice(0, 32),
    [SUBMISSION_LABEL]: submitted?.name,
  };
  return { name: submitted?.name ?? jobName(plan), labels };
}

/** As in Kubernetes, a limit without a request is also the request. */
function resourcesOf({ requests, limits }: PodSettings): object {
  return { requests: { ...DEFAULT_REQUESTS, ...limits, ...requests }, limits: limits ?? undefined };
}

function containerOf(job: KubernetesJob, submitted?: Submitted): object {
  const { image, shards, project, secret, privilegedEngine } = job;
  const corpus = job.corpus ? '/corpus' : null;
  const submittedPlan = submitted === undefined ? null : job.plan.hash;
  // Kubernetes sets JOB_COMPLETION_INDEX.
  const env = [{ name: 'ORDEAL_SHARDS', value: String(shards) }];
  if (submitted !== undefined && submitted.shards.length < shards) {
    env.push({ name: 'ORDEAL_SHARD_LIST', value: submitted.shards.join() });
  }
  for (const [name, value] of Object.entries(subnetEnvironment())) env.push({ name, value });
  if (privilegedEngine) env.push({ name: 'DOCKER_HOST', value: ENGINE_ADDRESS });
  return {
    name: CONTAINER,
    image,
    // Kubernetes always pulls a `latest` tag by default, and no registry has the default image.
    imagePullPolicy: job.imagePullPolicy ?? (image === DEFAULT_IMAGE ? 'IfNotPresent' : undefined),
    command: [
      'ordeal',
      ...shardArguments(`/campaign/${FILE_NAME}`, { corpus, submittedPlan }),
      ...(project ? ['--submitted-project', `/campaign/${PROJECT_NAME}`] : []),
    ],
    env,
    envFrom: secret ? [{ secretRef: { name: secret } }] : undefined,
    resources: resourcesOf(job),
    ...(isRestricted(job, submitted) && {
      securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
    }),
    volumeMounts: [
      { name: 'campaign', mountPath: '/campaign' },
      ...(corpus === null ? [] : [{ name: 'corpus', mountPath: corpus }]),
      ...(privilegedEngine ? [ENGINE_MOUNT] : []),
    ],
  };
}
